#pragma once

// A helper for tests that run shell scripts.

#include "oracle/processes.h"

namespace halab::test {

/// Runs `script` with bash in an empty temporary directory. $SOURCES is the source tree and $BIN the directory of the
/// built programs. Standard error is merged into standard output.
inline Ran runBash(const QString& script)
{
    const QTemporaryDir folder;
    constexpr int timeoutMs = 300'000;
    return run("env",
        {"-C", folder.path(), "-u", "HALAB_EXPECTED_SKIPS", "SOURCES=" + qEnvironmentVariable("HALAB_SOURCE_DIR"),
            "BIN=" + qEnvironmentVariable("HALAB_BIN_DIR"), "bash", "-euc", "exec 2>&1\n" + script},
        timeoutMs);
}

} // namespace halab::test
