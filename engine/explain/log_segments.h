#pragma once

// Assigns log segments to servers. Most are identified by file, pod or host. The rest are separated by time, since one
// process does not write two logs at once.

#include "explain/origin.h"
#include "explain/parts.h"

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

namespace halab::explain {

/// A chronological sequence of lines from one process in one file.
struct LogSegment {
    std::string name = {}; ///< The member name, from the file name or the user.
    std::string folder = {}; ///< The name of the file's parent folder.
    std::string file = {};
    LogOrigin origin = {}; ///< Derived from the lines' metadata.
    bool isNamedByUser = false;
    bool isFromAlertmanager = false; ///< If false, the lines may be from another program with the same log format.
    /// This flag and `isFromAlertmanager` are both set if the segment mixes lines of both programs.
    bool isFromPrometheus = false;
    bool isDebug = false;
    Time from = zeroTime, until = zeroTime;
    std::deque<PackedEvent> events = {}; ///< in order of time
    std::vector<std::uint64_t> lineHashes = {}; ///< Parallel to `events`. Used to detect lines that were saved twice.
};

/// Adds the segments' events and servers to `logs`. A line that appears in several files counts once.
void addSegments(std::vector<LogSegment> segments, PackedLogs& logs);

} // namespace halab::explain
