#!/usr/bin/env bash
# Installs what is missing, builds, and opens HA Lab. Where there is no display, or with
# --headless, it plays two exercises on the command line instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
require_supported_system

headless=false
if [ "${1:-}" = "--headless" ]; then
    headless=true
    shift
elif [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
    echo "No display here: playing two exercises on the command line (as with --headless)."
    headless=true
fi

install_build_packages quick
build_preset quick halab halab-window

halab=build/quick/bin/halab
if $headless; then
    "$halab" run silence-sync --timing classroom --solve "$@"
    exec "$halab" run lose-one-prometheus --timing classroom --solve "$@"
fi
exec "$halab" "$@"
