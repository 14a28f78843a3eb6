#!/usr/bin/env bash
# Installs what is missing, builds, and opens HA Lab. Where there is no display, or with
# --headless, it narrates the demos of two exercises in the terminal instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh

headless=false
if [ "${1:-}" = "--headless" ]; then
    headless=true
    shift
elif [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
    echo "There is no display, so two demos run in the terminal (as with --headless)."
    headless=true
fi

provide_dependencies quick
build_preset quick halab halab-window

halab=build/quick/bin/halab
if $headless; then
    mkdir -p build/slides
    for lab in silence-sync lose-one-prometheus; do
        "$halab" run "$lab" --timing classroom --demo "$@"
        "$halab" run "$lab" --timing classroom --slides "build/slides/$lab.pdf" "$@" >/dev/null
        echo
    done
    echo "The slides of both demos are in build/slides."
    echo "Three commands to try:"
    echo "  $halab run split-brain --timing classroom --demo  # a duplicate"
    echo "  $halab check docs/examples/monitoring  # its risks"
    echo "  $halab drill docs/examples/monitoring  # try every failure"
    echo "Now do the first exercise yourself, here in the terminal:"
    echo "  $halab run 1"
    exit
fi
exec "$halab" "$@"
