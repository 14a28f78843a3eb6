# Sourced by setup.sh: provides the compiler and the libraries on any Linux, with or without root.
# shellcheck shell=bash disable=SC2034

# The folder of the conda environment. The programs load their libraries from it, so it must outlive the build.
conda_environment=$PWD/build/environment

# Identifies the dependencies in use. configure_preset() starts afresh when it changes.
dependency_source=system
dependency_options=()

# provide_dependencies PRESET [APT_PACKAGE...]: uses the first source that works, or ends the script with advice.
provide_dependencies() {
    local apt_problem='' system_problem='' conda_problem=''
    # Once the environment exists, a user who may not use sudo is not asked for a password again.
    if [ -e "$conda_environment/halab-packages.txt" ] && use_conda; then return; fi
    use_apt "$@" || use_system "$1" || use_conda || explain_missing_dependencies "$@"
}

# use_apt PRESET [APT_PACKAGE...]: installs what is missing, or sets `apt_problem`.
use_apt() {
    apt_problem=$(find_apt_problem)
    [ -n "$apt_problem" ] || has_toolchain || apt_problem="GCC 16 and CMake 4.4 are not both installed."
    [ -z "$apt_problem" ] || return 1
    (install_build_packages "$@") && return
    apt_problem="apt could not install the missing packages."
    return 1
}

# use_system PRESET: asks CMake whether the installed compiler and libraries suffice, or sets `system_problem`.
use_system() {
    local tool folder=build/probe toolchain=()
    for tool in cmake ninja; do
        if ! command -v $tool >/dev/null; then
            system_problem="$tool is not installed."
            return 1
        fi
    done
    case $1 in
    quick | dev | install | asan | fuzz) toolchain=(-D "CMAKE_TOOLCHAIN_FILE=$PWD/cmake/clang_toolchain.cmake") ;;
    esac
    rm -rf $folder && mkdir -p $folder
    cmake -S cmake/probe -B $folder -G Ninja "${toolchain[@]}" >$folder/log.txt 2>&1 && return
    system_problem="The installed compiler and libraries are not sufficient. $folder/log.txt says what is missing."
    return 1
}

# Prints the user's micromamba, mamba or conda. Their installers often define only a shell function and a variable.
find_conda() {
    local program
    for program in micromamba "${MAMBA_EXE:-}" mamba conda "${CONDA_EXE:-}"; do
        type -P "$program" && return
    done
    return 1
}

# Creates the environment of environment.yml unless it is up to date, and selects it. Otherwise sets `conda_problem`.
use_conda() {
    local stamp=$conda_environment/halab-packages.txt packages
    mapfile -t packages < <(sed -n '/^dependencies:/,$ {s/ *#.*//;s/^  - //p}' environment.yml)
    # An environment contains its own path, so it cannot be moved.
    local wanted="$conda_environment ${packages[*]}"
    if [ "$(cat "$stamp" 2>/dev/null)" != "$wanted" ]; then
        create_conda_environment "${packages[@]}" || return 1
        echo "$wanted" >"$stamp"
    fi
    dependency_source=$wanted
    export PATH=$conda_environment/bin:$PATH
    [ -d "${TZDIR:-/usr/share/zoneinfo}" ] || export TZDIR=$conda_environment/share/zoneinfo
    dependency_options=(-D "CMAKE_CXX_COMPILER=$conda_environment/bin/clang++"
        -D "CMAKE_PREFIX_PATH=$conda_environment" -D "CMAKE_INSTALL_RPATH=$conda_environment/lib")
}

# create_conda_environment PACKAGE...: `conda env create` would add the user's own channels, so this names the packages.
create_conda_environment() {
    local conda
    if ! conda=$(find_conda); then
        conda_problem="There is no micromamba, mamba or conda."
        return 1
    fi
    [ -z "$apt_problem" ] || printf '%s\n' "$apt_problem" "$system_problem"
    echo "${conda##*/} now gets a compiler and the libraries from conda-forge."
    echo "It downloads about 500 MB, and needs about 3 GB in $conda_environment"
    rm -rf "$conda_environment"
    "$conda" create --yes --quiet --prefix "$conda_environment" --override-channels --channel conda-forge "$@" && return
    conda_problem="${conda##*/} could not create the environment."
    return 1
}

# install_command PRESET [APT_PACKAGE...]: prints the command that installs the dependencies here, if there is one.
install_command() {
    local packages
    if command -v dnf >/dev/null; then
        echo sudo dnf install clang gcc-c++ cmake ninja-build ccache mold gawk pkgconf-pkg-config qt6-qtbase-devel \
            qt6-qtcharts-devel qt6-linguist qt6-qttranslations qt6-qtwayland yaml-cpp-devel libyaml-devel re2-devel \
            zlib-devel libzip-devel libzstd-devel protobuf-devel protobuf-lite-devel xxhash-devel snappy-devel \
            libxcrypt-devel readline-devel rsms-inter-fonts dejavu-sans-mono-fonts curl iproute \
            openssl unzip
    elif command -v pacman >/dev/null; then
        echo sudo pacman -S --needed clang gcc cmake ninja ccache mold pkgconf qt6-base qt6-charts qt6-tools \
            qt6-translations qt6-wayland yaml-cpp libyaml re2 zlib libzip zstd protobuf xxhash snappy \
            libxcrypt readline inter-font ttf-dejavu curl iproute2 openssl unzip
    elif command -v zypper >/dev/null; then
        echo sudo zypper install clang gcc-c++ cmake ninja ccache mold gawk pkgconf-pkg-config qt6-base-devel \
            qt6-charts-devel qt6-linguist-devel qt6-translations qt6-wayland yaml-cpp-devel libyaml-devel re2-devel \
            zlib-devel libzip-devel libzstd-devel protobuf-devel xxhash-devel snappy-devel \
            libxcrypt-devel readline-devel inter-fonts dejavu-fonts curl iproute2 openssl unzip
    elif apt_offers_qt && has_toolchain; then
        mapfile -t packages < <(preset_packages "$@")
        mapfile -t packages < <(missing_packages "${packages[@]}")
        echo sudo apt-get install "${packages[@]}"
    fi
}

# explain_missing_dependencies PRESET [APT_PACKAGE...]: says why each source failed and what to do. Ends the script.
explain_missing_dependencies() {
    local command
    command=$(install_command "$@")
    {
        echo "HA Lab needs GCC 16, CMake 4.4 and Qt 6.4, or later versions, and some libraries."
        printf '  %s\n' "$apt_problem" "$system_problem" "$conda_problem"
        [ -z "$command" ] || printf 'To install them, run this command, and then try again:\n\n  %s\n\n' "$command"
        echo "With micromamba, mamba or conda, this script gets them itself, without root."
        echo "See docs/install.md."
    } >&2
    exit 1
}
