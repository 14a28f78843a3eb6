# Sourced by setup.sh: installs Debian packages, as root or through sudo.
# shellcheck shell=bash disable=SC2034
apt_get_script=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/apt_get.sh

build_packages=(
    g++ cmake ninja-build ccache mold pkg-config
    qt6-base-dev libqt6opengl6-dev qt6-charts-dev qt6-wayland
    qt6-l10n-tools qt6-translations-l10n # the window's languages; Qt's own texts
    libyaml-cpp-dev libyaml-dev libre2-dev zlib1g-dev libzip-dev libzstd-dev libqrcodegencpp-dev
    protobuf-compiler libprotobuf-dev libxxhash-dev libsnappy-dev libcrypt-dev libreadline-dev
    fonts-inter fonts-dejavu-core tzdata
    ca-certificates openssl # the system's authorities; the certificates of the tests
)

# The tools that the quick test tier runs.
quick_test_packages=(curl fontconfig git iproute2 unzip)

# The small tools that the full test suite runs.
test_packages=(
    "${quick_test_packages[@]}" nftables poppler-utils locales shellcheck openssl python3
    tmux zsh fish groff-base mandoc desktop-file-utils appstream zbar-tools
)

# The version of Qt 6 that is installed, or else the one that apt would install. Nothing if apt knows none.
qt_version() {
    LC_ALL=C apt-cache policy qt6-base-dev 2>/dev/null | sed -n 's/^ *\(Installed\|Candidate\): \([0-9]\)/\2/p' | sed -n 1p
}

apt_offers_qt() {
    command -v dpkg >/dev/null && dpkg --compare-versions "$(qt_version)" ge 6.4
}

# has_version PROGRAM OLDEST: succeeds if PROGRAM is installed, and its --version names OLDEST or a later version.
has_version() {
    local version
    version=$("$1" --version 2>/dev/null | sed -nE '1s/.*[ v]([0-9]+\.[0-9.]+).*/\1/p')
    [ -n "$version" ] && printf '%s\n' "$2" "$version" | sort --check=quiet --version-sort
}

# Succeeds if GCC and CMake are recent enough. Those of Debian 12 and 13 are not.
has_toolchain() {
    has_version g++ 16 && has_version cmake 4.4
}

can_become_root() {
    [ "$(id -u)" -eq 0 ] || command -v sudo >/dev/null
}

# Prints why apt cannot install the dependencies, or nothing if it can.
find_apt_problem() {
    local version
    if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        echo "This system has no apt, unlike Debian and Ubuntu."
    elif ! can_become_root; then
        echo "Installing packages with apt needs root, and there is no sudo."
    elif ! apt_offers_qt; then
        [ -n "$(qt_version)" ] || apt_get update -qq >&2 # a new system has no package lists yet
        version=$(qt_version)
        if [ -z "$version" ]; then
            echo "This system's apt offers no Qt 6 (package qt6-base-dev)."
        elif ! apt_offers_qt; then
            echo "This system has Qt ${version%%[+-]*}, which is too old."
        fi
    fi
}

# require_apt ADVICE: ends a script that cannot work without Debian's packages.
require_apt() {
    local problem
    ! apt_offers_qt || return 0
    problem=$(find_apt_problem)
    [ -n "$problem" ] || return 0
    printf '%s\n' "$problem" "$1" >&2
    exit 1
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

# apt_get ARGUMENT...: runs apt-get as root, once no other program uses it.
apt_get() {
    as_root "$apt_get_script" "$@"
}

# missing_packages NAME...: prints those that are not installed, by themselves or as a part of another (`Provides`).
missing_packages() {
    local name installed
    installed=$(dpkg-query -W -f='${db:Status-Abbrev}, ${Package}, ${Provides},\n' | sed -n '/^ii/{s/ ([^)]*)//g;p}')
    for name in "$@"; do
        [[ $installed == *", $name,"* ]] || echo "$name"
    done
}

# install_packages NAME...: installs those that are missing.
install_packages() {
    local missing
    mapfile -t missing < <(missing_packages "$@")
    [ ${#missing[@]} -eq 0 ] && return
    echo "Installing: ${missing[*]}"
    apt_get update -qq || return
    apt_get install -y -qq --no-install-recommends -o APT::Status-Fd=1 "${missing[@]}" | follow_apt
}

# preset_packages PRESET [NAME...]: prints the packages of a preset's compiler and libraries, and the named ones.
preset_packages() {
    local compiler=()
    case $1 in
    quick | dev | install) compiler=(clang-22) ;; # see clang_toolchain.cmake
    asan | fuzz) compiler=(clang-22 libclang-rt-22-dev llvm-22) ;; # llvm has the symbolizer
    esac
    printf '%s\n' "${build_packages[@]}" "${compiler[@]}" "${@:2}"
}

# install_build_packages PRESET [NAME...]
install_build_packages() {
    local packages
    mapfile -t packages < <(preset_packages "$@")
    install_packages "${packages[@]}"
}

# Where this system gets Debian's packages; its lists may have been emptied.
debian_mirror() {
    local mirror
    # shellcheck disable=SC2016 # apt's own variable
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | sed -n 1p)
    echo "${mirror:-http://deb.debian.org/debian}"
}
