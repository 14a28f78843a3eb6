#!/usr/bin/env bash
# Tests the archive and then the package from ./release.sh in a minimal Debian without Qt, as an unprivileged user.
#
#   tests/systems/release.sh RELEASE [FOLDER]
#
#   RELEASE    bookworm, trixie, sid...
#   FOLDER     contains the release files; by default build/dist
#
# Each must run exercise 2, write a report, open its window, and open a class that serves the web build. The display is
# an Xvfb on the host. Screenshots are saved in build/systems for you to review. Run this script as root.
set -euo pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source "$project/cmake/setup.sh"
source "$project/tests/systems/new_system.sh"

if [[ ! ${1:-} =~ ^[a-z][a-z0-9-]*$ ]]; then
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
fi
own_namespaces "${BASH_SOURCE[0]}" "$@"
release=$1 files=${2:-$project/build/dist}
system=${TMPDIR:-/var/tmp}/halab-systems/$release/bare
lock_until_exit "$system"
(cd "$files" && sha256sum --quiet -c SHA256SUMS)

as_user() {
    chroot --userspec=1000:1000 --groups= "$system" env --ignore-environment --chdir=/home/user HOME=/home/user \
        LANG=C.UTF-8 PATH=/usr/bin:/bin DISPLAY="${DISPLAY:-}" "$@"
}

# smoke_test NAME PROGRAM
smoke_test() {
    local name=$1 halab=$2 window page
    read -r DISPLAY < <(Xvfb -displayfd 1 -screen 0 1440x900x24 2>/dev/null) # exits with this script's PID namespace
    export DISPLAY=:$DISPLAY
    as_user "$halab" --version
    as_user "$halab" run lose-one-prometheus --timing classroom --solve --record "$name.halab" | tail -n 2
    as_user "$halab" report "$name.halab" --output "$name.pdf"
    as_user "$halab" --language en &
    window=$(timeout 120 xdotool search --sync --onlyvisible --name '^HA Lab$')
    xdotool windowfocus --sync "$window" key alt+l o
    window=$(timeout 120 xdotool search --sync --onlyvisible --name 'Open a class')
    xdotool windowfocus --sync "$window" key Return
    page=$(curl -sf --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:7410/ | grep -ao 'halab\.[0-9a-f]*\.wasm\.gz')
    page=$(curl -sf "http://127.0.0.1:7410/$page" | gzip -d | wc -c)
    import -window root "$project/build/systems/$release-$name.png"
    echo "== $release, $name: passed; its class serves a program of $page bytes"
}

in_own_network() {
    "$project/tests/support/own_network.sh" bash -euo pipefail -c "$(declare -p project release system && declare -f); $*"
}

install_packages iproute2 curl xvfb xdotool imagemagick
mkdir -p "${system%/*}" "$project/build/systems"
make_system "$release" "$system"
mount_system "$system"
install -d -o 1000 -g 1000 "$system/home/user"
cp "$files"/halab_*.deb "$files"/halab-*-linux-*.tar.gz "$system/home/user"

as_user sh -c 'tar -xf halab-*-linux-*.tar.gz && ln -s halab-*/bin/halab .'
in_own_network smoke_test archive ./halab

chroot "$system" sh -c 'apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq /home/user/*.deb' >/dev/null
as_user sh -c 'rm -rf halab halab-* .config .local'
in_own_network smoke_test package halab
