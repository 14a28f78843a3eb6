#pragma once

// Derives notification events from the Alertmanagers' counters. These show that a webhook accepted two notifications,
// but not what they were about. If the changed groups are unambiguous, the group is inferred, and so is the
// deduplication by the peers. Logs give exact results (log_collector.h).

#include "host/trace.h"
#include "running/changes.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::running {

/// The event field that holds how many more events of the same kind were omitted.
inline constexpr char othersField[] = "others";

class Notified {
public:
    /// Returns the notification events between two polls. Skips the servers for which `hasDebugLog` returns true,
    /// because their logs report these events.
    std::vector<Event> take(
        const Look& before, const Look& now, const std::function<bool(const std::string& server)>& isLogged);

private:
    using Group = std::pair<std::string, std::string>; ///< The group labels and the receiver.
    using Alerts = std::set<std::string>;
    /// The tracked alert groups of one Alertmanager.
    struct Member {
        std::map<Group, Alerts> held, told; ///< The alerts of each group now, and at its last notification.
        /// For each group that a peer has notified about, the time by which this member would have notified, too.
        std::map<Group, Time> turns;
    };

    void hold(Member& member, const WatchedAlertmanager& now);
    static std::vector<Group> candidates(
        const Member& member, const WatchedAlertmanager& now, const std::string& integration, int sent);
    /// Adds events for the increase of a server's notification counters between two polls.
    void addSent(const std::string& name, const WatchedServer& before, const WatchedServer& now);
    /// Adds the events of one successful notification. `group` is nullptr if it is unknown.
    void addAttempt(const std::string& name, const std::string& integration, const Group* group);
    void addFailure(const std::string& name, const std::string& integration);
    void addRest(std::string_view kind, int count);
    void expectPeers(const std::string& sender, const Group& group, const Look& now);
    /// Adds a "skipped" decision for each group whose peer wait deadline has passed without a notification.
    void addKeptSilent(const std::string& name);
    void add(const std::string& name, std::string_view kind, Fields fields);

    std::map<std::string, Member> m_members; ///< Keyed by server name.
    std::vector<Event> m_events;
    Time m_now = zeroTime;
};

} // namespace halab::running
