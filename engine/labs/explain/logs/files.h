#pragma once

// Reads Alertmanager logs and the storage snapshots `nflog` and `silences` into a ClusterHistory.

#include "base/result.h"
#include "explain/logs/parts.h"
#include "host/disk.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::explain {

struct LogReadLimits {
    std::size_t filesMax = 200;
    /// The maximum total size of all log files, after decompression.
    std::size_t bytesMax = std::size_t{256} * 1024 * 1024;
    std::size_t eventsMax = 500'000; ///< Limit on the retained events.
    /// Once this many events are retained, repetitive ones are dropped (see RepetitionFilter).
    std::size_t repetitionFilterThreshold = 5'000;
    /// The maximum number of bytes of a log line to store with its event. Lines are stored only if the file is
    /// compressed or transcoded.
    std::size_t storedLineBytesMax = 1500;
};

/// The time range of the log lines to read. Lines before the range are still read if they concern a server's lifecycle
/// or cluster membership.
struct LogTimeRange {
    Time since = Time::min(), until = Time::max();
};

/// Returns true if the start of `text` has a log line of an Alertmanager or a Prometheus.
bool looksLikeServerLog(std::string_view text);

/// Reads Alertmanager logs and snapshots, Prometheus logs, and silence lists from the API. Each path is a file, "-"
/// for standard input, a folder to search, or `NAME=PATH` to set the member name. By default the name comes from each
/// line's metadata (see saved_lines.h), or from the file or its folder.
///
/// Returns an error that names the file if it is unreadable, has an unknown format or exceeds `limits`. A file in a
/// folder that cannot be decoded is only listed in ClusterHistory::unreadFiles.
Result<ClusterHistory> readFiles(const Disk& disk, const std::vector<std::string>& paths,
    const LogReadLimits& limits = {}, const LogTimeRange& range = {});
/// Reads the log files and folders in `paths`. The events stay in their compact encoding, as explainInParts() needs
/// them. Returns an error if a file is unreadable, has an unknown format or exceeds `limits`.
Result<PackedLogs> readPackedLogs(const Disk& disk, const std::vector<std::string>& paths,
    const LogReadLimits& limits = {}, const LogTimeRange& range = {});

} // namespace halab::explain
