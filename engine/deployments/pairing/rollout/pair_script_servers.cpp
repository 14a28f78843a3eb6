// The parts of pair.sh that act on the servers, and its commands.

#include "export/targets/shell_functions.h"
#include "pairing/rollout/pair_script.h"

namespace halab::pairing {

namespace {

constexpr char composeFunctions[] = R"sh(
# ---- The containers of this machine

owner_format=%u:%g # containers know only numbers
with_servers() { "$@"; }
inside() { container=$1 && shift && compose exec -T "$container" "$@" </dev/null; }
log_since() { compose logs --since "$2" "$1"; }
is_running() { [ -n "$(compose ps -q --status running "$1")" ]; }
has_shell() { inside "$1" true >/dev/null 2>&1; }
can_read() { ! has_shell "$1" || inside "$1" cat "$2" >/dev/null 2>&1; }
stop_servers() { compose down; }
forget_servers() { :; }
check_machine() { :; }
check_installed() { :; }
run_amtool() { inside "$alertmanager" amtool "$@"; }

# A new container sees the files as they are now. A running one misses a replaced file that it mounts alone.
check_with_tool() {
  service=$1 && shift
  if has_fixed_address "$service" && is_running "$service"; then
    inside "$service" "$(tool_of "$service")" "$@"
  else
    compose run --rm --no-deps -T --entrypoint "$(tool_of "$service")" "$service" "$@" </dev/null
  fi
}

sees_its_files() {
  stale=$(mounts_of "$1" | while IFS= read -r target; do
    file=$(locate "$(source_of "$1" "$target")")
    [ ! -f "$file" ] || [ "$(inside "$1" cat "$target" | cksum)" = "$(run_as_root cat "$file" | cksum)" ] || echo "$target"
  done)
  [ -z "$stale" ]
}

wait_until_loaded() {
  for _ in $(seq 600); do
    is_running "$1" || return 1
    has_shell "$1" || return 0
    answer=$(metrics_of "$1" http 2>&1 >/dev/null) || true
    case $answer in *refused*) ;; *) [ "$(loaded_at "$1")" = 0 ] || return 0 ;; esac
    sleep 1
  done
  return 1
}

activate() {
  [ "$side" = first ] || { start_container "$1" && wait_until_loaded "$1"; } || return 1
  if ! accepts_signal "$1" || ! has_shell "$1" || ! sees_its_files "$1"; then
    compose restart "$1" && wait_until_loaded "$1" || return 1
  fi
  outcome='was restarted'
  ! accepts_signal "$1" || ! has_shell "$1" || reload "$1"
}

)sh";

constexpr char systemdFunctions[] = R"sh(
# ---- The units of this machine

owner_format=%U:%G
with_servers() { as_root "$@"; }
source_of() { printf '%s\n' "$2"; }
# The request stays on this machine and has no secret, so any certificate will do.
metrics_of() { curl --silent --fail --insecure --globoff --noproxy '*' --max-time 5 "$2://$(address_of "$1")${3:-/metrics}"; }
signal_reload() { systemctl kill --kill-who=main --signal=HUP "$1"; }
log_since() { journalctl --unit "$1" --since "@$2"; }
is_running() { systemctl is-active --quiet "$1"; }
stop_servers() { for server in $servers; do systemctl disable --now "$server"; done; }
forget_servers() { run_as_root systemctl daemon-reload; }

can_read() {
  user=$(user_of "$1")
  if [ -z "$user" ]; then test -r "$2"; else runuser -u "$user" -- test -r "$2"; fi
}

find_tool() { tool=$(command -v "$(tool_of "$1")" || command -v "$(basename "$(tool_of "$1")")"); }
check_with_tool() {
  find_tool "$1" || { echo "$(tool_of "$1") is missing, so only $1 itself checks its files." >&3 && return 0; }
  shift
  "$tool" "$@"
}
run_amtool() {
  find_tool "$alertmanager" || fail "Install amtool on the second machine first."
  "$tool" "$@"
}

check_machine() {
  for program in curl $(required_programs); do
    command -v "$program" >/dev/null || fail "Install $program on the second machine first. Nothing was copied."
  done
  [ "$(uname -m)" = "$(cat "$work/architecture")" ] || ! grep -q ^program "$work/list" ||
    fail "The second machine has another processor, so it cannot run the programs. Nothing was copied."
  for server in $servers; do
    user=$(user_of "$server")
    id "${user:-root}" >/dev/null || fail "Create the user $user on the second machine first. Nothing was copied."
    [ -s "$state/written" ] || [ "${1:-}" = --replace ] || ! is_running "$server" ||
      fail "The second machine runs $server already. Nothing was copied. If it is this pair's, add --replace."
  done
}

# compare_with_installed SERVER CONFIGURATION FOLDER: prints each file of that server in FOLDER that is not installed.
compare_with_installed() (
  installed=${2%/*} own=$(realpath "$3")
  source_of() { case $2 in "$installed"/*) printf '%s\n' "$own${2#"$installed"}" ;; esac; }
  touch "$work/named-by-$1"
  add_named "$1" "$2" | grep ^file | cut -d' ' -f5- | sort -u | while IFS= read -r path; do
    copy=$installed${path#"$own"}
    cmp -s "$path" "$copy" || grep -qxF -e "$copy" "$work/named-by-$1" || printf '  %s differs from %s\n' "$path" "$copy"
  done
  rm "$work/named-by-$1"
)

check_installed() {
  differences=$(for server in $servers; do find_uninstalled "$server"; done | sort -u)
  [ -z "$differences" ] || fail "The servers use other files than those beside this script:$newline$differences
Nothing was changed. Make them equal. Or add --installed to go on with the installed files."
}

activate() {
  if [ "$side" = second ] && { [ -e "$state/restart" ] || ! is_running "$1"; }; then
    systemctl daemon-reload && systemctl enable --quiet "$1" && restart "$1" || return 1
  elif ! accepts_signal "$1"; then
    restart "$1" || return 1
  fi
  outcome='was restarted'
  ! accepts_signal "$1" || reload "$1"
}

)sh";

constexpr char commandFunctions[] = R"sh(
# ---- What each machine does with its servers

check_servers() {
  for server in $servers; do
    [ "$side" = second ] || is_running "$server" || fail "$server does not run on this machine. Nothing was changed."
    check_configuration "$server" 3>&1 >"$work/output" 2>&1 </dev/null || fail "$(cat "$work/output")
The files of $server are not valid on the $side machine, so it was not reloaded."
  done
}

activate_servers() {
  for server in $servers; do
    activate "$server" || fail "On the $side machine, $server has not loaded the new files. Its log says why."
    echo "On the $side machine, $server $outcome."
  done
  [ "$side" = first ] || rm -f "$state/restart"
}

# A server reads a secret only when it needs it. So the second must be able to read each one that the first can.
find_secrets() {
  for server in $servers; do
    [ ! -f "$work/named-by-$server" ] || sort -u "$work/named-by-$server" | while IFS= read -r path; do
      if can_read "$server" "$path"; then printf '%s %s\n' "$(program_of "$server")" "$path"; fi
    done
  done >>"$work/secrets"
}
check_secrets() {
  for server in $servers; do
    while read -r program path; do
      [ "$program" != "$(program_of "$server")" ] || can_read "$server" "$path" ||
        fail "On the second machine, $server cannot read $path. It would fail when it needs that file."
    done <"$work/secrets"
  done
}

ask() { { metrics_of "$1" http "${2:-}" || metrics_of "$1" https "${2:-}"; } 2>/dev/null; }

# Prints what both replicas must agree on, or nothing if the server does not tell. External labels may differ.
facts_of() {
  if [ "$(program_of "$1")" = prometheus ]; then
    loaded=$(ask "$1" /api/v1/status/config | sed -n 's/.*"yaml":"//p')
    [ -n "$loaded" ] || return 0
    printf '%s\n' "$loaded" | sed 's/\\n/\n/g' | awk '!/^    / { skips = 0 } !skips; /^  external_labels:/ { skips = 1 }'
    text='"([^"\\]|\\.)*"'
    ask "$1" /api/v1/rules | grep -oE "\"name\":$text,\"query\":$text(,\"[a-zA-Z]*(duration|For)\":[0-9.]+|,\"(labels|annotations)\":[{](${text}[:,]?)*[}])*" | sort
  fi
  ask "$1" | sed -En '
    s/^([a-z]+_build_info).*(version="[^"]*").*/\1 \2/p
    /^(alertmanager_config_hash|[a-z]+_config_last_reload_successful)[ {]/p' | sort
}
write_facts() { for server in $servers; do facts_of "$server" >>"$work/facts-$(program_of "$server")"; done; }

metric_sum() { ask "$1" | awk -v name="^$2" '$0 ~ name { sum += $NF } END { printf "%d\n", sum }'; }

compare_servers() {
  for server in $servers; do
    expected=$work/facts-$(program_of "$server")
    [ -s "$expected" ] || { echo "$server does not tell what it has loaded, so it was not compared." && continue; }
    for attempt in $(seq 30); do
      facts_of "$server" | diff "$expected" - >"$work/output" && problem='' ||
        problem="$server (>) differs from the first server (<):$newline$(grep '^[<>]' "$work/output" | head -20)"
      [ "$server" != "$alertmanager" ] || [ "$(metric_sum "$server" alertmanager_cluster_members)" -ge 2 ] ||
        problem="The Alertmanagers are no cluster, so each page comes twice. Open the gossip port for TCP and UDP."
      [ -n "$problem" ] || break
      [ "$attempt" -lt 30 ] || fail "$problem"
      sleep 1
    done
    echo "$server has the release and the configuration of the first server."
  done
}

# Prints one counter of the second Alertmanager, for the integrations that are tested.
count() { metric_sum "$alertmanager" "alertmanager_($1)[{].*integration=\"($types)\""; }
query_alerts() { run_amtool --alertmanager.url="http://$(address_of "$alertmanager")" alert query "$@" | tail -n +2; }

# try_receiver NAME TYPES EARLIEST LATEST LABEL=VALUE...: only this Alertmanager gets the alert, so only it can deliver it.
# Its counters tell types of integrations apart, but not receivers. So each request of these types must have ended.
try_receiver() {
  receiver=$1 types=$2 earliest=$3 latest=$4 started=$(date +%s) && shift 4
  failures='notifications_failed_total|notification_requests_failed_total'
  failed=$(count "$failures") begun=$(count notifications_total) ended=$(count notification_requests_total)
  echo "Sending a test alert to $receiver. That takes $earliest to $latest seconds."
  # Beside other alerts, it may wait for their group, and their notifications could be taken for its own.
  [ -z "$(query_alerts --active 'pair_test=""')" ] || earliest=$latest
  run_amtool --alertmanager.url="http://$(address_of "$alertmanager")" alert add "$@" "pair_test=at_$started" \
    --annotation='summary="A test of the second Alertmanager. Nothing is wrong."' \
    --end="$(date -u -d "@$((started + latest + 60))" +%Y-%m-%dT%H:%M:%SZ)"
  sleep "$earliest"
  [ -n "$(query_alerts --active "pair_test=at_$started")" ] || fail "A silence or an inhibition mutes the test alert."
  for _ in $(seq "$earliest" 5 "$((latest + 20))"); do
    requests=$(($(count notification_requests_total) - ended)) notifications=$(($(count notifications_total) - begun))
    [ "$(count "$failures")" = "$failed" ] || fail "The second Alertmanager could not deliver a notification. Its log says why."
    if [ "$notifications" -gt 0 ] && [ "$requests" -ge "$notifications" ]; then
      echo "Each notification was accepted ($notifications). Check that the test reached $receiver."
      return 0
    fi
    sleep 5
  done
  [ "$notifications" = 0 ] || fail "A receiver has not answered the second Alertmanager. It may be $receiver."
  fail "The second Alertmanager has sent nothing to $receiver. A time interval may mute the alert."
}
test_receivers() { if [ $# -gt 0 ]; then try_receiver 'its receiver' '.*' 50 350 "$@"; else try_receivers; fi; }

# ---- The way to the second machine

run_as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }
as_root() { run_as_root env HOME="$HOME" sh "$script" --part "$side" "$work" "$login" "$@"; }
remote() { ssh -o ControlMaster=auto -o ControlPath="$work/ssh" -o ControlPersist=60 "$@"; }

clean_up() {
  [ ! -S "$work/ssh" ] || remote -O exit "$second" 2>/dev/null || true
  rm -rf "$work"
}

begin() {
  side=$1 login=$(id -u):$(id -g) work=$(mktemp -d)
  trap clean_up EXIT
  trap 'exit 1' HUP INT TERM
  select_servers
  mkdir "$work/files"
  touch "$work/secrets" "$work/output" "$work/facts-prometheus" "$work/facts-alertmanager"
}

connect() {
  [ ! -d "$state" ] || fail "This is the second machine. Run the script on the first one."
  begin first
  remote -n "$second" true || fail "ssh $second has failed, so nothing was changed. PAIR_SSH=USER@HOST names another login."
}

describe_first() {
  as_root write_list
  with_servers find_secrets
  with_servers write_facts
}

# Leaves out the programs that the second machine has already, because they are large.
drop_known_programs() {
  sed -n 's/^program [^ ]* [^ ]* [^ ]* //p' "$work/list" | remote "$second" 'xargs -rd "\n" sha256sum 2>/dev/null; true' |
    while read -r sum _; do case $sum in *[!0-9a-f]*) ;; *) rm -f "$work/files/$sum" ;; esac; done
}

# on_second COMMAND [ARGUMENT...]: sends this script and the work folder, and runs the command there.
on_second() {
  cp "$script" "$work/pair.sh"
  uname -m >"$work/architecture"
  run_as_root tar -C "$work" -ch --exclude=./ssh --mode=u+rw,go= . | remote "$second" \
    "mkdir -p $folder && rm -rf $folder/.incoming && mkdir -m 700 $folder/.incoming && tar -C $folder/.incoming -xo"
  words=$(printf '%s\n' "$@" | sed "s/'/'\\\\''/g; s/.*/'&'/" | tr '\n' ' ')
  if [ -t 0 ]; then terminal=-qt; else terminal=-n; fi # sudo may ask for a password there
  remote $terminal "$second" "cd $folder && sh .incoming/pair.sh --second $words"
}

receive() {
  with_servers check_machine "$@"
  as_root install_list "$@"
  cp "$script" pair.sh
  with_servers check_servers
  with_servers activate_servers
  as_root remove_unlisted
  with_servers check_secrets
}

compare() {
  as_root compare_files
  with_servers check_secrets
  with_servers compare_servers
}

receive_and_compare() {
  receive "$@"
  compare
}

command=${1:-} state=.pair-state newline='
'
[ $# = 0 ] || shift
script=$(realpath "$0")
case $command in --*) ;; *) cd "$(dirname "$script")" ;; esac
case $command in
start | sync)
  case $* in '' | --replace | --installed) ;; *) fail "$command takes --replace or --installed." ;; esac
  connect
  [ "$command" = start ] || [ "$*" = --installed ] || with_servers check_installed
  with_servers check_servers
  [ "$command" = start ] || with_servers activate_servers
  describe_first
  drop_known_programs
  if [ "$command" = start ]; then on_second receive "$@"; else on_second receive_and_compare "$@"; fi
  ;;
compare)
  connect
  describe_first
  rm -f "$work"/files/*
  on_second compare
  ;;
test)
  connect
  on_second with_servers test_receivers "$@"
  ;;
remove)
  [ -d "$state" ] || fail "Run this on the second machine: sh $folder/pair.sh remove"
  begin second
  with_servers stop_servers
  as_root remove_files
  forget_servers
  echo "The second machine's servers are removed. Their data stays."
  ;;
--second)
  side=second login=$(id -u):$(id -g) work=$PWD/.incoming
  trap clean_up EXIT
  select_servers
  "$@"
  ;;
--part)
  side=$1 work=$2 login=$3 && shift 3
  select_servers
  "$@"
  ;;
*) sed -n '2,/^# shellcheck/{/^# shellcheck/!s/^# \{0,1\}//p;}' "$script" >&2 && exit 2 ;;
esac
)sh";

} // namespace

std::string composeShellFunctions()
{
    return composeFunctions + exports::containerShellFunctions("$(address_of \"$1\")${3:-/metrics}") + "\n" +
        exports::reloadShellFunctions();
}

std::string systemdShellFunctions()
{
    return systemdFunctions + exports::reloadShellFunctions() + "\n" + exports::restartShellFunction();
}

std::string commandShellFunctions() { return commandFunctions; }

} // namespace halab::pairing
