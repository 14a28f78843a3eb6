#!/usr/bin/env bash
# Builds the release files from a clean clone. Run it on Debian 12 with GCC 16 and CMake 4.4, as root or with sudo.
#
#   ./release.sh [FOLDER]    by default build/dist
#
#   halab_VERSION_ARCH.deb             the package for Debian 12 and later
#   halab-VERSION-linux-ARCH.tar.gz    a relocatable archive with bundled Qt, libraries and fonts
#   halab-VERSION-web.zip              the web build, which the two above also contain
#   halab-VERSION.tar.gz               the sources
#   SHA256SUMS
#
# HALAB_MAINTAINER='Name <address>' sets the package's contact. The default is the committer of HEAD.
set -euo pipefail
case ${1:-} in -*)
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit "$([ "$1" = --help ] && echo 0 || echo 2)"
    ;;
esac
out=$(realpath -m "${1:-$(dirname "${BASH_SOURCE[0]}")/build/dist}")
cd "$(dirname "${BASH_SOURCE[0]}")"
source cmake/setup.sh
source cmake/bundle.sh
umask 022

fail() {
    echo "$1" >&2
    exit 1
}
[ "$(system_release)" = bookworm ] ||
    fail "Make a release on Debian 12. Programs from a later system would not start on that one."
has_toolchain || fail "Making a release needs GCC 16 and CMake 4.4, or later versions."
[ -e .git ] || fail "Make a release from a clone, so that it can name its commit."
changed=$(git status --porcelain)
[ -z "$changed" ] || fail "Commit or remove these changes first:"$'\n'"$changed"

# pack FOLDER: archives FOLDER of the staging directory as FOLDER.tar.gz.
pack() {
    tar -c -C "$stage" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(git log -1 --format=%ct)" "$1" |
        gzip -9n >"$stage/files/$1.tar.gz"
}

install_packages "${build_packages[@]}" "${bundle_packages[@]}" dpkg-dev file zip
web/build.sh
configure_preset release # first, because it may discard the cached options
cmake --preset release -D HALAB_PORTABLE=ON -D HALAB_PAGE="$PWD/build/web/page" \
    -D HALAB_MAINTAINER="${HALAB_MAINTAINER:-}" >/dev/null
build_preset release product
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' build/release/CMakeCache.txt)
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
mkdir "$stage/files"

echo "Packing"
cpack --config build/release/CPackConfig.cmake -G DEB -B "$stage/package" >/dev/null
mv "$stage"/package/*.deb "$stage/files"

linux=halab-$version-linux-$(uname -m)
cmake --install build/release --strip --prefix "$stage/$linux" >/dev/null
bundle "$stage/$linux"
pack "$linux"

cp -r build/web/page "$stage/halab-$version-web"
find "$stage/halab-$version-web" -exec touch -d "@$(git log -1 --format=%ct)" {} +
(cd "$stage" && find "halab-$version-web" -type f | LC_ALL=C sort | TZ=UTC zip -qX9 -@ "files/halab-$version-web.zip")

git archive --prefix="halab-$version/" -o "$stage/files/halab-$version.tar.gz" HEAD

sums=$(cd "$stage/files" && sha256sum -- *)
echo "$sums" >"$stage/files/SHA256SUMS"
mkdir -p "$out"
cp "$stage"/files/* "$out"
echo "$(build/release/bin/halab --version) is in $out:"
(cd "$stage/files" && du -h --apparent-size -- *)
