#!/usr/bin/env bash
# Tests the advice of the course on the real programs, with their default intervals.
#
#   tests/real_programs/advice.sh [SCENARIO...]
#
#   SCENARIO    names from advice/index.tsv, which maps each piece of advice to its test; all if none is given
#
# Each scenario runs twice: following the advice, and as a control that must show the failure. All run in parallel,
# each in its own namespaces. A full run takes 30 minutes. Exits with 0 if every measurement is as expected.
# Logs are kept in build/real_programs/advice.
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
project=$(cd "$here/../.." && pwd)
halab=$(realpath -m "${HALAB_BIN_DIR:-$project/build/quick/bin}/halab")
originals=$(realpath -m "${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}")
results=$project/build/real_programs/advice
export PATH=$originals/sid/usr/bin:$PATH:/usr/sbin

source "$here/advice/harness.sh"
source "$here/advice/alertmanager.sh"
source "$here/advice/prometheus.sh"
source "$here/advice/stores.sh"
source "$here/advice/kubernetes.sh"

if [ $$ = 1 ] && [ "${1:-}" = --isolated ]; then # SCENARIO VARIANT; the servers end with this PID namespace
    variant=$3
    cd "$results/$2.$variant"
    ip link set lo up
    start_receiver webhook 8080
    "scenario_$2"
    exit
fi

scenarios=("$@")
[ $# -gt 0 ] || mapfile -t scenarios < <(compgen -A function scenario_ | cut -d_ -f2-)
for scenario in "${scenarios[@]}"; do
    if ! declare -F "scenario_$scenario" >/dev/null; then
        echo "Unknown scenario: $scenario" >&2
        sed -n '2,/^# Logs /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
        exit 2
    fi
done
for program in "$halab" "$originals"/{sid,trixie}/usr/bin/prometheus-alertmanager \
    "$originals/bookworm/usr/bin/victoria-metrics" curl ip jq nft; do
    command -v "$program" >/dev/null || { echo "$program is missing; see CONTRIBUTING.md" >&2; exit 2; }
done

trap 'jobs -pr | xargs -r kill -KILL' EXIT # unshare ignores SIGTERM
declare -A runs
for scenario in "${scenarios[@]}"; do
    for variant in advised control; do
        folder=$results/$scenario.$variant
        rm -rf "$folder"
        mkdir -p "$folder"
        "$project/tests/support/with_originals.sh" unshare --map-root-user --net --uts --pid --mount-proc --kill-child \
            "$here/advice.sh" --isolated "$scenario" "$variant" >"$folder/output" 2>&1 &
        runs[$scenario.$variant]=$!
        sleep 2 # spreads the load of starting the servers
    done
done

exit_code=0
for scenario in "${scenarios[@]}"; do
    for run in "$scenario".{advised,control}; do
        wait "${runs[$run]}" || echo "FAIL the scenario ended early; see $results/$run" >>"$results/$run/output"
        sed -nE "s/^(pass|FAIL) /\1 $run: /p" "$results/$run/output"
        if grep -q ^FAIL "$results/$run/output"; then exit_code=1; fi
    done
done
exit $exit_code
