// Writes apply.sh, with which the owner of a Debian export installs it and applies each later change.

#include "base/shell_quote.h"
#include "base/text.h"
#include "export/targets/shell_functions.h"
#include "export/targets/writers.h"

namespace halab::exports {

namespace {

constexpr std::string_view applyScriptTemplate = R"sh(#!/bin/sh
# ./apply.sh MACHINE: installs the files and secrets of that machine, and makes its servers use them. Run it there, as
# root. It changes nothing unless the files pass their checks.
set -eu
umask 022
cd "$(dirname "$0")"
fail() { echo "$*" >&2 && exit 1; }

machine=${1:-}
case $machine in
@MACHINES@
*) fail "Name this machine, as in: ./apply.sh @FIRST@" ;;
esac
[ "$(id -u)" = 0 ] || fail "Run this as root."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
new=$work/etc
cp -R "$machine/etc" "$new"

# address_of SERVICE: prints the address and port at which it listens.
address_of() { sed -n 's/^ARGS=.*--web.listen-address=\([^ "]*\).*/\1/p' "$new/default/$1"; }

# data_of SERVICE: prints its data folder, unless it has that of the package.
data_of() { sed -En 's/^ARGS=.*--storage(.tsdb)?.path=([^ "]*).*/\2/p' "$new/default/$1"; }

# add_secrets FOLDER PROGRAM
add_secrets() {
  for file in "$1"/*; do
    [ ! -f "$file" ] || install -D -m 600 "$file" "$new/prometheus/secrets/$2/${file##*/}"
  done
}

# Debian 12's Alertmanager cannot read a URL from a file. So https://NAME.invalid/ stands for the secret file NAME.
insert_secret_urls() {
  for file in "$new"/prometheus/secrets/alertmanager/*; do
    [ ! -f "$file" ] || NAME=${file##*/} URL=$(cat "$file") \
      perl -pi -e 's|https://\Q$ENV{NAME}\E\.invalid/|$ENV{URL}|' "$new/prometheus/alertmanager.yml"
  done
}

# with_new_paths FILE COMMAND...: runs COMMAND on a copy of FILE that refers to the new files, not to those in /etc.
# A file that only the machine has, such as a certificate, keeps its path.
with_new_paths() {
  copy=$new/prometheus/.checked.yml
  NEW=$new perl -pe 's|/etc/prometheus/([^\s,"\x27\]}]*)|-f $& && !-e "$ENV{NEW}/prometheus/$1" ? $& : "$ENV{NEW}/prometheus/$1"|ge' \
    "$1" >"$copy"
  name=${1##*/}
  echo "Checking $machine/etc/prometheus/$name"
  shift
  "$@" "$copy" >"$work/output" 2>&1 ||
    fail "$(sed "s|$new/|$machine/etc/|g; /^Checking .*checked.yml/d; s|[.]checked[.]yml|$name|" "$work/output")
Nothing was changed."
  rm "$copy"
}

check() {
  for service in $services; do
    host=$(address_of "$service" | sed 's/:[0-9]*$//; s/[][]//g')
    ! command -v ip >/dev/null || ip route get "$host" 2>/dev/null | grep -q '^local' ||
      fail "The files of $machine are for the address $host, which this machine does not have. Nothing was changed."
    data=$(data_of "$service")
    [ ! -e "$data" ] || runuser -u prometheus -- test -w "$data" ||
      fail "The packages run as the user prometheus, who cannot write to $data. Nothing was changed."
  done
  grep -rhv --exclude-dir=secrets '^ *#' "$new" >"$work/settings"
  if grep -E 'REPLACE[-]ME|https://[^/]*\.invalid/' "$work/settings" >/dev/null; then
    fail "A secret is still to be filled in. README.md lists them. Nothing was changed."
  fi
  grep -oE '/etc/prometheus/secrets/[a-z]+/[[:alnum:]._-]+' "$work/settings" | while read -r file; do
    [ -f "$new${file#/etc}" ] || [ -f "$file" ] || fail "${file#/etc/prometheus/} is missing. Nothing was changed."
    [ -f "$new${file#/etc}" ] || install -D -m 600 "$file" "$new${file#/etc}" # it exists only on this machine
  done
  [ ! -f "$new/default/prometheus" ] || with_new_paths "$new/prometheus/prometheus.yml" promtool check config
  [ ! -f "$new/default/prometheus-alertmanager" ] ||
    with_new_paths "$new/prometheus/alertmanager.yml" amtool check-config
  for file in "$new"/prometheus/*web.yml; do
    [ ! -f "$file" ] || [ ! -f "$new/default/prometheus" ] || with_new_paths "$file" promtool check web-config
  done
}

backup=/var/backups/halab/$(date +%Y%m%d-%H%M%S)
back_up() {
  case $1 in prometheus/secrets/*) return 0 ;; esac
  [ ! -f "/etc/$1" ] || install -D -m 600 "/etc/$1" "$backup/etc/$1"
}

# Installs the new files, and removes those of the last run that this folder no longer has.
install_files() {
  list=/etc/prometheus/.installed-files
  (cd "$new" && find . -type f | cut -c3-) >"$work/list"
  (cd "$new" && find prometheus -type d) | while IFS= read -r folder; do install -d -m 755 "/etc/$folder"; done
  while IFS= read -r file; do
    cmp -s "$new/$file" "/etc/$file" || back_up "$file"
    case $file in
    prometheus/secrets/*) install -C -D -m 400 -o prometheus "$new/$file" "/etc/$file" ;;
    prometheus/amtool.yml | systemd/*) install -C -D -m 644 "$new/$file" "/etc/$file" ;;
    *) install -C -D -m 640 -g prometheus "$new/$file" "/etc/$file" ;;
    esac
  done <"$work/list"
  [ ! -f $list ] || grep -vxFf "$work/list" $list | while IFS= read -r file; do
    back_up "$file"
    rm -f "/etc/$file"
    echo "Removed /etc/$file"
  done
  cp "$work/list" $list
  [ ! -d "$backup" ] || echo "The previous files are in $backup"
}

# The request stays on this machine and has no secret, so any certificate will do.
metrics_of() {
  case $1 in
  prometheus) path=@PROMETHEUS-PATH@ ;;
  *) path=@ALERTMANAGER-PATH@ ;;
  esac
  curl --silent --fail --insecure --globoff --noproxy '*' --max-time 5 "$2://$(address_of "$1")$path"
}
signal_reload() { systemctl reload "$1"; }
log_since() { journalctl --unit "$1" --since "@$2"; }

@RELOAD@

@RESTART@

# flags_of SERVICE: prints a checksum of the files that it reads only when it starts.
flags_of() { cat "/etc/default/$1" "/etc/systemd/system/$1.service.d"/* 2>/dev/null | cksum; }

# activate SERVICE: reloads it, or restarts it unless it runs with these flags. Waits until it has loaded the files.
activate() {
  running=/etc/prometheus/.running-$1 action=reload
  failure="$1 has not loaded the new files. Leave the other machines as they are, and read: journalctl --unit $1"
  if ! flags_of "$1" | cmp -s - "$running" || ! systemctl is-active --quiet "$1"; then
    action=restart
    restart "$1" || fail "$failure"
  fi
  reload "$1" || fail "$failure"
  flags_of "$1" >"$running"
  echo "$1 $outcome, after a $action."
}

services=
for service in prometheus-alertmanager prometheus; do
  [ ! -f "$new/default/$service" ] || services="$services $service"
done
[ -z "$prometheus_secrets" ] || add_secrets "$prometheus_secrets" prometheus
[ -z "$alertmanager_secrets" ] || { add_secrets "$alertmanager_secrets" alertmanager && insert_secret_urls; }
check
install_files
systemctl daemon-reload
for service in $services; do
  data=$(data_of "$service")
  [ -z "$data" ] || [ -e "$data" ] || install -d -o prometheus -g prometheus "$data"
  systemctl enable --quiet "$service"
  activate "$service"
done
)sh";

} // namespace

std::string renderApplyScript(const ExportPlan& plan)
{
    std::string machines;
    for (std::size_t i = 0; i < plan.machineCount(); ++i) {
        machines += plan.machineNames[i] + ")";
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
            const PlannedServer* member = group->memberOnMachine(i);
            machines += " " + programName(group->kind) +
                "_secrets=" + (member != nullptr ? secretsFolderInExport(*group, member->name) : "''");
        }
        machines += " ;;\n";
    }
    return fillPlaceholders(applyScriptTemplate,
        {{"MACHINES", machines}, {"RELOAD", reloadShellFunctions()}, {"RESTART", restartShellFunction()},
            {"FIRST", plan.machineNames.front()},
            {"PROMETHEUS-PATH", quotedForShell(routePrefixOf(plan.prometheus) + "/metrics")},
            {"ALERTMANAGER-PATH", quotedForShell(routePrefixOf(plan.alertmanager) + "/metrics")}});
}

} // namespace halab::exports
