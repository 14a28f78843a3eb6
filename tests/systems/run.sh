#!/usr/bin/env bash
# Runs and times the README's commands in a chroot of another Debian release that has only git and apt.
#
#   tests/systems/run.sh RELEASE [--run|--test|--web] [--quick] [--conda] [--fresh] [--folder=FOLDER]
#                        [TEST.SH ARGUMENT...]
#
#   RELEASE    bookworm, trixie, sid...
#   --run      only `./run.sh --headless`; --test: only `./test.sh`; both if none is given
#   --web      only runs web/build.sh, and copies build/web/{page,bin} back to this source tree
#   --quick    with --web: runs `web/build.sh --quick`
#   --conda    runs as an ordinary user who has git and the host's micromamba, but no compiler, Qt or sudo.
#              --run and --test need it, because the chroot has neither GCC 16 nor CMake 4.4
#   --fresh    creates a new chroot instead of reusing the last one with its packages and build
#   --folder   where chroots and their caches are kept; by default under $TMPDIR or /var/tmp
#
# Uses the working tree, including uncommitted changes. Run it as root; it also works in a container without systemd.
# The chroot uses the host's package mirror. With CI=true, warnings are errors. Runs that share a chroot take turns.
set -euo pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source "$project/cmake/setup.sh"
source "$project/tests/systems/new_system.sh"

usage() {
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit "$1"
}

own_namespaces "${BASH_SOURCE[0]}" "$@"

release='' parts='' fresh=false conda='' quick='' folder=${TMPDIR:-/var/tmp}/halab-systems
while [ $# -gt 0 ]; do
    case $1 in
    --run | --test | --web) parts+=$1 ;;
    --quick) quick=$1 ;;
    --conda) conda=-conda ;;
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

mkdir -p "$folder/$release$conda"/{ccache,halab}
folder=$(cd "$folder/$release$conda" && pwd)
[ -O "$folder" ] || { echo "$folder belongs to somebody else." >&2; exit 1; }
system=$folder/system
lock_until_exit "$system"

# timed NAME COMMAND...: runs COMMAND and records its duration. A failure ends the script.
timed() {
    local name=$1 started=$SECONDS code elapsed
    shift
    echo "== $release: $name"
    set +e
    (set -e && "$@")
    code=$?
    set -e
    elapsed=$((SECONDS - started))
    summary+=("$(printf '%-30s %3d min %02d s  %s' "$name" $((elapsed / 60)) $((elapsed % 60)) \
        "$([ $code -eq 0 ] && echo passed || echo "FAILED ($code)")")")
    return $code
}

summary=()
trap 'printf "%s\n" "== $release" "${summary[@]}"' EXIT
install_packages iproute2 rsync
if $fresh || [ ! -d "$system" ]; then
    timed "a system with git and apt" make_system "$release" "$system" git,ca-certificates
fi
home=/root user=0
[ -z "$conda" ] || home=/home/user user=1000
sources=$home/halab
mkdir -p "$system$sources" "$system$home"/.cache/{ccache,halab}
mount_system "$system"
for cache in ccache halab; do # kept outside the chroot, so that they outlive it
    mount --bind "$folder/$cache" "$system$home/.cache/$cache"
done

# Compare by checksum, so that an incremental build recompiles only the files that changed.
rsync --recursive --links --perms --checksum --delete --exclude=/build --exclude=/data --exclude=/.cache \
    --owner --group --chown=$user:$user "$project/" "$system$sources/"

in_chroot=(chroot "$system")
if [ -n "$conda" ]; then
    micromamba=$(type -P micromamba) || { echo "--conda needs micromamba on the PATH." >&2 && exit 1; }
    install "$micromamba" "$system/usr/local/bin"
    cp /etc/ssl/certs/ca-certificates.crt "$system/etc/ssl/certs" # the host may reach conda-forge through a proxy
    grep -q '^user:' "$system/etc/passwd" || echo "user:x:$user:$user::$home:/bin/bash" >>"$system/etc/passwd"
    chown $user:$user "$system$home"{,/.cache{,/ccache,/halab}}
    # The tests create user namespaces, which Linux refuses after chroot(), but not after pivot_root().
    # shellcheck disable=SC2016 # expanded by the inner shell
    in_chroot=(unshare --mount sh -c 'cd "$0" && pivot_root . mnt && exec "$@"' "$system"
        setpriv "--reuid=$user" "--regid=$user" --clear-groups)
fi
in_chroot+=(env --ignore-environment "--chdir=$sources" "HOME=$home" LANG=C.UTF-8
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin ${CI:+CI="$CI"}
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1) # huge pages speed up the compilers

# Debian's CMake is too old, so the chroot borrows the host's, which has a folder of its own.
build_page() {
    local qt=${HALAB_QT_WASM:+/root/qt-wasm} cmake
    cmake=$(realpath "$(type -P cmake)")
    mkdir -p "$system/opt/cmake"
    mount --bind --read-only "${cmake%/bin/*}" "$system/opt/cmake"
    ln -sf /opt/cmake/bin/cmake "$system/usr/local/bin"
    [ -z "$qt" ] || rsync --archive --delete "$HALAB_QT_WASM/" "$system$qt"
    "${in_chroot[@]}" env HALAB_SYSTEMS_INSIDE=1 HALAB_QT_WASM="$qt" web/build.sh ${quick:+"$quick"}
}

if [[ $parts = *--web* ]]; then
    timed "web/build.sh" build_page
    mkdir -p "$project/build/web"
    rm -rf "$project"/build/web/{bin,page/{halab.*,qtloader.js}} # the names of their files change
    "${in_chroot[@]}" tar -c -C build/web page bin | tar -x --no-same-owner -C "$project/build/web"
    chown -R --reference="$project" "$project/build/web"
fi
if [[ ${parts:---run} = *--run* ]]; then
    timed "./run.sh --headless" "${in_chroot[@]}" ./run.sh --headless
fi
if [[ ${parts:---test} = *--test* ]]; then # installing packages needs the network; the tests run with loopback only
    timed "./test.sh: packages, build" "${in_chroot[@]}" ./test.sh -N "$@"
    timed "./test.sh: tests" "$project/tests/support/own_network.sh" "${in_chroot[@]}" ./test.sh "$@"
fi
