#pragma once

// Parses the logs of running Alertmanagers incrementally. It produces events for the topology view and the timeline,
// and a history from which each notification can be explained (explain/story.h).

#include "explain/history/cluster_history.h"
#include "explain/logs/log_events.h"
#include "explain/logs/origin.h"
#include "explain/logs/saved_lines.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

class LogCollector {
public:
    /// Returns the name of the Alertmanager that wrote a line, given the line's origin metadata and the name of its
    /// log.
    using OwnerResolver = std::function<std::string(const explain::LogOrigin& origin, const std::string& logName)>;

    /// Maximum number of log events retained. Beyond this limit, the oldest events are dropped.
    static constexpr std::size_t historyEventsMax = 10'000;
    /// Limit on the raw log lines that are buffered between two calls of takeEvents().
    static constexpr std::size_t pendingLinesMax = 2'000;
    /// Limit on the size of an incomplete line. A longer line is discarded, because it cannot be from an Alertmanager.
    static constexpr std::size_t lineBytesMax = 256 * 1024;

    LogCollector(OwnerResolver resolveOwner, explain::LogEventConverter::Lookups lookups);

    /// Appends a chunk of the log `logName`. A line may be split across chunks.
    void add(const std::string& logName, std::string_view chunk);
    /// Returns the events since the last call, sorted by time.
    std::vector<Event> takeEvents();

    /// Returns all retained history, as input for explain::explain().
    explain::ClusterHistory history() const;
    /// Returns whether this Alertmanager logs at debug level, so that its log reports every notification.
    bool hasDebugLog(const std::string& member) const;
    bool isEmpty() const { return m_members.empty(); }

private:
    void addLine(const std::string& logName, std::string_view line);
    void addLogLineEvent(const std::string& member, const explain::SavedLine& saved);

    OwnerResolver m_resolveOwner;
    explain::LogEventConverter m_eventConverter;
    std::map<std::string, std::string> m_partialLines; ///< The incomplete last line of each log, keyed by log name.
    /// The last "==> file <==" header that `tail` printed in each log, keyed by log name.
    std::map<std::string, std::string> m_tailHeaders;
    std::map<std::string, explain::HistoryMember> m_members;
    /// The events parsed from the logs, in order of arrival. Each event's `source.line` holds its sequence number.
    std::deque<explain::HistoryEvent> m_historyEvents;
    std::deque<Event> m_pendingLines; ///< Raw log lines that takeEvents() has not returned yet.
    /// m_lastSequence is the sequence number of the newest history event. m_lastTakenSequence is the highest sequence
    /// number that takeEvents() has processed.
    int m_lastSequence = 0, m_lastTakenSequence = 0;
};

} // namespace halab::observe
