#pragma once

// Diagnoses why a notification was repeated, by testing the known causes in order. To add a cause, extend a table in
// causes.cpp.

#include "explain/history/cluster_history.h"
#include "explain/history/cluster_timeline.h"
#include "explain/history/group_history.h"
#include "explain/history/received_alerts.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// The input of a diagnosis: a notification, the previous one at the same receiver, and their context.
struct RepeatedNotification {
    const ClusterHistory& clusterHistory;
    const ClusterTimeline& cluster;
    const ReceivedAlertIndex& receivedAlerts;
    const GroupHistory& history; ///< The history of the alert group to which the notification `current` belongs.
    /// The alert group history that contains the earlier notification, `previous`. May be the same object as `history`.
    const GroupHistory& previousHistory;
    const SentNotification& previous;
    const SentNotification& current;
    /// The 1-based position of `current` among the related notifications that the receiver got. For example, 2 gives
    /// "the second notification".
    std::size_t number = 2;
};

/// A timeline event that is deduced from other log lines, such as the moment when a member checked its notification
/// log.
struct InferredEvent {
    Time at = zeroTime;
    std::string member = {}, description = {}, evidence = {};
    /// True if a lab's event trace recorded this event directly, so that it did not have to be deduced.
    bool isObserved = false;
};

/// The settings needed to reproduce a duplicate notification in a lab.
struct ReproductionSettings {
    std::size_t memberCount = 2;
    Duration peerTimeout{}; ///< The --cluster.peer-timeout that caused the duplicate.
    /// A value of --cluster.peer-timeout that is long enough to avoid the duplicate notification.
    Duration sufficientPeerTimeout{};
    Duration responseTime{}; ///< How long the receiver takes to respond.
    std::string alertName = {}; ///< Name of the alert in the duplicate notification. Empty if unknown.
};

/// The result of testing whether one possible cause explains a notification problem, such as a duplicate.
struct Diagnosis {
    Certainty applies = Certainty::Unknown;
    /// A remark on a cause that was not confirmed. If `applies` is No, it says what rules the cause out. If `applies`
    /// is Unknown, it says what information is missing.
    std::string note = {};
    // The remaining fields describe a cause that applies.
    std::string summary = {}, details = {}; ///< One sentence that names the cause, and a further explanation.
    /// One short sentence that says why the sender had no notification log entry. It is shown in the lab's guide, and
    /// may be empty.
    std::string brief = {};
    std::string advice = {}; ///< How to prevent the problem.
    /// True if the diagnosed behavior is normal, such as a notification sent for changed alerts or after
    /// repeat_interval.
    bool isExpected = false;
    std::vector<InferredEvent> inferredEvents = {};
    std::optional<ReproductionSettings> reproduction = {};
    std::vector<const HistoryEvent*> events = {}; ///< Supporting evidence, in addition to the notifications' flushes.
};

/// The diagnosed cause of a repeated, failed or missing notification.
struct NotificationExplanation {
    std::string cause = {}; ///< A name or alias from the cause catalogue, e.g. "short-turn" or "unknown".
    /// The index of the explained notification in NotificationStory::notifications, or 0 if that list is empty.
    std::size_t notificationIndex = 0;
    /// The notifications involved. The explained notification comes last. If it is compared with an earlier
    /// notification, that one comes first.
    std::vector<NotificationRef> notifications = {};
    Diagnosis diagnosis = {};
    /// Notes on the causes that were excluded, and on those that could not be checked.
    std::vector<std::string> ruledOut = {}, unknowns = {};
};

NotificationExplanation explainRepeat(const RepeatedNotification& repeat);

/// Lists the members that did not log at debug level, e.g. "am-1, am-2".
std::string formatMembersWithoutDebugLog(const ClusterHistory& clusterHistory);

} // namespace halab::explain
