# Sourced by the scripts that build HA Lab, in the project's root: configures and builds the presets.
# shellcheck shell=bash disable=SC2034
# shellcheck source=cmake/progress.sh
source "$(dirname "${BASH_SOURCE[0]}")/progress.sh"
# shellcheck source=cmake/apt.sh
source "$(dirname "${BASH_SOURCE[0]}")/apt.sh"
# shellcheck source=cmake/dependencies.sh
source "$(dirname "${BASH_SOURCE[0]}")/dependencies.sh"

# lock_until_exit FOLDER: waits until no other script uses FOLDER, and reserves it until this script and its children
# have ended. The lock is the file FOLDER.lock, so the folder may be deleted meanwhile.
lock_until_exit() {
    local lock
    mkdir -p "$(dirname "$1")"
    exec {lock}>>"$1.lock"
    if ! flock --nonblock "$lock"; then
        echo "Waiting for another build that uses $1"
        flock "$lock"
    fi
}

# configure_preset PRESET: creates or updates build/PRESET. Warnings are errors only with CI=true, so that a newer
# compiler does not stop somebody who just wants the program.
configure_preset() {
    local preset=$1 strict=OFF folder=build/$1 settings
    [ "${CI:-}" != true ] || strict=ON
    settings="$strict ${CXX:-} $dependency_source"
    if [ ! -e "$folder/build.ninja" ] || [ CMakePresets.json -nt "$folder/CMakeCache.txt" ] ||
        [ "$(cat "$folder/settings.txt" 2>/dev/null)" != "$settings" ]; then
        echo "Preparing $folder"
        # These changes may select another compiler, which an existing cache would ignore.
        cmake --preset "$preset" --fresh -D HALAB_WARNINGS_AS_ERRORS=$strict "${dependency_options[@]}" >/dev/null
        echo "$settings" >"$folder/settings.txt"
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
}
