#!/usr/bin/env bash
# Measures all server and lab figures in docs/benchmarks.md with the build of install.sh. Run it on an otherwise idle machine.
# Uses the upstream binaries that test.sh --all has unpacked.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source cmake/setup.sh

build_preset install halab benchmark_{alertmanager,prometheus,scrape,waits,past,running,editor,export_page,routing} \
    benchmark_{largest,drill,teams,votes}
export QT_QPA_PLATFORM=offscreen HALAB_ORIGINALS=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals} HALAB_SOURCE_DIR=$PWD

measure() {
    echo "== benchmark_$*"
    tests/support/with_originals.sh "build/install/bin/benchmark_$1" "${@:2}"
}

build/install/bin/halab --version
"$HALAB_ORIGINALS/sid/usr/bin/prometheus-alertmanager" --version 2>&1 | sed -n 1p
"$HALAB_ORIGINALS/sid/usr/bin/prometheus" --version 2>&1 | sed -n 1p
HALAB_LIKE=0.33 measure alertmanager start post get idle
HALAB_LIKE=3.5 measure prometheus
measure scrape
measure waits
measure past
measure running
measure editor
measure export_page
measure routing
measure largest
measure drill run small large
measure teams
for _ in 1 2 3; do
    measure votes 60
    measure votes 600
done
tests/benchmarks/pair.py build/install/bin/halab
