#!/usr/bin/env bash
# Grades exercises with both the real and the simulated Prometheus and Alertmanager, and prints a comparison table.
#
#   tests/real_programs/grade.sh [--binaries=FOLDER]... [--jobs=N] [EXERCISE...]
#
#   --binaries  folder with the binaries that the exercises need; by default where test.sh --all unpacks them
#   --jobs      number of exercises to run in parallel; they mostly wait, so it can exceed the number of cores
#   EXERCISE    names of folders in labs/; all of them if none is given
#
# The real binaries run in real time, so a full run takes about 15 minutes. Exits with 0 if every exercise has the same
# verdict in both worlds, ignoring those that set a server's clock. The full output is kept in build/real_programs.
set -euo pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
halab=${HALAB_BIN_DIR:-$project/build/quick/bin}/halab
results=$project/build/real_programs
originals=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}

binaries=() labs=() jobs=6
for argument in "$@"; do
    case $argument in
    --binaries=*) binaries+=("$argument") ;;
    --jobs=*) jobs=${argument#*=} ;;
    -*)
        sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
        exit 1
        ;;
    *) labs+=("$argument") ;;
    esac
done
[ ${#binaries[@]} -gt 0 ] || binaries=("--binaries=$originals/sid/usr/bin" "--binaries=$originals/trixie/usr/bin")
if [ ${#labs[@]} -eq 0 ]; then
    for file in "$project"/labs/*/lab.yaml; do
        labs+=("$(basename "$(dirname "$file")")")
    done
fi

mkdir -p "$results"
# shellcheck disable=SC2317 # called by the shells that xargs starts
grade_lab() { # RUNTIME LAB
    "$halab" grade "$2" --runtime="$1" "${@:3}" >"$results/$2.$1" 2>&1 || true
}
export -f grade_lab
export halab results
# shellcheck disable=SC2016 # expanded by the child shells
printf '%s\n' "${labs[@]}" | "$project/tests/support/with_originals.sh" \
    xargs -P "$jobs" -I{} bash -c 'grade_lab simulated "$1"; grade_lab binaries "$@"' _ {} "${binaries[@]}"

verdict() { # FILE: prints "pass", "FAIL" or "not judged", and the points
    sed -nE '1s/^(pass|FAIL|not judged) .*, ([0-9]+ of [0-9]+) points.*/\1, \2/p; 1s/^(not judged) [^,]*(,[^,]*\))?$/\1/p' "$1"
}

exit_code=0
echo "| exercise | simulated | real programs | |"
echo "|---|---|---|---|"
for lab in "${labs[@]}"; do
    simulated=$(verdict "$results/$lab.simulated") real=$(verdict "$results/$lab.binaries")
    reason=$(sed -n '2s/^ *//p' "$results/$lab.binaries")
    [ "${simulated%%,*}" = "${real%%,*}" ] || [[ $reason == *"sets the clock of a server"* ]] || exit_code=1
    echo "| $lab | ${simulated:-?} | ${real:-?} | $reason |"
done
exit $exit_code
