#!/usr/bin/env bash
# Installs what is missing, builds everything, and runs all tests. Arguments go to ctest: ./test.sh -R '^lab\.'
# The real programs (Prometheus, Alertmanager, their tools, VictoriaMetrics) are installed to compare with, their services
# not started. The run ends with a list of what was skipped, and the command that would supply it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
source tests/support/run_tests.sh

require_supported_system
install_packages "${build_packages[@]}" "${test_packages[@]}"
install_originals prometheus prometheus-alertmanager victoria-metrics
unpack_originals trixie sid || echo "Later releases cannot be fetched: the tests against them will be skipped."
install_packages chromium || echo "Chromium cannot be installed: the tests in a browser will be skipped."
unpack_scorm_again || echo "scorm-again cannot be fetched: the tests of SCORM packages will be skipped."
build_quickly all
run_tests build/quick "$@"
