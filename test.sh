#!/usr/bin/env bash
# Installs what is missing, builds, and runs tests.
#
#   ./test.sh                  the quick tier
#   ./test.sh --all            all tiers; also unpacks the real programs into ~/.cache, and installs a browser
#   ./test.sh --thorough       all tiers, and each test with all its labs and cases instead of a sample
#   ./test.sh -R '^lab\.'      the tests of any tier that these arguments of ctest select; also with --thorough
#   ./test.sh --preset=asan    any of the above with another preset than `quick`
#
# The last line is the summary. Before it, the run lists what was skipped and the command that would supply it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
source tests/support/originals.sh
source tests/support/run_tests.sh
source tests/support/select_tests.sh

case ${1:-} in -h | --help) exec sed -n '2,/^set /s/^# \?//p' test.sh ;; esac
parse_test_arguments "$@"
folder=build/$preset

provide_dependencies "$preset" "${quick_test_packages[@]}"
configure_preset "$preset"

selected=$(list_tests "$folder" "${ctest_arguments[@]}")
if [ -z "$selected" ]; then
    echo "No test matches these arguments. To list all tests: ctest --preset $preset -N" >&2
    exit 2
fi
[ -z "$(list_tests "$folder" "${ctest_arguments[@]}" -L '^external$')" ] || fetch_real_programs

case $tier in
all) targets=(all) ;;
quick) targets=(quick_tests) ;;
*) mapfile -t targets < <(targets_of_tests <<<"$selected") ;;
esac
build_preset "$preset" halab halab-window "${targets[@]}"

[ "$tier" != quick ] || closing_note=$(describe_full_tier "$folder")
$thorough || export HALAB_SAMPLE=1 # see tests/support/sweep.h
run_tests "$folder" "${ctest_arguments[@]}"
