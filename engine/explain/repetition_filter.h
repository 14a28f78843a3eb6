#pragma once

// Finds redundant events in long logs. Prometheus resends a firing alert every minute, and a group flushes the same
// alerts every group_interval. Only the first and last round of such a series are needed, unless something else
// happened to the alert or group in between.

#include "explain/cluster_history.h"

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace halab::explain {

/// Detects repeated events from one origin in one file, in either chronological or reverse order.
class RepetitionFilter {
public:
    /// Adds the next event under the caller's `id`. Returns the ids of earlier events that can now be dropped.
    std::vector<std::size_t> add(const HistoryEvent& event, std::size_t id);

private:
    /// Identical, nearly simultaneous events for one alert or group, e.g. from two servers.
    struct Round {
        std::vector<std::size_t> eventIds;
        Time at = zeroTime;
        /// `contentHash` is the hash of the events' content. `epoch` changes with each event that may affect any alert
        /// or group, such as a restart. A Round repeats the previous Round only if both values are unchanged.
        std::uint64_t contentHash = 0, epoch = 0;
        /// True if these events are later than the previous events for the same alert or group. A change of direction
        /// marks the start of another log.
        bool isForward = true;
        bool repeatsPrevious = false;
        /// True if a later event, such as a notification, has affected the same alert or group. The next Round then
        /// does not count as a repetition of this one.
        bool isInterrupted = false;
    };

    /// Records an event of the alert or group with the hash `key`, and returns the IDs of events that can now be
    /// dropped. Identical, nearly simultaneous events form a Round. After three identical Rounds in a row, the events
    /// of the middle Round can be dropped.
    std::vector<std::size_t> addToSeries(
        std::uint64_t key, std::uint64_t contentHash, std::uint64_t epoch, const HistoryEvent& event, std::size_t id);
    void interruptSeries(std::uint64_t key);

    /// The latest burst of identical events (Round) for each alert or group, keyed by a hash of the alert or group.
    std::unordered_map<std::uint64_t, Round> m_lastRounds;
    std::uint64_t m_lifecycleEventCount = 0; ///< starts, stops and reloads so far
    /// The number of notification outcomes so far that name no alert group. Such an outcome may belong to any group.
    std::uint64_t m_grouplessOutcomeCount = 0;
};

} // namespace halab::explain
