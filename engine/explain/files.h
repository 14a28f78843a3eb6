#pragma once

// Reads Alertmanager logs and the storage snapshots `nflog` and `silences` into a ClusterHistory.

#include "base/result.h"
#include "explain/parts.h"
#include "host/disk.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::explain {

struct FileLimits {
    std::size_t files = 200;
    std::size_t bytes = std::size_t{256} * 1024 * 1024; ///< Total for all files, after decompression.
    std::size_t facts = 500'000; ///< Limit on the retained events.
    /// Once this many events are retained, repetitive ones are dropped (see RepetitionFilter).
    std::size_t routineKept = 5'000;
    std::size_t lineKept = 1500; ///< How much of an event's line is copied if the file is compressed or transcoded.
};

/// Selects log lines by timestamp. Earlier lines about lifecycle and membership are read too.
struct TimeRange {
    Time since = Time::min(), until = Time::max();
};

/// Reads Alertmanager logs and snapshots, Prometheus logs, and silence lists from the API. Each path is a file, a
/// folder to search, or `NAME=PATH` to set the member name. By default the name comes from each line's metadata (see
/// saved_lines.h), or from the file or its folder.
///
/// Returns an error that names the file if it is unreadable, has an unknown format or exceeds `limits`.
Result<Record> readFiles(const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits = {},
    const TimeRange& range = {});
/// Works like readFiles(), but leaves the events packed for explainInParts().
Result<PackedLogs> readPacked(const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits = {},
    const TimeRange& range = {});

} // namespace halab::explain
