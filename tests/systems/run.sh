#!/usr/bin/env bash
# The README's commands on another Debian release that has only git and apt, with their times:
#
#   tests/systems/run.sh RELEASE [--run|--test|--compile|--web] [--quick] [--fresh] [--folder=FOLDER] [TEST.SH ARGUMENT...]
#
#   RELEASE    bookworm, trixie, sid...
#   --run      only `./run.sh --headless`; --test: only `./test.sh`; both if none is given
#   --compile  only reads the product's sources, with that release's compiler and libraries: some minutes
#   --web      only the page for browsers: web/build.sh, whose build/web/{page,bin} are then here, too
#   --quick    with --web: as `web/build.sh --quick`
#   --fresh    in a new system; otherwise the one of the last time serves again, with its packages and its build
#   --folder   where systems and their compiler caches stay; by default below $TMPDIR or /var/tmp
#
# Takes the files as they are, committed or not. Runs as root, also in a container without systemd. The new system gets its
# packages from where this machine does. With CI=true warnings are errors.
set -euo pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source "$project/cmake/setup.sh"
source "$project/tests/systems/new_system.sh"

usage() {
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit "$1"
}

own_namespaces "${BASH_SOURCE[0]}" "$@"

release='' parts='' fresh=false quick='' folder=${TMPDIR:-/var/tmp}/halab-systems
while [ $# -gt 0 ]; do
    case $1 in
    --run | --test | --compile | --web) parts+=$1 ;;
    --quick) quick=$1 ;;
    --fresh) fresh=true ;;
    --folder=?*) folder=${1#*=} ;;
    --help) usage 0 ;;
    *)
        [ -z "$release" ] || break # the rest is for ctest
        [[ $1 =~ ^[a-z][a-z0-9-]*$ ]] || usage 2
        release=$1
        ;;
    esac
    shift
done
[ -n "$release" ] || usage 2

mkdir -p "$folder/$release/ccache"
folder=$(cd "$folder/$release" && pwd)
[ -O "$folder" ] || { echo "$folder belongs to somebody else." >&2; exit 1; }
system=$folder/system

# timed NAME COMMAND...: ends the script when the command fails.
timed() {
    local name=$1 from=$SECONDS code took
    shift
    echo "== $release: $name"
    set +e
    (set -e && "$@")
    code=$?
    set -e
    took=$((SECONDS - from))
    summary+=("$(printf '%-30s %3d min %02d s  %s' "$name" $((took / 60)) $((took % 60)) \
        "$([ $code -eq 0 ] && echo passed || echo "FAILED ($code)")")")
    return $code
}

summary=()
trap 'printf "%s\n" "== $release" "${summary[@]}"' EXIT
install_packages iproute2 rsync
if $fresh || [ ! -d "$system" ]; then
    timed "a system with git and apt" make_system "$release" "$system" git,ca-certificates
fi
mkdir -p "$system/root/halab" "$system/root/.cache/ccache"
mount_system "$system"
mount --bind "$folder/ccache" "$system/root/.cache/ccache"

inside=(chroot "$system" env --ignore-environment --chdir=/root/halab HOME=/root LANG=C.UTF-8
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin ${CI:+CI="$CI"}
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1) # huge pages speed up the compilers

# By their contents, so that the build of the last time only renews what has changed.
rsync --recursive --links --perms --checksum --delete --exclude=/build --exclude=/data --exclude=/.cache \
    "$project/" "$system/root/halab/"

# Without making anything. In the pieces of a release, which no test builds: other files meet in them than in ours.
compile() {
    # shellcheck disable=SC2016 # for the shell inside
    "${inside[@]}" bash -euo pipefail -c '
        source cmake/setup.sh
        install_packages "${build_packages[@]}"
        rm -rf build/compile
        # cmake 3.31 was seen to wait for a child that had ended
        UV_USE_IO_URING=0 cmake --preset release -B build/compile -D CMAKE_CXX_FLAGS_RELEASE="-fsyntax-only -w" \
            -D CMAKE_AR=/bin/true -D CMAKE_RANLIB=/bin/true >/dev/null
        cd build/compile
        pieces=$(ninja -t targets all | sed -n "s/^\(\(app\|engine\)\/.*\.o\): .*/\1/p")
        ninja --quiet -k 0 $pieces'
}

build_page() {
    local qt=${HALAB_QT_WASM:+/root/qt-wasm}
    [ -z "$qt" ] || rsync --archive --delete "$HALAB_QT_WASM/" "$system$qt"
    "${inside[@]}" env HALAB_SYSTEMS_INSIDE=1 HALAB_QT_WASM="$qt" web/build.sh ${quick:+"$quick"}
}

if [[ $parts = *--compile* ]]; then
    timed "all sources of the product" compile
fi
if [[ $parts = *--web* ]]; then
    timed "web/build.sh" build_page
    mkdir -p "$project/build/web"
    rm -f "$project"/build/web/page/{halab.*,qtloader.js} # their names change with their content
    "${inside[@]}" tar -c -C build/web page bin | tar -x --no-same-owner -C "$project/build/web"
    chown -R --reference="$project" "$project/build/web"
fi
if [[ ${parts:---run} = *--run* ]]; then
    timed "./run.sh --headless" "${inside[@]}" ./run.sh --headless
fi
if [[ ${parts:---test} = *--test* ]]; then # packages come from the network; the tests need none and get one where only loopback is
    timed "./test.sh: packages, build" "${inside[@]}" ./test.sh -N "$@"
    timed "./test.sh: tests" "$project/tests/support/own_network.sh" "${inside[@]}" ./test.sh "$@"
fi
