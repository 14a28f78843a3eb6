#pragma once

// Converts successive polls of a running cluster and its log lines into the snapshots and events that the GUI shows for
// a lab. It sends no requests; WatchLoop (watch_loop.h) does that.

#include "exercise/snapshot.h"
#include "observe/watch/changes.h"
#include "observe/watch/log_collector.h"
#include "observe/watch/notification_tracker.h"
#include "observe/watch/watch_snapshot_builder.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

class ClusterWatcher {
public:
    ClusterWatcher();

    /// Appends a chunk of an Alertmanager's log. The lines become events with the next poll. `logName` is the file path
    /// or "-". `server` names the server that wrote the log. If `server` is empty, the name is inferred from the lines
    /// or `logName`.
    void addLog(const std::string& logName, const std::string& server, std::string_view chunk);
    /// Processes a poll that finished at `time`. The first call must precede addLog(), because log lines are attributed
    /// to the polled servers.
    void addObservation(const ClusterObservation& observation, Time time);

    /// Returns the snapshot of the last poll.
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const ClusterPoll& lastPoll() const { return m_lastPoll; }
    /// Returns the events since the last call, sorted by time. IDs start at 1 and continue across calls.
    std::vector<Event> takeEvents();
    const LogCollector& logs() const { return m_logs; }

private:
    /// Returns the name of the server that wrote a log line.
    std::string resolveLogOwner(const explain::LogOrigin& origin, const std::string& logName) const;
    std::string receiverOfGroup(const std::string& groupKey) const;
    /// Returns the new log events, except those that the server's API reports more reliably.
    std::vector<Event> takeLogEvents();
    bool isStartAlreadyLogged(const Event& event, const ClusterPoll& before) const;
    /// Assigns IDs to `events` and queues them for takeEvents(). Events from before the first poll are dropped.
    /// Timestamps never decrease: an event older than the last queued event gets that event's time.
    void addEvents(std::vector<Event> events);

    ClusterPoll m_lastPoll;
    ServerNameResolver m_nameResolver;
    NotificationTracker m_notificationTracker;
    WatchSnapshotBuilder m_snapshotBuilder;
    LogCollector m_logs;
    std::map<std::string, std::string> m_logOwners; ///< Maps a log name to the server that the user specified for it.
    /// The last start of each server according to its log, keyed by server name.
    std::map<std::string, Time> m_loggedStartTimes;
    lab::SnapshotPtr m_snapshot;
    std::vector<Event> m_events;
    Time m_startedAt = zeroTime, m_lastEventTime = zeroTime;
    EventId m_lastEventId = 0;
    std::uint64_t m_snapshotSerial = 0;
};

} // namespace halab::observe
