#pragma once

// Assigns log segments to servers. Most are identified by file, pod or host. The rest are separated by time, since one
// process does not write two logs at once.

#include "explain/logs/origin.h"
#include "explain/logs/parts.h"

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

namespace halab::explain {

/// A chronological sequence of lines from one process in one file.
struct LogSegment {
    /// The name of the server that wrote the log, taken from the file name or given by the user.
    std::string name = {};
    std::string folder = {}; ///< The name of the file's parent folder.
    std::string file = {};
    /// The names that identify the source of the lines, such as pod and namespace. Derived from the lines' metadata.
    LogOrigin origin = {};
    bool isNamedByUser = false;
    /// True if at least one line was recognized as Alertmanager's. If false, the lines may be from another program with
    /// the same log format.
    bool isFromAlertmanager = false;
    /// True if the segment contains Prometheus log lines. If it mixes lines of both programs, `isFromAlertmanager` is
    /// also true.
    bool isFromPrometheus = false;
    bool isDebug = false;
    Time from = zeroTime, until = zeroTime;
    std::deque<PackedEvent> events = {}; ///< The events parsed from this part of the log, in time order.
    /// The hash of each event's log line, in the order of `events`. Used to detect lines that were saved twice.
    std::vector<std::uint64_t> lineHashes = {};
};

/// Adds the events and servers of `segments` to `logs`. A segment holds the lines of one process in one log file. A
/// line that appears in several files counts once.
void addSegments(std::vector<LogSegment> segments, PackedLogs& logs);

} // namespace halab::explain
