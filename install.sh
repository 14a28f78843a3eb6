#!/usr/bin/env bash
# Builds HA Lab and installs it. The sources are not needed any more afterwards:
#
#     ./install.sh [--with-page] [--prefix DIR]
#
# makes a Debian package of it and installs that, as root or through sudo; `apt-get remove halab` takes it away again.
# With `--prefix DIR` it is put into a folder of yours, such as ~/.local, without root if what it is built with is there.
# `--with-page` also builds the page for browsers (web/build.sh), so that students can join a class with a browser.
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
[ -n "$prefix" ] || require_supported_system # a folder of one's own can be built with any system's packages

if $with_page; then
    web/build.sh
elif [ ! -e build/web/page/index.html ]; then
    echo "Installing without the page for browsers, so students will need HA Lab to join a class. --with-page adds it."
fi

if [ -n "$prefix" ]; then
    (require_supported_system && install_packages "${build_packages[@]}") || echo "Trying with the packages that are there." >&2
    build_preset release product
    [ ! -e build/web/page/index.html ] || rm -f "$prefix"/share/halab/web/{halab.*,qtloader.js} # of an earlier page
    cmake --install build/release --strip --prefix "$prefix" >/dev/null
    echo "Installed: $prefix/bin/halab"
    exit
fi

install_packages "${build_packages[@]}" dpkg-dev file # the last two find out which libraries the package needs
build_preset release product
packages=$(mktemp -d)
trap 'rm -rf "$packages"' EXIT
chmod 755 "$packages" # apt reads it as a user of its own
cpack --config build/release/CPackConfig.cmake -G DEB -B "$packages" >/dev/null
as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y --reinstall --allow-downgrades "$packages"/halab_*.deb
echo "Installed: type halab, or find HA Lab among your programs."
