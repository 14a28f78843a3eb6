#!/usr/bin/env bash
# apt_get.sh ARGUMENT...: runs apt-get, but waits while another program holds one of apt's locks, as the automatic
# updates of a freshly booted server do. Run it as root.
#
# apt's own option DPkg::Lock::Timeout covers neither the package lists nor the downloads, and -qq hides its message.
set -uo pipefail
lists='' archives='' status_file=''
eval "$(apt-config shell lists Dir::State::lists/d archives Dir::Cache::archives/d status_file Dir::State::status/f)"

# Prints the name and the process ID of a program that holds a lock. Fails if there is none.
find_lock_holder() {
    local name pid path
    while read -r name pid path; do
        case $path in "${lists}lock" | "${archives}lock" | "${status_file%/*}/lock" | "${status_file%/*}/lock-frontend")
            echo "$name, process $pid"
            return
            ;;
        esac
    done < <(lslocks --noheadings --raw --output COMMAND,PID,PATH)
    return 1
}

while true; do
    if holder=$(find_lock_holder); then
        echo "Waiting for another program that uses apt ($holder)" >&2
        while find_lock_holder >/dev/null; do sleep 1; done
    fi
    DEBIAN_FRONTEND=noninteractive apt-get "$@" && exit
    code=$?
    find_lock_holder >/dev/null || exit $code # otherwise it took the lock between the check and apt-get
done
