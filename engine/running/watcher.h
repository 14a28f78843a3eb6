#pragma once

// Converts successive polls of a running cluster and its log lines into the snapshots and events that the GUI shows for
// a lab. It sends no requests; WatchLoop (watch_loop.h) does that.

#include "exercise/snapshot.h"
#include "running/changes.h"
#include "running/log_book.h"
#include "running/notified.h"
#include "running/picture.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

class Watcher {
public:
    Watcher();

    /// Appends a chunk of an Alertmanager's log. Its lines become events with the next poll. `logName` is the file path
    /// or "-". `server` names the server that wrote it; if empty, it is inferred from the lines or `logName`.
    void addLog(const std::string& log, const std::string& server, std::string_view piece);
    /// Processes a poll that finished at `time`. The first call must precede addLog(), because log lines are attributed
    /// to the polled servers.
    void take(const Observation& seen, Time time);

    /// Returns the snapshot of the last poll.
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const Look& look() const { return m_look; }
    const Who& who() const { return m_who; }
    /// Returns the events since the last call, sorted by time. IDs start at 1 and continue across calls.
    std::vector<Event> takeEvents();
    const LogBook& logs() const { return m_logs; }

private:
    /// Returns the name of the server that wrote a log line.
    std::string ownerOf(const explain::Origin& origin, const std::string& log) const;
    std::string receiverOf(const std::string& group) const;
    /// Returns the new log events, except those that the server's API reports more reliably.
    std::vector<Event> loggedEvents();
    bool isStartTold(const Event& event, const Look& before) const;
    /// Numbers and queues `events`. Drops those from before the first poll, and adjusts timestamps so that none
    /// precedes an event that was already queued.
    void addEvents(std::vector<Event> events);

    Look m_look;
    Who m_who;
    Notified m_notified;
    Picture m_picture;
    LogBook m_logs;
    std::map<std::string, std::string> m_owners; ///< Maps a log name to the server that the user specified for it.
    /// The last start of each server according to its log, keyed by server name.
    std::map<std::string, Time> m_startsLogged;
    lab::SnapshotPtr m_snapshot;
    std::vector<Event> m_events;
    Time m_startedAt = zeroTime, m_told = zeroTime;
    EventId m_last = 0;
    std::uint64_t m_serial = 0;
};

} // namespace halab::running
