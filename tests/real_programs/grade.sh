#!/usr/bin/env bash
# Grades exercises with the real Prometheus and Alertmanager, beside the simulated ones, and prints a table:
#
#   tests/real_programs/grade.sh [--binaries=FOLDER]... [--jobs=N] [EXERCISE...]
#
#   --binaries  where the programs are that the exercises ask for; by default where test.sh --all unpacks them
#   --jobs      exercises at a time; they wait more than they compute
#   EXERCISE    names of folders in labs/; all of them if none is given
#
# Real programs have no other time than the machine's, so that all exercises take a quarter of an hour. Exit code: 0 if
# every exercise has the same verdict in both worlds, but for those that set a clock. The full answers stay in
# build/real_programs.
set -euo pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
halab=${HALAB_BIN_DIR:-$project/build/quick/bin}/halab
answers=$project/build/real_programs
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

mkdir -p "$answers"
# shellcheck disable=SC2317 # the shells below run it
play() { # RUNTIME LAB
    "$halab" grade "$2" --runtime="$1" "${@:3}" >"$answers/$2.$1" 2>&1 || true
}
export -f play
export halab answers
# shellcheck disable=SC2016 # they fill in their own arguments
printf '%s\n' "${labs[@]}" | xargs -P "$jobs" -I{} bash -c 'play simulated "$1"; play binaries "$@"' _ {} "${binaries[@]}"

verdict() { # FILE: pass, FAIL or not judged, and the points
    sed -nE '1s/^(pass|FAIL|not judged) .*, ([0-9]+ of [0-9]+) points.*/\1, \2/p; 1s/^(not judged) [^,]*(,[^,]*\))?$/\1/p' "$1"
}

same=0
echo "| exercise | simulated | real programs | |"
echo "|---|---|---|---|"
for lab in "${labs[@]}"; do
    simulated=$(verdict "$answers/$lab.simulated") real=$(verdict "$answers/$lab.binaries")
    why=$(sed -n '2s/^ *//p' "$answers/$lab.binaries")
    [ "${simulated%%,*}" = "${real%%,*}" ] || [[ $why == *"sets the clock of a server"* ]] || same=1
    echo "| $lab | ${simulated:-?} | ${real:-?} | $why |"
done
exit $same
