#pragma once

// Keeps the notifications that each receiver has got or missed, and classifies them from the recipient's point of view.
// The cards, the phone, a step's story and the “Why?” page all use it, so that they agree.

#include "host/trace.h"
#include "tracking/alert_history.h"
#include "tracking/notification_kind.h"

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace halab::tracking {

struct ClassifiedNotification {
    NotificationKind kind = NotificationKind::Firing;
    EventId event = 0; ///< The ID of the trace event in which the notification arrived at its receiver or failed.
    Time at = zeroTime;
    /// The node names of the notification's receiver and of the Alertmanager that sent it.
    std::string receiver = {}, sender = {};
    std::string group = {}, title = {}; ///< The key of the alert group, and the result of alertTitle().
    int receivedCount = 0; ///< The number of notifications that the receiver had got by then, including this one.
    bool saysResolved = false;
    Time originalAt = zeroTime; ///< Arrival time of the notification that this one repeats or contradicts, if any.
};

/// The notifications that a node has sent or received in the entire run. A restart does not reset the counts.
struct NotificationTotals {
    int sent = 0, received = 0, receivedFiring = 0;
};

class NotificationHistory {
public:
    /// Maximum number of notifications and failed attempts remembered for each receiver. The oldest are dropped.
    static constexpr std::size_t notificationsMax = 2000;
    /// The maximum numbers of receivers, alerts, targets and alert groups that are tracked.
    static constexpr std::size_t receiversMax = 64, alertsMax = 500, targetsMax = 500, groupsMax = 2000;

    /// A notification and the data needed to compare it with later ones.
    struct Entry {
        ClassifiedNotification notification;
        std::size_t groupHash = 0, alertsHash = 0, contentHash = 0; ///< 0 for a failed attempt.
        Time flushedAt = zeroTime; ///< When the sender flushed the group, or zeroTime if unknown.
        NotificationFacts facts = {};
        /// True once the classification takes into account why the Alertmanager sent this notification.
        bool hasReason = false;
        /// True for a firing notification whose alerts have since been resolved, even if no "resolved" was sent.
        bool hasEnded = false;
    };
    using Entries = std::deque<Entry>;

    /// Processes a trace event, which `alerts` must not have seen yet. Returns the notification that the event adds or
    /// reclassifies, or nullptr. Before Alertmanager 0.32, the payload lacks the sender's reason for notifying. That
    /// reason arrives in a later notification.sent event, which may change the classification.
    const ClassifiedNotification* add(const Event& event, const AlertHistory& alerts);

    /// Returns the notifications and failed attempts of the node `receiver`, oldest first.
    const Entries& entriesOf(const std::string& receiver) const;
    /// Returns the last notification that arrived at the node `receiver`, or nullptr.
    const ClassifiedNotification* last(const std::string& receiver) const;
    NotificationTotals totalsOf(const std::string& node) const;
    /// Counts each receiver's firing notifications for `group` in [since, until], and returns the highest count.
    int countFiring(const std::string& group, Time since, Time until) const;

private:
    /// The state of an alert across the Prometheus servers.
    struct Alert {
        std::string name, instance;
        bool isUnresolved = false; ///< True if the alert has fired and no Prometheus has resolved it since.
        /// True if a server has stopped while it held the alert, and nothing has shown a recovery since.
        bool hasLostServer = false;
    };
    /// The state of a group on one Alertmanager.
    struct Group {
        Time flushedAt = zeroTime;
        /// When this Alertmanager last received a notification log entry for the group from a peer.
        Time peerEntryReceivedAt = zeroTime;
    };

    /// Returns false if `receiver` is new and there is no room for it.
    bool canTrack(const std::string& receiver) const;
    Entry makeEntry(const Event& event, const std::string& sender, const std::string& receiver) const;
    const ClassifiedNotification* store(Entry entry);
    const ClassifiedNotification* onNotificationFailed(const Event& event);
    const ClassifiedNotification* onNotificationReceived(const Event& event, const AlertHistory& alerts);
    void compareWithPrevious(Entry& entry, const Entries& earlier) const;
    const ClassifiedNotification* onNotificationSent(const Event& event);
    void onGroupEvent(const Event& event);
    void onAlertEvent(const Event& event, const AlertHistory& alerts);
    void onTargetEvent(const Event& event);
    void onHostRecovered(const std::string& host);
    void onServerStopped(const std::string& server, const AlertHistory& alerts);
    Group groupOf(const std::string& sender, std::size_t group) const;
    /// Returns true if the alerts of a "resolved" notification are in fact still active, or have only expired.
    bool isStillActive(const Event& notification, const AlertHistory& alerts) const;
    static void applySenderReason(Entry& entry, bool isReminder);

    std::map<std::string, Entries> m_entries; ///< By receiver.
    std::map<std::string, NotificationTotals> m_totals; ///< By node.
    std::map<std::string, Alert> m_alerts; ///< The tracked state of each alert, keyed by fingerprint.
    /// The Prometheus servers that cannot scrape a target, keyed by its instance label.
    std::map<std::string, std::set<std::string>> m_failingScrapers;
    /// The state of each alert group on each Alertmanager, keyed by the Alertmanager's name and a hash that identifies
    /// the group.
    std::map<std::pair<std::string, std::size_t>, Group> m_groups;
};

} // namespace halab::tracking
