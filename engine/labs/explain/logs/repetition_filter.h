#pragma once

// Finds redundant events in long logs. Prometheus resends a firing alert every minute, and a group flushes the same
// alerts every group_interval. Only the first and last round of such a series are needed, unless something else
// happened to the alert or group in between.

#include "explain/history/cluster_history.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace halab::explain {

/// Finds redundant events in a long log, such as periodic alert resends and unchanged flushes. One instance handles one
/// log source, such as a pod, in one file. The events may be added in chronological or reverse order.
class RepetitionFilter {
public:
    /// Adds the next event under the caller's `id`. Returns the ids of earlier events that can now be dropped.
    std::vector<std::size_t> add(const HistoryEvent& event, std::size_t id);

private:
    /// Identical, nearly simultaneous events for one alert or group, e.g. from two servers.
    struct Round {
        std::vector<std::size_t> eventIds;
        Time at = zeroTime;
        /// `contentHash` is the hash of this batch of events. `epoch` is a value that changes whenever an event, such
        /// as a restart, may affect all alerts or groups. The batch counts as a repetition only if both values equal
        /// those of the previous batch.
        std::uint64_t contentHash = 0, epoch = 0;
        /// True if this batch of events has a later timestamp than the previous batch for the same alert or group. A
        /// change between ascending and descending timestamps marks the start of another log.
        bool isForward = true;
        bool repeatsPrevious = false;
        /// True if another event, such as a notification, affected the same alert or group after this Round (a set of
        /// identical, nearly simultaneous log events). The next Round then does not count as a repetition.
        bool isInterrupted = false;
    };

    /// Records `event` and returns the IDs of earlier events that can now be dropped as repetitions. `key` is the hash
    /// of the event's alert or alert group. Identical, nearly simultaneous events form a Round. After three identical
    /// Rounds in a row, the events of the middle Round can be dropped.
    std::vector<std::size_t> addToSeries(
        std::uint64_t key, std::uint64_t contentHash, std::uint64_t epoch, const HistoryEvent& event, std::size_t id);
    void interruptSeries(std::uint64_t key);

    /// The latest burst of identical events (Round) for each alert or group, keyed by a hash of the alert or group.
    std::unordered_map<std::uint64_t, Round> m_lastRounds;
    std::uint64_t m_lifecycleEventCount = 0; ///< The number of start, stop and reload events seen so far.
    /// The number of notification outcomes so far that name no alert group. Such an outcome may belong to any group.
    std::uint64_t m_grouplessOutcomeCount = 0;
    /// Counts the outcomes that name alerts without a fingerprint, by the hash of the name. A collision keeps more.
    std::array<std::uint32_t, 256> m_outcomeCounts{};
};

} // namespace halab::explain
