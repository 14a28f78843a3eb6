#pragma once

// Classifies the notifications in a trace from the recipient's point of view, using only what the trace shows. The
// cards, the phone, a step's story and the “Why?” page all use it, so that they agree.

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

struct ClassifiedNotification {
    NotificationKind kind = NotificationKind::Firing;
    EventId event = 0; ///< The arrival or failure event.
    Time at = zeroTime;
    std::string receiver = {}, sender = {}; ///< Node names.
    int number = 0; ///< 1-based sequence number at the receiver, or 0 for a failure.
    bool saysResolved = false;
    Time originalAt = zeroTime; ///< Arrival time of the notification that this one repeats or contradicts, if any.
};

class NotificationClassifier {
public:
    static constexpr std::size_t retainedArrivalsMax = 200; ///< Per receiver.
    /// Limits on the tracked state.
    static constexpr std::size_t receiversMax = 64, alertsMax = 500, groupsMax = 2000;

    /// Processes a trace event. Returns the notification that the event adds or reclassifies, or std::nullopt. Before
    /// Alertmanager 0.32, the payload lacks the sender's reason for notifying. That reason arrives in a later
    /// notification.sent event, which may change the classification.
    std::optional<ClassifiedNotification> onEvent(const Event& event);
    /// Returns the last notification that arrived at the node `receiver`, or nullptr.
    const ClassifiedNotification* last(const std::string& receiver) const;

private:
    /// A received notification and the data needed to compare it with later ones.
    struct Entry {
        ClassifiedNotification notification;
        std::size_t groupHash = 0, alertsHash = 0, contentHash = 0;
        Time flushedAt = zeroTime; ///< When the sender flushed the group, or zeroTime if unknown.
        NotificationFacts facts = {};
        /// The sender's reason has been applied to the classification.
        bool hasReason = false;
        /// True for a firing notification whose alerts have since been resolved, even if no "resolved" was sent.
        bool hasEnded = false;
    };
    using Entries = std::deque<Entry>;
    /// The state of an alert across the Prometheus servers.
    struct Alert {
        std::string name, instance;
        bool isUnresolved = false; ///< it has fired, and no server has resolved it since
        /// The servers on which it is pending or firing.
        std::set<std::string> activeOn = {};
    };
    /// The state of a group on one Alertmanager.
    struct Group {
        Time flushedAt = zeroTime;
        Time peerEntryReceivedAt = zeroTime; ///< when the last log entry came from a peer
    };

    std::optional<ClassifiedNotification> onNotificationReceived(const Event& event);
    void compareWithPrevious(Entry& entry, const Entries& earlier) const;
    std::optional<ClassifiedNotification> onNotificationSent(const Event& event);
    void onGroupEvent(const Event& event);
    void onAlertEvent(const Event& event);
    Group groupOf(const std::string& sender, std::size_t group) const;
    /// Returns true if the alerts of a "resolved" notification are in fact still active on a Prometheus.
    bool isStillActive(const Event& notification) const;
    static void applySenderReason(Entry& entry, bool isReminder);

    std::map<std::string, Entries> m_entries; ///< by receiver
    std::map<std::string, Alert> m_alerts; ///< by fingerprint
    std::map<std::pair<std::string, std::size_t>, Group> m_groups; ///< by sender and group
};

} // namespace halab::explain
