#pragma once

// What a notification is to the person who gets it. The cards, the phone, the story of a step and the page “Why?” all
// ask here, so that they agree. It reads the trace, and names only what that shows.

#include "explain/notification_kind.h"
#include "host/trace.h"

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace halab::explain {

struct JudgedNotification {
    NotificationKind kind = NotificationKind::Firing;
    EventId event = 0; ///< its arrival, or its failure
    Time at = zeroTime;
    std::string receiver = {}, sender = {}; ///< nodes
    int number = 0; ///< among those that arrived there, from 1; 0 for a failure
    bool saysResolved = false;
    Time original = zeroTime; ///< of the one that it repeats or contradicts
};

class NotificationJudge {
public:
    static constexpr std::size_t arrivalsKept = 200; ///< of a receiver
    static constexpr std::size_t receiversMax = 64, alertsMax = 500, groupsMax = 2000;

    /// The notification that this event is, or that it tells more about: before release 0.32 only the sender knows its
    /// reason, and tells it when the receiver has answered.
    std::optional<JudgedNotification> take(const Event& event);
    /// The last one that arrived at a node; null for none.
    const JudgedNotification* last(const std::string& receiver) const;

private:
    struct Entry {
        JudgedNotification judged;
        std::size_t group = 0, alerts = 0, content = 0; ///< hashes, to compare it with others
        Time flushed = zeroTime; ///< by its sender, if the trace shows it
        NotificationFacts facts = {};
        bool hasReason = false;
        bool hasEnded = false; ///< its alerts are resolved, perhaps without a notification
    };
    using Entries = std::deque<Entry>;
    /// As the Prometheus servers see it.
    struct Alert {
        std::string name, instance;
        bool isUnresolved = false; ///< it has fired, and no server has resolved it since
        std::set<std::string> activeOn = {};
    };
    /// Of one Alertmanager.
    struct Group {
        Time flushed = zeroTime;
        Time heard = zeroTime; ///< when the last log entry came from a peer
    };

    std::optional<JudgedNotification> arrive(const Event& event);
    void compare(Entry& entry, const Entries& earlier) const;
    std::optional<JudgedNotification> noteReason(const Event& event);
    void noteGroup(const Event& event);
    void noteAlert(const Event& event);
    Group groupOf(const std::string& sender, std::size_t group) const;
    bool isStillActive(const Event& notification) const;
    static void weighReason(Entry& entry, bool isReminder);

    std::map<std::string, Entries> m_entries; ///< by receiver
    std::map<std::string, Alert> m_alerts; ///< by fingerprint
    std::map<std::pair<std::string, std::size_t>, Group> m_groups; ///< by sender and group
};

} // namespace halab::explain
