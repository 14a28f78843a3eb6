#pragma once

// Reads what Alertmanagers left behind: logs, and the snapshots `nflog` and `silences` of their storage.

#include "base/result.h"
#include "explain/parts.h"
#include "host/disk.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::explain {

struct FileLimits {
    std::size_t files = 200;
    std::size_t bytes = std::size_t{256} * 1024 * 1024; ///< of all together, unpacked
    std::size_t facts = 500'000; ///< that are kept
    std::size_t routineKept = 5'000; ///< after so many facts, those that only repeat others are not (routine.h)
    std::size_t lineKept = 1500; ///< bytes of the line of a fact, where its file does not hold it as it is
};

/// Which lines are read, by the times that they have. Of earlier ones, those stay that tell who is in the cluster.
struct TimeRange {
    Time since = Time::min(), until = Time::max();
};

/// `paths` are files, folders that are searched for them, or `NAME=PATH`, which says whose they are. Otherwise the name
/// is the one beside each line (see saved_lines.h), or that of the file or its folder.
/// Errors name the file: it cannot be read, is none of these, or there is more than the limits allow. Logs
/// of Prometheus servers are read, too, and silences as the API lists them.
Result<Record> readFiles(const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits = {},
    const TimeRange& range = {});
/// The same, for who explains it in parts.
Result<PackedLogs> readPacked(const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits = {},
    const TimeRange& range = {});

} // namespace halab::explain
