# Sourced by test.sh: decides from its arguments which tests are built and run. tests/tiers.cmake assigns the labels.
# shellcheck shell=bash disable=SC2034

repeated_tests='[.]quick[0-9]*$' # each repeats some functions of a slow class for the quick tier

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
    if [ "$tier" = quick ] && $thorough; then tier=all; fi
    [ "$tier" != quick ] || ctest_arguments+=(-L '^quick$')
    [ "$tier" != all ] || excluded+="|$repeated_tests"
    [ -z "$excluded" ] || ctest_arguments+=(-E "${excluded#|}")
}

# select_ci_stage STAGE: sets `stage_arguments` to the arguments of test.sh that select the tests of a stage of .ci/run.
# Every test belongs to exactly one of these stages.
select_ci_stage() {
    case $1 in
    native) stage_arguments=(-L '^(quick|slow)$' -E "$repeated_tests") ;;
    web) stage_arguments=(-R '^web\.') ;;
    oracle) stage_arguments=(-L '^external$' -E '^web\.') ;;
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
  $(list_tests "$1" -L '^slow$' | wc -l) slow tests, such as the main path with mistakes, most views of the window and the manual's commands
  $(list_tests "$1" -L '^external$' | wc -l) tests that need other programs, such as the real Prometheus and Alertmanager, or a browser
END
}
