# Sourced by run.sh and test.sh: installs what is missing with apt, then builds.
# Works as root or through sudo, on a Debian 12 or later that has only git and apt.
# shellcheck shell=bash disable=SC2034
# shellcheck source=cmake/progress.sh
source "$(dirname "${BASH_SOURCE[0]}")/progress.sh"

build_packages=(
    g++ cmake ninja-build ccache mold pkg-config
    qt6-base-dev libqt6opengl6-dev qt6-charts-dev
    qt6-l10n-tools qt6-translations-l10n # the window's languages; Qt's own texts
    libyaml-cpp-dev libyaml-dev libre2-dev zlib1g-dev libzip-dev libzstd-dev
    protobuf-compiler libprotobuf-dev libxxhash-dev libsnappy-dev libexpected-dev libcrypt-dev
    fonts-inter fonts-dejavu-core tzdata
    ca-certificates openssl # the system's authorities; the certificates of the tests
)

# The tools that the quick test tier runs.
quick_test_packages=(curl git iproute2 unzip)

# The small tools that the full test suite runs.
test_packages=(
    "${quick_test_packages[@]}" nftables poppler-utils locales shellcheck openssl
    zsh fish groff-base mandoc desktop-file-utils appstream
)

# unsupported REASON: ends the script.
unsupported() {
    cat >&2 <<END
$1
This script builds HA Lab on Debian 12 and 13. Other systems with apt and Qt 6.4 or later should work, too.
You can use HA Lab without building it:
  - on Linux: unpack a release's archive, halab-VERSION-linux-x86_64.tar.gz. It brings its own Qt and needs no root.
  - on any system: open the web page, which a release has as halab-VERSION-web.tar.gz.
docs/install.md says how, and how to build by hand.
END
    exit 1
}

# The version of Qt 6 that is installed, or else the one that apt would install. Nothing if apt knows none.
qt_version() {
    LC_ALL=C apt-cache policy qt6-base-dev 2>/dev/null | sed -n 's/^ *\(Installed\|Candidate\): \([0-9]\)/\2/p' | sed -n 1p
}

require_supported_system() {
    local version
    if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        unsupported "This system has no apt, so this script cannot install what HA Lab needs."
    fi
    version=$(qt_version)
    if [ -z "$version" ]; then # a new system has no lists of packages yet
        as_root apt-get update -qq
        version=$(qt_version)
    fi
    [ -n "$version" ] || unsupported "This system's apt offers no Qt 6 (package qt6-base-dev)."
    dpkg --compare-versions "$version" ge 6.4 || unsupported "This system has Qt ${version%%[+-]*}, which is too old."
}

# The name of this system's release, such as bookworm or trixie.
system_release() {
    sed -n 's/^VERSION_CODENAME=//p' /etc/os-release
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        echo "This needs root to install packages, and there is no sudo: run it as root once." >&2
        exit 1
    fi
}

# install_packages NAME...: those that are not there yet, by themselves or as a part of another (`Provides`).
install_packages() {
    local missing=() name there
    there=$(dpkg-query -W -f='${db:Status-Abbrev}, ${Package}, ${Provides},\n' | sed -n '/^ii/{s/ ([^)]*)//g;p}')
    for name in "$@"; do
        [[ $there == *", $name,"* ]] || missing+=("$name")
    done
    [ ${#missing[@]} -eq 0 ] && return
    echo "Installing: ${missing[*]}"
    as_root apt-get update -qq
    as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends -o APT::Status-Fd=1 "${missing[@]}" | follow_apt
}

# install_build_packages PRESET [NAME...]: installs the compiler and the libraries of a preset, and the named packages.
install_build_packages() {
    local version='' compiler=()
    [ "$(system_release)" != bookworm ] || version=-16 # see clang_toolchain.cmake
    case $1 in
    quick | dev) compiler=("clang$version") ;;
    asan | fuzz) compiler=("clang$version" "libclang-rt$version-dev" "llvm$version") ;; # llvm has the symbolizer
    esac
    install_packages "${build_packages[@]}" "${compiler[@]}" "${@:2}"
}

# Where this system gets Debian's packages; its lists may have been emptied.
debian_mirror() {
    local mirror
    # shellcheck disable=SC2016 # apt's own variable
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | sed -n 1p)
    echo "${mirror:-http://deb.debian.org/debian}"
}

# install_originals NAME...: the real programs, to compare with, in the versions of Debian 12 on every release; those
# that are there already stay. Their packages would start services on the very ports that the lab publishes; that is
# prevented while they are installed, and afterwards.
install_originals() {
    local name missing=() policy=/usr/sbin/policy-rc.d blocked=false folder options
    for name in "$@"; do
        dpkg-query -W -f='${Status}' "$name" 2>/dev/null | grep -q 'install ok installed' || missing+=("$name")
    done
    [ ${#missing[@]} -eq 0 ] && return
    if [ ! -e "$policy" ]; then
        as_root sh -c "printf '#!/bin/sh\nexit 101\n' > $policy && chmod +x $policy"
        blocked=true
    fi
    echo "Installing: ${missing[*]}"
    folder=$(mktemp -d)
    mkdir -p "$folder/lists/partial"
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) bookworm main" >"$folder/sources.list"
    chmod -R a+rX "$folder"
    options=(-qq -o "Dir::Etc::SourceList=$folder/sources.list" -o Dir::Etc::SourceParts=/dev/null
        -o "Dir::State::Lists=$folder/lists" -o Acquire::Languages=none)
    if as_root apt-get "${options[@]}" update; then
        as_root env DEBIAN_FRONTEND=noninteractive \
            apt-get "${options[@]}" install -y --no-install-recommends "${missing[@]}" >/dev/null || true
    fi
    as_root rm -rf "$folder"
    $blocked && as_root rm -f "$policy"
    if command -v systemctl >/dev/null; then
        as_root systemctl disable --now "${missing[@]}" prometheus-node-exporter >/dev/null 2>&1 || true
    fi
}

# unpack_originals RELEASE...: Prometheus and Alertmanager of other releases of Debian, unpacked into the user's cache and
# not installed. What is there stays.
unpack_originals() {
    local release folder apt package originals=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}
    for release in "$@"; do
        folder=$originals/$release
        [ ! -x "$folder/usr/bin/prometheus-alertmanager" ] || continue
        echo "Unpacking the originals of Debian's $release into $folder"
        apt=$(mktemp -d)
        mkdir -p "$apt/state/lists/partial" "$apt/cache/archives/partial" "$folder"
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $release main" >"$apt/sources.list"
        cat >"$apt/apt.conf" <<CONF
Dir::State "$apt/state"; Dir::State::status "/var/lib/dpkg/status"; Dir::Cache "$apt/cache";
Dir::Etc::sourcelist "$apt/sources.list"; Dir::Etc::sourceparts "/dev/null"; APT::Sandbox::User "$(id -un)";
CONF
        if apt-get -c "$apt/apt.conf" update -qq &&
            (cd "$apt" && apt-get -c "$apt/apt.conf" download -qq prometheus promtool prometheus-alertmanager); then
            for package in "$apt"/*.deb; do dpkg -x "$package" "$folder"; done
        fi
        rm -rf "$apt"
    done
}

# unpack_scorm_again: the library that stands in for a learning platform in the tests, from npm, beside the originals.
unpack_scorm_again() {
    local version=3.4.3 sum=f182724b4614c34a616a92d7e4d8967392013c5fae74116db98a5c5a11db5edb download status=0
    local folder=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}/scorm-again-$version
    [ ! -s "$folder/scorm12.js" ] || return 0
    command -v npm >/dev/null || install_packages npm || return
    echo "Unpacking scorm-again $version into $folder"
    download=$(mktemp -d)
    (cd "$download" && npm pack --silent --ignore-scripts "scorm-again@$version" >/dev/null &&
        sha256sum --check --quiet <<<"$sum  scorm-again-$version.tgz" && mkdir -p "$folder" &&
        tar -xzf "scorm-again-$version.tgz" -C "$folder" --strip-components=2 package/dist/scorm12.js) || status=1
    rm -rf "$download"
    return $status
}

# install_control_plane: installs the Kubernetes programs for oracle.control_plane. Debian has no package of them.
install_control_plane() {
    local folder=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}/kubernetes
    [ ! -x "$folder/bin/kube-apiserver" ] || return 0
    command -v micromamba >/dev/null || return
    install_packages openssl procps iproute2 || return
    echo "Installing a Kubernetes control plane from conda-forge into $folder"
    micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge \
        kubernetes-server=1.34 kubernetes-client=1.34 etcd
}

# install_deployment_tools: installs helm, kustomize and a current docker-compose, which Debian lacks, and puts them on the PATH.
install_deployment_tools() {
    local folder=${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}/deployment-tools
    if [ ! -x "$folder/bin/helm" ]; then
        command -v micromamba >/dev/null || return
        echo "Installing helm, kustomize and docker-compose from conda-forge into $folder"
        micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge \
            kubernetes-helm=4.2 kustomize=5.8 docker-compose=5.5 || return
    fi
    export PATH=$folder/bin:$PATH
}

# configure_preset PRESET: creates or updates build/PRESET. Warnings are errors only with CI=true, so that a newer
# compiler does not stop somebody who just wants the program.
configure_preset() {
    local preset=$1 strict=OFF folder=build/$1
    [ "${CI:-}" != true ] || strict=ON
    if [ ! -e "$folder/build.ninja" ] || [ CMakePresets.json -nt "$folder/CMakeCache.txt" ] ||
        ! grep -q "^HALAB_WARNINGS_AS_ERRORS:BOOL=$strict$" "$folder/CMakeCache.txt"; then
        echo "Preparing $folder"
        # A changed preset may select another compiler, which an existing cache would ignore.
        cmake --preset "$preset" --fresh -D HALAB_WARNINGS_AS_ERRORS=$strict >/dev/null
        touch "$folder/CMakeCache.txt" "$folder/build.ninja"
    fi
    ninja -C "$folder" --quiet build.ninja >"$folder/prepared.txt" || {
        cat "$folder/prepared.txt"
        return 1
    }
}

# build_preset PRESET [TARGET...]: configures and builds. Prints nothing if the targets are up to date.
build_preset() {
    local preset=$1
    configure_preset "$preset"
    run_ninja "Building HA Lab" "build/$preset" "${@:2}"
    [ "$preset" != quick ] || link_release_folder
}

# Release 1.0.0 had the quick build in build/release, and people's scripts name build/release/bin/halab. This links that
# path to the quick build, until the preset `release` takes the folder.
link_release_folder() {
    if grep -qsx 'CMAKE_CXX_FLAGS_RELEASE:STRING=-Og' build/release/CMakeCache.txt; then
        rm -rf build/release
    fi
    if [ ! -e build/release ]; then
        mkdir build/release
        ln -s ../quick/bin build/release/bin
    fi
}
