#pragma once

// Simulates a Linux system by a PATH with a few real tools and fake package managers.

#include "scripts/shell.h"

namespace halab::test {

/// Runs `commands` in a copy of the scripts. A fake cmake prints the arguments of the real build, and ends it.
inline Ran runOnSystem(const QString& system, const QString& commands)
{
    return runBash(QString(R"sh(
            mkdir bin web tests; cp -r "$SOURCES"/{*.sh,cmake,environment.yml} .; cp "$SOURCES/web/build.sh" web
            ln -s "$SOURCES/tests/support" tests; unset MAMBA_EXE CONDA_EXE
            for tool in bash cat cp dirname env mkdir realpath rm sed sort; do ln -s "$(command -v $tool)" bin; done
            fake() { printf '#!/bin/sh\n%s\n' "$2" >bin/$1; chmod +x bin/$1; }
            fake id 'echo 1000'; fake build 'echo "configures $*" >&2; exit 1'
            root() { fake id 'echo 0'; }
            gcc() { fake g++ "echo 'g++ (Debian $1-7) $1'"; }
            cmake_version='[ $1 != --version ] || { echo cmake version 4.4.4; exit; }'
            apt() {
                gcc 16.2.0; fake cmake "$cmake_version"
                fake dpkg-query true; fake apt-get "echo apt-get did \$1 >&2; exit ${2:-0}"
                fake apt-config true; fake lslocks true
                fake apt-cache "echo '  Candidate: $1'"; fake dpkg '[ "$2" = 6.4.2 ]'
            }
            tools() { fake ninja true; fake cmake "$cmake_version; [ \$1 != -S ] || exit $1; build \"\$@\""; }
            conda() { fake $1 'echo "creates $*"; mkdir -p "$5/bin"; cp bin/build "$5/bin/cmake"'; }
            )sh") +
        system + "; PATH=$PWD/bin; " + commands);
}

} // namespace halab::test
