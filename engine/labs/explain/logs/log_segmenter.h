#pragma once

// Splits the lines of one file into chronological segments, each from one process. Loki and Grafana save the newest
// line first, while `kubectl logs -l` and `cat` concatenate several logs.

#include "explain/logs/log_segments.h"
#include "explain/logs/repetition_filter.h"
#include "explain/logs/saved_lines.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace halab::explain {

class LogSegmenter {
public:
    /// Creates a segmenter, which splits one log file into chronological runs of lines from one process. `prototype`
    /// holds the fields that all these segments share.
    explicit LogSegmenter(LogSegment prototype)
        : m_prototype(std::move(prototype))
    {
    }

    /// Adds a line and the event parsed from it, if any. If `dropsRepetitions`, discards earlier events that
    /// RepetitionFilter finds redundant.
    void add(const SavedLine& saved, std::optional<HistoryEvent> event, bool dropsRepetitions);
    std::size_t eventCount() const { return m_events.size() - m_freeSlots.size(); }
    /// Splits the log file's lines into segments and appends them to `segments`. A segment is a chronological sequence
    /// of lines from one process. Call once, after the last line.
    void finish(std::vector<LogSegment>& segments);

private:
    struct LineInfo {
        Time at = zeroTime;
        std::uint32_t originId = 0;
        bool isDebug = false, isFromAlertmanager = false, isFromPrometheus = false;
        std::optional<std::uint32_t> eventIndex;
    };
    struct StoredEvent {
        PackedEvent event;
        std::uint64_t lineHash = 0;
    };

    bool isNewestFirst() const;
    void appendToSegment(const LineInfo& lineInfo, LogSegment& segment);

    LogSegment m_prototype;
    std::map<LogOrigin, std::uint32_t> m_originIds;
    /// One filter for repetitive events per log source, such as a pod. Keyed by the source's ID in m_originIds.
    std::map<std::uint32_t, RepetitionFilter> m_repetitionFilters;
    std::deque<LineInfo> m_lines;
    std::deque<StoredEvent> m_events;
    std::vector<std::uint32_t> m_freeSlots; ///< Reusable indexes in m_events.
};

} // namespace halab::explain
