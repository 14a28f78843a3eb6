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
        /// A Round repeats the previous one only if `contentHash` and `epoch` are both equal. `epoch` changes with each
        /// event that may affect any alert or group, such as a restart.
        std::uint64_t contentHash = 0, epoch = 0;
        bool isForward = true; ///< This round is later than the previous one.
        bool repeatsPrevious = false;
        /// True if a later event, such as a notification, has affected this round's alert or group.
        bool isInterrupted = false;
    };

    /// Adds an event to the series of one alert or group, identified by the hash `key`. Returns the ids of events that
    /// can now be dropped. After three identical Rounds in a row, these are the events of the middle Round.
    std::vector<std::size_t> addToSeries(
        std::uint64_t key, std::uint64_t contentHash, std::uint64_t epoch, const HistoryEvent& event, std::size_t id);
    void interruptSeries(std::uint64_t key);

    std::unordered_map<std::uint64_t, Round> m_lastRounds; ///< By hash of the alert or group.
    std::uint64_t m_lifecycleEventCount = 0; ///< starts, stops and reloads so far
    std::uint64_t m_grouplessOutcomeCount = 0; ///< Outcomes that name no group and so may affect any.
};

} // namespace halab::explain
