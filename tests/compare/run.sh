#!/usr/bin/env bash
# Runs two builds of halab on the same inputs and shows how their results differ.
#
#   tests/compare/run.sh [--only=REGEX] [--to=FOLDER] OLD_HALAB NEW_HALAB
#
#   --only  runs only the cases whose name matches, such as '^check/' or 'silence-sync'
#   --to    keeps the results in this new folder instead of a temporary one
#
# check, drill and export run on every test deployment and lab, explain on the logs in tests/compare/logs, and grade on
# every lab and test recording. The comparison covers stdout, stderr, the exit code and all exported files.
# Exit code: 0 no difference, 1 a difference or a crash, 2 wrong usage.
set -euo pipefail
project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

fail() {
    echo "$1" >&2
    exit 2
}

only='' results='' programs=()
for argument in "$@"; do
    case $argument in
    --only=*) only=${argument#*=} ;;
    --to=*) results=${argument#*=} ;;
    -h | --help) exec sed -n '2,/^set /s/^# \?//p' "$0" ;;
    -*) fail "Unknown option $argument. See --help." ;;
    *)
        [[ -f $argument && -x $argument ]] || fail "$argument is not a program. Name a build's bin/halab."
        programs+=("$(realpath "$argument")")
        ;;
    esac
done
[ ${#programs[@]} -eq 2 ] || fail "Name two programs: the old and the new bin/halab. See --help."

# Prints one case per line: its name, then the arguments of halab. `project` is a link to a copy of the inputs.
list_cases() (
    cd "$project"
    for input in tests/deployments/deploy/deployments/*/ tests/deployments/deploy/examples/*/ labs/*/; do
        input=${input%/}
        name=${input#tests/deployments/deploy/}
        for format in text json; do
            echo "check/$name/$format check --format=$format project/$input"
        done
        echo "drill/$name/json drill --format=json --cores=1 project/$input"
        # The JSON report covers all failures. A part of them is enough to compare the text format.
        echo "drill/$name/text drill --shard=1/8 --cores=1 project/$input"
        for target in docker compose kubernetes operator helm; do
            echo "export/$name/$target export --target=$target --to=files project/$input"
        done
        machines=''
        for count in 1 2 3; do # the input decides which count is accepted
            machines+=" --machine=192.0.2.$count"
            for target in debian compose-two-machines; do
                echo "export/$name/$target-$count export --target=$target --to=files$machines project/$input"
            done
        done
    done
    for input in tests/compare/logs/*/; do
        for format in text json; do
            echo "explain/$(basename "$input")/$format explain --format=$format project/${input%/}"
        done
    done
    for input in labs/*/; do
        echo "grade/${input%/} grade --runtime=simulated project/${input%/}"
    done
    for input in tests/labs/lab/recordings/*.halab; do
        echo "grade/recordings/${input##*/} grade --recording=project/$input"
    done
)

# run_program PROGRAM FOLDER ARGUMENT...: runs one build in FOLDER, without the user's settings and without a network.
run_program() (
    mkdir -p "$2"
    cd "$2"
    ln -s "$results/scratch/inputs" project
    code=0
    XDG_CONFIG_HOME=$results/home XDG_DATA_HOME=$results/home LC_ALL=C.UTF-8 \
        timeout --foreground 1800 "$project/tests/support/own_network.sh" "$1" "${@:3}" </dev/null >stdout 2>stderr || code=$?
    echo $code >exit-code
    rm project
)

# compare_case NAME ARGUMENT...: prints the verdict and the name. A crash or a timeout never counts as the same result.
compare_case() {
    local verdict=same build
    for build in old new; do # both run in the same folder, because some outputs contain absolute paths
        run_program "${!build}" "scratch/$1" "${@:2}"
        mkdir -p "$build/${1%/*}"
        mv "scratch/$1" "$build/$1"
    done
    diff -rq "old/$1" "new/$1" >/dev/null || verdict=differs
    [ "$(<"new/$1/exit-code")" -lt 124 ] || verdict=crashed
    echo "$verdict $1"
}

cases=$(list_cases | ONLY=$only awk '$1 ~ ENVIRON["ONLY"]')
[ -n "$cases" ] || fail "No case matches $only."
if [ -n "$results" ]; then
    mkdir -- "$results" || fail "--to needs a new folder."
else
    results=$(mktemp -d)
    trap 'rm -rf "$results"' EXIT
fi
cd -- "$results"
# A build prints a notice for labs outside its own source tree. With a copy, both builds print it.
mkdir -p scratch/inputs
tar -c -C "$project" labs conf tests/deployments/deploy/{deployments,examples} tests/compare/logs tests/labs/lab/recordings | tar -x -C scratch/inputs
export project results=$PWD old=${programs[0]} new=${programs[1]}
export -f run_program compare_case

total=$(wc -l <<<"$cases") finished=0 different=0
while read -r verdict name; do
    echo "[$((++finished))/$total] $name: $verdict" >&2
    [ "$verdict" = same ] || different=$((different + 1))
done < <(xargs -L 1 -P "$(nproc)" bash -euc 'compare_case "$@"' bash <<<"$cases")
rm -rf scratch
diff -ruN old new || true
echo "$finished of $total cases ran, $different differ or crashed"
[[ $finished -eq $total && $different -eq 0 ]]
