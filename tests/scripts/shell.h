#pragma once

#include "oracle/processes.h"

namespace halab::test {

/// Runs lines of bash in an empty folder, with the project's sources in $SOURCES and its programs in $BIN. What they
/// print, errors too, is in `out`.
inline Ran inBash(const QString& lines)
{
    const QTemporaryDir folder;
    constexpr int patience = 300'000;
    return run("env",
        {"-C", folder.path(), "-u", "HALAB_EXPECTED_SKIPS", "SOURCES=" + qEnvironmentVariable("HALAB_SOURCE_DIR"),
            "BIN=" + qEnvironmentVariable("HALAB_BIN_DIR"), "bash", "-euc", "exec 2>&1\n" + lines},
        patience);
}

} // namespace halab::test
