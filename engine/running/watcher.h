#pragma once

// Watches a running cluster: turns one look after the other, and the lines of its logs, into the snapshots and events
// that the window shows of a lab. It asks nobody itself; `watch.h` does.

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

    /// More of an Alertmanager's log. Its lines are shown with the next look. `log` names it: its file, or "-".
    /// `server`: whose it is, by its name; empty = as the lines say, or the log's name.
    void addLog(const std::string& log, const std::string& server, std::string_view piece);
    /// One look at the servers, which ended at `time`. The first one has to come before the first log: it tells whose
    /// lines are whose.
    void take(const Observation& seen, Time time);

    /// As of the last look.
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const Look& look() const { return m_look; }
    const Who& who() const { return m_who; }
    /// What is new since the last call: with numbers from 1, in order of time.
    std::vector<Event> takeEvents();
    const LogBook& logs() const { return m_logs; }

private:
    std::string ownerOf(const explain::Origin& origin, const std::string& log) const;
    std::string receiverOf(const std::string& group) const;
    /// Without what the server's API tells, too, and better.
    std::vector<Event> loggedEvents();
    bool isStartTold(const Event& event, const Look& before) const;
    /// Events from before the first look are left out, and no event comes before one that was told already.
    void addEvents(std::vector<Event> events);

    Look m_look;
    Who m_who;
    Notified m_notified;
    Picture m_picture;
    LogBook m_logs;
    std::map<std::string, std::string> m_owners; ///< of logs, as the user has said
    std::map<std::string, Time> m_startsLogged; ///< the last start of each server that a log has told
    lab::SnapshotPtr m_snapshot;
    std::vector<Event> m_events;
    Time m_startedAt = zeroTime, m_told = zeroTime;
    EventId m_last = 0;
    std::uint64_t m_serial = 0;
};

} // namespace halab::running
