#!/bin/sh
# Stands in for ssh, sudo, systemctl, docker and the other programs of a rollout, by the name under which it is called.
#
# $MACHINES/first and $MACHINES/second hold the files of two machines. $MACHINES/root links to the current one, so both
# have the same absolute paths. Each keeps its running servers in .state. A server "runs" only if it could start.
set -eu
root=$MACHINES/root state=$MACHINES/root/.state name=${0##*/}
echo "$name $*" >>"$state/calls"
fail() { echo "$name: $*" >&2 && exit 1; }

# A server reads its secret whenever it notifies, so the file must be there until the server has loaded another name.
check_loaded_secret() { [ ! -s "$state/secret" ] || [ -e "$(cat "$state/secret")" ] || fail "a secret in use is gone"; }

load() { check_loaded_secret && : >"$state/secret" && echo "$(($(cat "$state/loads" 2>/dev/null || echo 0) + 1))" >"$state/loads"; }
require_running() { [ -e "$state/running/$1" ] || fail "$1 does not run"; }
print_metrics() {
    echo "x_config_last_reload_success_timestamp_seconds $(cat "$state/loads" 2>/dev/null || echo 1)"
    echo 'x_build_info{version="1"} 1'
    echo 'alertmanager_cluster_members 2'
    echo '{"data":{"yaml":"global: {}"}}'
    [ ! -f "$state/test-alert" ] || cat "$MACHINES/counters" # as they are once the test alert has been handled
}

# Lists the test alert below a heading, unless the file $MACHINES/muted exists. There are no other alerts.
run_amtool() {
    case $* in
    *'alert add'*) touch "$state/test-alert" ;;
    *'alert query'*pair_test=at_*) [ -f "$MACHINES/muted" ] || printf 'Alertname\nTest\n' ;;
    esac
}

start_unit() {
    unit=$root/etc/systemd/system/$1.service
    [ -f "$unit" ] || [ -f "$root/lib/systemd/system/$1.service" ] || fail "there is no unit $1"
    { grep -hoE "(ExecStart(Pre)?=|WorkingDirectory=|nice |storage[.a-z]*path=)${root}[^ \"]*" "$unit" "$root/etc/default/$1" 2>/dev/null || true; } |
        sed 's/^[^/]*//' | while read -r path; do [ -e "$path" ] || fail "$1 needs $path"; done
    sed -n 's/^\(User\|Group\)=//p' "$unit" 2>/dev/null | while read -r account; do
        grep -qx "$account" "$state/accounts" || fail "$1 needs the account $account"
    done
    touch "$state/running/$1"
    load
}

run_systemctl() {
    for last; do :; done
    case $* in
    daemon-reload | mask* | unmask* | 'enable --quiet'*) ;;
    'enable --now'* | restart*) start_unit "$last" ;;
    'disable --now'*) require_running "$last" && rm "$state/running/$last" ;;
    is-active*) [ -e "$state/running/$last" ] ;;
    kill*) require_running "$last" && load ;;
    *) fail "unexpected: $*" ;;
    esac
}

# Prints "SOURCE TARGET" for each bind mount of a service. The test writes mounts in the short syntax only.
list_mounts() {
    # shellcheck disable=SC2086 # a list of files
    awk -v name="$1:" '/^  [^ ]/ { inside = $1 == name } /^[^ ]/ { inside = 0 } inside && /- .?[.~$\/].*:\// { print $2 }' $files |
        tr -d "\"'" | while IFS=: read -r source target _; do
            (set +u && { [ ! -f .env ] || eval "$(cat .env)"; } && eval "echo $source $target")
        done | awk '{ source[$2] = $1 } END { for (target in source) print source[target], target }' | sort -rk2
}

start_service() {
    # shellcheck disable=SC2086 # a list of files
    grep -q "^  $1:" $files || fail "there is no service $1"
    # Docker would create a missing source as a folder of root, which the server can neither read as a file nor write.
    list_mounts "$1" | while read -r source _; do [ -e "$source" ] || fail "$1 mounts $source, which is missing"; done
    touch "$state/running/$1"
    load
}

read_in_container() {
    list_mounts "$1" | while read -r source target; do
        case $2/ in "$target"/*) echo "$source${2#"$target"}" ;; esac
    done | head -1 | xargs cat
}

run_compose() {
    files=
    while [ "$1" = -f ]; do files="$files $2" && shift 2; done
    [ -n "$files" ] || files=$(ls compose.yaml compose.override.yaml 2>/dev/null || true)
    command=$1 && shift
    case $command in
    up | restart) for word; do case $word in -*) ;; *) start_service "$word" ;; esac; done ;;
    down) rm "$state"/running/* ;;
    ps) for last; do :; done && { [ ! -e "$state/running/$last" ] || echo "$last"; } ;;
    run) for last; do :; done && read_in_container "$6" "$last" >/dev/null ;;
    exec)
        [ "$1" != -T ] || shift
        require_running "$1"
        case $2 in
        wget) print_metrics ;;
        kill) load ;;
        cat) read_in_container "$1" "$3" ;;
        esac
        ;;
    *) fail "unexpected: $command $*" ;;
    esac
}

run_docker() {
    for last; do :; done
    case $1 in
    compose) shift && run_compose "$@" ;;
    ps) [ ! -e "$state/running/${last##*=}" ] || echo "${last##*=}" ;;
    stop) rm "$state/running/$2" && echo "$2" ;;
    rm) ;;
    *) fail "unexpected: $*" ;;
    esac
}

run_ssh() {
    input=$MACHINES/input
    : >"$input"
    while :; do
        case $1 in -o) shift 2 ;; -n) input=/dev/null && shift ;; *) break ;; esac
    done
    # The other end of a pipe still reads the first machine.
    [ "$input" = /dev/null ] || cat >"$input"
    ln -sfn second "$root"
    code=0
    (cd "$HOME" && sh -c "$2" <"$input") || code=$?
    ln -sfn first "$root"
    return $code
}

case $name in
sudo) exec "$@" ;;
ssh) run_ssh "$@" ;;
systemctl) run_systemctl "$@" ;;
docker) run_docker "$@" ;;
curl) print_metrics ;;
seq) command -p seq "$@" | sed -n '1p;$p' | uniq ;; # nothing changes while a loop waits, so two rounds tell all
runuser) shift 3 && exec "$@" ;;
useradd | groupadd) for last; do :; done && echo "$last" >>"$state/accounts" ;;
id) case $1 in -*) command -p id "$@" ;; *) [ "$1" = root ] || grep -qx "$1" "$state/accounts" ;; esac ;;
apt) [ "$1" = update ] || cp -r "$MACHINES/packages/." "$root/" ;;
amtool) run_amtool "$@" ;;
promtool | sleep | sysctl | timeout) ;;
*) fail "no stand-in" ;;
esac
