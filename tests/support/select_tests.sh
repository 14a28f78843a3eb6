# Sourced by test.sh: decides from its arguments which tests are built and run. tests/tiers.cmake assigns the labels.
# shellcheck shell=bash disable=SC2034

subset_tests='[.]quick[0-9]*$' # each repeats some functions of a class outside the quick tier
# Without --thorough, --all leaves these out: sweeps whose smallest sample is still slow, and the middle releases.
thorough_tests='^(app[.](window_memory|step_stage|talk|every_state)|lab[.]true_sentences|installed[.]nonsense|web[.]labs'
thorough_tests+='|verdict[.](design_sweep|drill_shortcuts|verdict_properties)|oracle[.].*_(0[.]28|2[.]53))$'

# parse_test_arguments ARGUMENT...: sets `preset`, `thorough`, `ctest_arguments` and `tier`: quick, all or selection.
parse_test_arguments() {
    local argument excluded=''
    preset=quick tier=quick thorough=false ctest_arguments=()
    while [ $# -gt 0 ]; do
        argument=$1
        shift
        case $argument in
        --all) tier=all ;;
        --thorough) thorough=true ;;
        --preset=*) preset=${argument#*=} ;;
        --preset)
            preset=${1:?--preset needs the name of a preset}
            shift
            ;;
        -R | --tests-regex | -L | --label-regex | -I | --tests-information | --rerun-failed)
            [ "$tier" = all ] || tier=selection
            ctest_arguments+=("$argument")
            ;;
        -E | --exclude-regex)
            excluded+="|${1:?$argument needs a regular expression}"
            shift
            ;;
        *) ctest_arguments+=("$argument") ;;
        esac
    done
    [ "$tier" != quick ] || ctest_arguments+=(-L '^quick$')
    [ "$tier" != all ] || excluded+="|$subset_tests"
    [ "$tier" != all ] || $thorough || excluded+="|$thorough_tests"
    [ -z "$excluded" ] || ctest_arguments+=(-E "${excluded#|}")
}

# Prints the names of the labs and test deployments that have changed since the commit in .ci/last_full_sweep, whose
# sweeps have passed. Prints nothing without that commit, as in a source archive.
list_touched_inputs() {
    local file
    while IFS= read -r file; do
        case $file in
        labs/*/*) cut -d/ -f2 <<<"$file" ;;
        conf/*) { grep -lF "$file" labs/*/lab.yaml || true; } | cut -d/ -f2 ;;
        tests/labs/lab/near_misses/*) basename "$file" .yaml ;;
        tests/deployments/deploy/*/*/*) cut -d/ -f5 <<<"$file" ;;
        esac
    done < <({
        git diff --name-only -M100% -l0 --diff-filter=r "$(<.ci/last_full_sweep)" -- && git ls-files --others --exclude-standard
    } 2>/dev/null) | sort -u
}

# Limits the sweeps to a sample (sweep.h), which always has the workshop's two exercises and what the change touches.
sample_sweeps() {
    HALAB_SAMPLE="silence-sync lose-one-prometheus $(list_touched_inputs | tr '\n' ' ')"
    export HALAB_SAMPLE
}

# select_ci_stage STAGE: sets `stage_arguments` to the arguments of test.sh that select the tests of a stage of .ci/run.
# Every test belongs to exactly one stage.
select_ci_stage() {
    case $1 in
    native) stage_arguments=(-L '^(quick|extended|slow|vectors)$' -E "$subset_tests") ;;
    web) stage_arguments=(-R '^web\.') ;;
    oracle) stage_arguments=(-L '^external$' -E '^web\.') ;;
    *) stage_arguments=() ;;
    esac
}

# list_tests FOLDER [CTEST ARGUMENT...]: prints the names of the selected tests. They need not be built yet.
list_tests() {
    local argument selection=()
    for argument in "${@:2}"; do
        case $argument in
        -Q | --quiet | --show-only=*) ;; # these would hide the list or change its format
        *) selection+=("$argument") ;;
        esac
    done
    ctest --test-dir "$1" -N "${selection[@]}" 2>/dev/null | sed -n 's/^ *Test *#[0-9]*: //p'
}

# Reads test names and prints their build targets: FOLDER.NAME belongs to test_FOLDER.
targets_of_tests() {
    sed 's/^\([^.]*\).*/test_\1/' | sort -u
}

# describe_full_tier FOLDER: prints what --all adds to the quick tier.
describe_full_tier() {
    cat <<END
This was the quick tier. ./test.sh --all adds:
  $(list_tests "$1" -L '^extended$' -E "$subset_tests" | wc -l) tests of a few seconds each, such as the manual's commands and most views of the window
  $(list_tests "$1" -L '^slow$' | wc -l) slow tests, such as every lab with mistakes and every state of the window
  $(list_tests "$1" -L '^external$' | wc -l) tests that need other programs, such as the real Prometheus and Alertmanager, or a browser
  $(list_tests "$1" -L '^vectors$' | wc -l) tests against recorded answers of the real programs, if you have them (see docs/developing.md)
END
}
