#pragma once

// Holds logs as packed events, and analyzes long logs in parts to limit memory use.

#include "explain/logs/packed_event.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <vector>

namespace halab::explain {

struct DiagnosisReport;

/// The parsed logs of a cluster, with the events in a compact encoding to save memory. unpackAll() converts them to a
/// ClusterHistory.
struct PackedLogs {
    /// The server and the log file that a set of events came from.
    struct Owner {
        std::string member, file;
    };

    /// Everything read from the logs except the events, which are stored separately in packed form.
    ClusterHistory metadata;
    std::deque<PackedEvent> events; ///< Alertmanager and Prometheus events, sorted by time.
    /// The server and log file combinations that the events came from, indexed by PackedEvent::ownerIndex.
    std::vector<Owner> owners;

    /// Unpacks an event and appends it to the Alertmanager or Prometheus events of `clusterHistory`.
    void unpack(const PackedEvent& packed, ClusterHistory& clusterHistory) const;
    ClusterHistory unpackAll() const;
};

/// One time slice of a long log: part `number` of `count`.
struct LogPart {
    std::size_t number = 1, count = 1;
    Time from = zeroTime, until = zeroTime; ///< The times of the first and last event in this slice of the log.
};

/// Default memory budget, in bytes, for analyzing one time slice of a long log. See PackedEvent::estimatedMemory().
inline constexpr std::size_t partMemoryMax = std::size_t{48} * 1024 * 1024;

/// Splits the logs into time slices and calls `onPart` with the report for each slice, in time order. Each slice
/// includes all earlier cluster membership events. A slice also overlaps each neighbor by as many events as fit in
/// about an eighth of `memoryMax` bytes. An alert group that is active at a boundary therefore appears in both reports.
void explainInParts(const PackedLogs& logs, const std::function<void(const DiagnosisReport&, const LogPart&)>& onPart,
    std::size_t memoryMax = partMemoryMax);

} // namespace halab::explain
