#!/usr/bin/env bash
# Installs what is missing, builds, and runs tests.
#
#   ./test.sh                  the quick tier
#   ./test.sh --all            every test; also installs the real programs and a browser to compare with
#   ./test.sh -R '^lab\.'      the tests of both tiers that these arguments of ctest select
#   ./test.sh --preset=asan    any of the above with another preset than `quick`
#
# The last line is the summary. Before it, the run lists what was skipped and the command that would supply it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
source tests/support/run_tests.sh
source tests/support/select_tests.sh

case ${1:-} in -h | --help) exec sed -n '2,/^set /s/^# \?//p' test.sh ;; esac
parse_test_arguments "$@"
folder=build/$preset

require_supported_system
install_build_packages "$preset" "${quick_test_packages[@]}"
configure_preset "$preset"

selected=$(list_tests "$folder" "${ctest_arguments[@]}")
if [ -z "$selected" ]; then
    echo "No test matches these arguments. To list all tests: ctest --preset $preset -N" >&2
    exit 2
fi
if [ -n "$(list_tests "$folder" "${ctest_arguments[@]}" -L '^external$')" ]; then
    install_packages "${test_packages[@]}"
    install_originals prometheus prometheus-alertmanager victoria-metrics
    unpack_originals trixie sid || echo "Later releases cannot be fetched: the tests against them will be skipped."
    install_packages chromium || echo "Chromium cannot be installed: the tests in a browser will be skipped."
    install_control_plane || echo "Kubernetes cannot be installed with micromamba: the comparison with it will be skipped."
    install_deployment_tools || echo "Helm and kustomize cannot be installed with micromamba: their tests will be skipped."
    unpack_scorm_again || echo "scorm-again cannot be fetched: the tests of SCORM packages will be skipped."
fi

targets=(all)
[ "$tier" = all ] || mapfile -t targets < <(targets_of_tests <<<"$selected")
build_preset "$preset" halab halab-window "${targets[@]}"

[ "$tier" != quick ] || closing_note=$(describe_full_tier "$folder")
run_tests "$folder" "${ctest_arguments[@]}"
