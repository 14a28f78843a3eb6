#!/usr/bin/env bash
# Builds and installs HA Lab. The sources are not needed afterwards.
#
#     ./install.sh [--with-page] [--prefix DIR]
#
# By default, builds a Debian package and installs it as root or through sudo. `apt-get remove halab` uninstalls it.
# `--prefix DIR` installs into a folder such as ~/.local, on any Linux and without root (docs/install.md).
# `--with-page` also makes the web build (web/build.sh), so that students can join a class with a browser.
set -euo pipefail

usage() {
    echo "usage: install.sh [--with-page] [--prefix DIR]"
}
prefix='' with_page=false
while [ $# -gt 0 ]; do
    case $1 in
    -h | --help)
        usage
        exit 0
        ;;
    --with-page) with_page=true ;;
    --prefix=?*) prefix=${1#*=} ;;
    --prefix)
        [ -n "${2:-}" ] || { usage >&2 && exit 2; }
        prefix=$2
        shift
        ;;
    *) usage >&2 && exit 2 ;;
    esac
    shift
done
[ -z "$prefix" ] || prefix=$(realpath -m -- "$prefix")

cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
[ -n "$prefix" ] || require_apt "A Debian package cannot be installed here. Use: ./install.sh --prefix ~/.local"

if $with_page; then
    web/build.sh
elif [ ! -e build/web/page/index.html ]; then
    echo "Installing without the web app, so students will need HA Lab to join a class. --with-page adds it."
fi

if [ -n "$prefix" ]; then
    conda_environment=$prefix/lib/halab/environment
    provide_dependencies install
    build_preset install product
    [ ! -e build/web/page/index.html ] || rm -f "$prefix"/share/halab/web/{halab.*,qtloader.js} # stale web build
    cmake --install build/install --strip --prefix "$prefix" >/dev/null
    echo "Installed: $prefix/bin/halab"
    exit
fi

install_build_packages install dpkg-dev file # cpack needs the last two to detect library dependencies
build_preset install product
output=$(mktemp -d)
trap 'rm -rf "$output"' EXIT
chmod 755 "$output" # apt reads the package as the user _apt
cpack --config build/install/CPackConfig.cmake -G DEB -B "$output" >/dev/null
apt_get install -y --reinstall --allow-downgrades "$output"/halab_*.deb
echo "Installed: type halab, or find HA Lab among your programs."
