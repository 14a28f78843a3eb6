#pragma once

// Reconstructs the notifications that each receiver integration got for each group, across all Alertmanagers.

#include "explain/history/cluster_history.h"
#include "tracking/group_key.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// A notification that reached its receiver. Optional details are unset if the logs or trace do not provide them.
struct SentNotification {
    /// The name of the Alertmanager that sent the notification. Empty if that Alertmanager's log is not available.
    std::string member = {};
    /// When the receiver accepted the notification. If the acceptance is unconfirmed, when the notification arrived.
    Time at = zeroTime;
    std::optional<Time> arrivedAt = {}; ///< When the notification reached the receiver, or std::nullopt if unknown.
    std::optional<Time> flushedAt = {}; ///< When the sender flushed the group and began its peer wait.
    std::optional<Time> logCheckedAt = {}; ///< When the sender checked its notification log. Known only from traces.
    std::optional<Duration> peerWait = {}; ///< How long the sender waited for earlier peers.
    std::optional<Duration> responseTime = {}; ///< How long the receiver took to respond.
    int attempts = 1; ///< The number of send attempts, including the successful one.
    /// True if the receiver has not responded yet. `responseTime` then holds how long the sender has waited so far.
    bool isAwaitingResponse = false;
    std::vector<AlertRef> alerts = {}; ///< The alerts in the notification, sorted by name.
    std::optional<bool> isAllResolved = {};
    /// Set if the notification arrived but the sender got no confirmation. Holds the sender's error, or an empty string
    /// if the sender was killed.
    std::optional<std::string> senderError = {};
    std::string receiverNode = {}; ///< The name of the node that the notification was sent to. Empty if unknown.
    std::string reason = {}; ///< The sender's reason for notifying. Empty if unknown.
    std::optional<NflogEntry> entry = {}; ///< The notification log entry that the sender wrote for this notification.
    HistoryEventSource source = {};
    /// The group flush that led to this notification, or nullptr if the flush was not logged.
    const HistoryEvent* flush = nullptr;
    /// The event that reports the sending of this notification, or nullptr if the sending was not logged.
    const HistoryEvent* sent = nullptr;

    /// Returns the best known time of arrival.
    Time deliveryTime() const { return arrivedAt.value_or(at); }
};

/// Returns true if the notification is known only from an nflog snapshot. A snapshot holds only the last notification
/// of each group.
inline bool isFromSnapshotOnly(const SentNotification& notification)
{
    return !notification.source.file.empty() && notification.source.line == 0;
}

/// Returns true if fingerprints prove that both notifications contain the same alert in the same state.
bool shareAnAlert(const SentNotification& first, const SentNotification& second);

/// The notifications and events of one group at one receiver integration.
struct GroupHistory {
    /// The alert group, receiver and integration that this history covers. The receiver may be empty if the group never
    /// sent a notification.
    NotificationTarget target = {};
    /// The notifications sent for this alert group, in order of arrival.
    std::vector<SentNotification> notifications = {};
    /// The group's repeat_interval, inferred from the expiry of a notification log entry. std::nullopt if there is no
    /// such entry.
    std::optional<Duration> repeatInterval = {};
    /// All events of this group, including sends and log entries, sorted by time.
    std::vector<const HistoryEvent*> events = {};
    /// Failed notification attempts that may belong to this alert group. The log does not identify their group with
    /// certainty.
    std::vector<const HistoryEvent*> ambiguousFailures = {};
};

/// Returns one history for each combination of alert group and receiver integration. `clusterHistory` must have been
/// processed by correlateEvents() and must outlive the result.
std::vector<GroupHistory> buildGroupHistories(const ClusterHistory& clusterHistory);

/// Points to a sent notification and to the history of its alert group.
struct NotificationRef {
    const GroupHistory* history = nullptr;
    const SentNotification* notification = nullptr;
};
/// Returns the notifications of all `histories` in order of arrival.
std::vector<NotificationRef> mergeNotifications(const std::vector<const GroupHistory*>& histories);

/// Returns the names of the labels that only one group has, or whose values differ.
std::vector<std::string> differingLabels(const tracking::ParsedGroupKey& first, const tracking::ParsedGroupKey& second);
/// Returns true if the label name suggests that it distinguishes Prometheus replicas. The name must contain "replica"
/// or "prometheus", or be "monitor". Alerts should not have such a label.
bool isReplicaLabel(const std::string& label);

} // namespace halab::explain
