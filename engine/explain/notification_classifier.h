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
    EventId event = 0; ///< The ID of the trace event in which the notification arrived at its receiver or failed.
    Time at = zeroTime;
    /// The node names of the notification's receiver and of the Alertmanager that sent it.
    std::string receiver = {}, sender = {};
    int number = 0; ///< 1-based sequence number at the receiver, or 0 for a failure.
    bool saysResolved = false;
    Time originalAt = zeroTime; ///< Arrival time of the notification that this one repeats or contradicts, if any.
};

class NotificationClassifier {
public:
    /// Maximum number of received notifications remembered for each receiver.
    static constexpr std::size_t retainedArrivalsMax = 200;
    /// The maximum numbers of receivers, alerts and alert groups that the classifier tracks.
    static constexpr std::size_t receiversMax = 64, alertsMax = 500, targetsMax = 500, groupsMax = 2000;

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
        /// True once the classification takes into account why the Alertmanager sent this notification.
        bool hasReason = false;
        /// True for a firing notification whose alerts have since been resolved, even if no "resolved" was sent.
        bool hasEnded = false;
    };
    using Entries = std::deque<Entry>;
    /// The state of an alert across the Prometheus servers.
    struct Alert {
        std::string name, instance;
        bool isUnresolved = false; ///< True if the alert has fired and no Prometheus has resolved it since.
        /// The Prometheus servers on which the alert is pending or firing.
        std::set<std::string> activeOn = {};
        /// True if a server has stopped while it held the alert, and nothing has shown a recovery since.
        bool hasLostServer = false;
    };
    /// The state of a group on one Alertmanager.
    struct Group {
        Time flushedAt = zeroTime;
        /// When this Alertmanager last received a notification log entry for the group from a peer.
        Time peerEntryReceivedAt = zeroTime;
    };

    std::optional<ClassifiedNotification> onNotificationReceived(const Event& event);
    void compareWithPrevious(Entry& entry, const Entries& earlier) const;
    std::optional<ClassifiedNotification> onNotificationSent(const Event& event);
    void onGroupEvent(const Event& event);
    void onAlertEvent(const Event& event);
    void onTargetEvent(const Event& event);
    void onHostRecovered(const std::string& host);
    void onServerStopped(const std::string& server);
    Group groupOf(const std::string& sender, std::size_t group) const;
    /// Returns true if the alerts of a "resolved" notification are in fact still active, or have only expired.
    bool isStillActive(const Event& notification) const;
    static void applySenderReason(Entry& entry, bool isReminder);

    /// The notifications that each receiver got, by receiver name. Kept for comparison with later notifications.
    std::map<std::string, Entries> m_entries;
    std::map<std::string, Alert> m_alerts; ///< The tracked state of each alert, keyed by fingerprint.
    /// The Prometheus servers that cannot scrape a target, keyed by its instance label.
    std::map<std::string, std::set<std::string>> m_failingScrapers;
    /// The state of each alert group on each Alertmanager, keyed by the Alertmanager's name and a hash that identifies
    /// the group.
    std::map<std::pair<std::string, std::size_t>, Group> m_groups;
};

} // namespace halab::explain
