#!/usr/bin/env bash
# Builds HA Lab as a web page: a folder of static files for any web server.
#
#   web/build.sh [--quick] [FOLDER]
#
#   FOLDER     by default build/web/page
#   --quick    optimises only the hot sources, like run.sh. The files are larger: for tests, not for deployment
#
# Installs the packages that it needs. Uses Debian 13's compiler: on other releases it builds in a Debian 13 chroot
# under /var/tmp, which needs root or sudo. The first run also compiles and caches Qt and a few libraries for
# WebAssembly, which takes half an hour on two cores. HALAB_QT_WASM names a prebuilt Qt, as a folder or a .tar.zst of
# one. It must be Debian's 6.8.2, single-threaded and built with -fwasm-exceptions.
set -euo pipefail
optimization=-Os quick=()
[ "${1:-}" != --quick ] || { optimization=-O0 quick=(--quick) && shift; }
case ${1:-} in -*)
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit "$([ "$1" = --help ] && echo 0 || echo 2)"
    ;;
esac
page=$(realpath -m "${1:-$(dirname "${BASH_SOURCE[0]}")/../build/web/page}")
built_qt=${HALAB_QT_WASM:+$(realpath -m "$HALAB_QT_WASM")}
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source cmake/setup.sh
source cmake/fetch_source.sh
require_apt "Building the web app needs Debian 12 or 13. See docs/web.md."
has_version cmake 4.4 || { echo "Building the web app needs CMake 4.4 or later." >&2 && exit 1; }
if [ -n "$built_qt" ] && [ ! -e "$built_qt" ]; then
    echo "HALAB_QT_WASM names $built_qt, which does not exist." >&2
    exit 1
fi

cache=${XDG_CACHE_HOME:-$HOME/.cache}/halab/web
lock_until_exit "$cache"
if [ -f "$built_qt" ]; then
    install_packages zstd
    rm -rf "$cache/unpacked-qt" && mkdir -p "$cache/unpacked-qt"
    tar --zstd -xf "$built_qt" --strip-components=1 -C "$cache/unpacked-qt"
    built_qt=$cache/unpacked-qt
fi

say_where() {
    echo "The web app is in $page ($(du -sh "$page" | cut -f1)). To look at it:"
    echo "  python3 -m http.server --bind 127.0.0.1 --directory $page 8000"
}

if [ "$(system_release)" != trixie ]; then
    mkdir -p build/web "$page"
    as_root env HALAB_QT_WASM="$built_qt" CI="${CI:-}" tests/systems/run.sh trixie --web "${quick[@]}"
    [ "$page" -ef build/web/page ] || cp build/web/page/* "$page"
    say_where
    exit
fi

libraries=$cache/libraries
qt=${built_qt:-$cache/qt}
packages=(emscripten ninja-build ccache g++ qt6-base-dev qt6-base-dev-tools qt6-l10n-tools qt6-translations-l10n
    protobuf-compiler dpkg-dev python3-six unicode-data tzdata fonts-inter)
export EMSDK=/usr/share/emscripten EM_COMPILER_WRAPPER=/usr/bin/ccache # read by Qt and Emscripten

make_libraries() {
    [ web/libraries/CMakeLists.txt -nt "$libraries/made" ] || return 0
    for package in libyaml yaml-cpp xxhash protobuf snappy zlib libzip libzstd; do fetch_source $package; done
    fetch_source re2 bookworm # later versions depend on all of Abseil
    # --fresh: another source tree may have configured this folder
    emcmake cmake --fresh -G Ninja -S web/libraries -B "$cache/build/libraries" -Wno-author -D SOURCES="$cache/sources" \
        -D CMAKE_BUILD_TYPE=Release -D CMAKE_C_FLAGS_RELEASE=-O2 -D CMAKE_CXX_FLAGS_RELEASE=-O2 \
        -D CMAKE_INSTALL_PREFIX="$libraries" >/dev/null
    run_ninja "Compiling the libraries for WebAssembly" "$cache/build/libraries"
    ninja -C "$cache/build/libraries" --quiet install >/dev/null
    touch "$libraries/made"
}

make_qt() {
    [ ! -x "$qt/bin/qt-cmake" ] || return 0
    fetch_source qt6-base
    echo "Preparing Qt for WebAssembly"
    local build=$cache/build/qt
    mkdir -p "$build"
    (
        cd "$build"
        "$cache/sources/qt6-base/configure" -platform wasm-emscripten -qt-host-path /usr -prefix "$qt" -release -static \
            -no-feature-thread -feature-wasm-exceptions -no-dbus -no-openssl -no-feature-sql -no-feature-testlib \
            -no-feature-xml -no-feature-concurrent -nomake tests -nomake examples -- -G Ninja -D QT_UNITY_BUILD=ON \
            -D QT_HOST_PATH_CMAKE_DIR="$(dirname "$(dirname "$(dpkg -L qt6-base-dev | grep '/Qt6/Qt6Config.cmake$')")")" \
            -D CMAKE_TOOLCHAIN_FILE="$EMSDK/cmake/Modules/Platform/Emscripten.cmake" >configure.log 2>&1 ||
            { tail -n 40 configure.log; exit 1; }
    )
    run_ninja "Compiling Qt for WebAssembly" "$build"
    ninja -C "$build" --quiet install >/dev/null
}

make_program() {
    "$qt/bin/qt-cmake" -G Ninja -S . -B build/web -D HALAB_LIBRARIES="$libraries" -D CMAKE_BUILD_TYPE=Release \
        -D CMAKE_CXX_FLAGS_RELEASE="$optimization -DNDEBUG" -D HALAB_QUICK_PAGE=${#quick[@]} -D HALAB_QUICK_BUILD=ON \
        -D CMAKE_UNITY_BUILD=ON -D CMAKE_UNITY_BUILD_BATCH_SIZE=64 >/dev/null
    run_ninja "Compiling HA Lab" build/web halab_app grade index_labs
    [ $optimization != -Os ] || echo "Making it small, which takes some minutes"
    ninja -C build/web --quiet halab
    rm -f build/web/bin/is-quick # tells the tests which size to expect
    [ $optimization = -Os ] || touch build/web/bin/is-quick
}

make_page() {
    mkdir -p "$page"
    notices >"$page/copyright.txt"
    web/make_page.sh build/web/bin "$page"
}

# Prints the licence notices of HA Lab and of everything in the page's code and data.
notices() {
    local file
    cat resources/copyright LICENSE
    for file in /usr/share/doc/{qt6-base-dev,emscripten,fonts-inter,tzdata}/copyright \
        "$cache"/sources/*/{LICENSE,License,COPYING}; do
        [ ! -f "$file" ] || { printf '\n==== %s\n\n' "$(basename "$(dirname "$file")")" && cat "$file"; }
    done
}

install_packages "${packages[@]}"
make_libraries
make_qt
make_program
make_page
[ -n "${HALAB_SYSTEMS_INSIDE:-}" ] || say_where
