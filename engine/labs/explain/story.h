#pragma once

// Explains repeated and missing notifications. For each group and receiver, a story holds a timeline across all
// Alertmanagers and the diagnosed causes. Groups that notify about the same alerts share one story.

#include "explain/diagnoses/causes.h"
#include "explain/diagnoses/logged_problems.h"
#include "tracking/notification_history.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// One event in the timeline that explains an alert group's notifications (NotificationStory).
struct StoryTimelineEntry {
    Time at = zeroTime;
    std::string member = {}, description = {};
    bool isObserved = true; ///< False if the event was inferred.
    /// The evidence for this event, as text: where the event was recorded, or how it was inferred.
    std::string evidence = {};
    // The remaining fields are for diagrams.
    HistoryEventKind kind = HistoryEventKind::Started;
    /// The diagram label of an AlertReceived entry: the sender if known, otherwise the alert names.
    std::string shortLabel = {};
    bool isResolved = false; ///< For a received alert: whether it is resolved.
    /// The duration recorded with the event (HistoryEvent::duration). For a flush, it is the time from the alert update
    /// that changed the group's alerts until the flush.
    std::optional<Duration> duration = {};
    int attempt = 1; ///< For a notification: the attempt number.
    bool isAwaitingResponse = false; ///< For a notification: the receiver has not responded yet.
    std::optional<Time> writtenAt = {}; ///< For a gossiped log entry: when `writer` wrote it.
    std::string writer = {};
    HistoryEventSource source = {};
};

/// A summary of one notification that a receiver got, as listed in a diagnosis report.
struct StoryNotification {
    Time at = zeroTime;
    /// The Alertmanager that sent the notification. Empty if that Alertmanager's log is not available.
    std::string member = {};
    std::string group = {};
    /// True if the only evidence of this notification is an nflog snapshot, which holds the last notification of each
    /// group.
    bool isFromSnapshotOnly = false;
    bool isAllResolved = false; ///< True if all alerts in the notification are known to be resolved.
    /// The notification's classification, such as firing or duplicate. Set only if the input was a lab's event trace
    /// rather than logs.
    std::optional<tracking::NotificationKind> kind = {};
};

/// The notifications that one receiver got for a group and its related groups, with explanations and a timeline.
struct NotificationStory {
    NotificationTarget target = {};
    std::vector<std::string> relatedGroups = {}; ///< Keys of other groups that notified about the same alerts.
    /// The notifications that the receiver got for the alert group and its related groups, in order of arrival.
    std::vector<StoryNotification> notifications = {};
    /// Explanations of repeated notifications, failed attempts or a missing notification.
    std::vector<NotificationExplanation> explanations = {};
    int possibleDeliveries = 0; ///< Number of failed attempts that may also have been delivered.
    /// The events around the unexpected notifications. If no notification was unexpected, the events around all
    /// notifications.
    std::vector<StoryTimelineEntry> timeline = {};
    /// Each Alertmanager's position among its cluster's peers during the events in `timeline`, keyed by name. Unknown
    /// positions are omitted.
    std::map<std::string, int> positions = {};
    std::size_t omittedCount = 0; ///< Number of timeline entries dropped because of the size limit.
    /// Number of other alert groups that have the same diagnosis and are therefore not reported separately.
    std::size_t similarGroupCount = 0;

    /// Returns true if something is unexpected, such as a duplicate or missing notification.
    bool hasAnomaly() const;
    /// Chooses the explanation to show for the notification nearest in time to `received`. Returns an index into
    /// `explanations`, or std::nullopt. The order of preference is: the last anomaly since the group was last resolved,
    /// the last reminder, the notification's own explanation.
    std::optional<std::size_t> findExplanationAt(Time received) const;
};

struct HistoryAnalysis;

/// The result of analyzing a ClusterHistory.
struct DiagnosisReport {
    /// The explained notification histories, one per receiver and set of related alert groups. Entries with anomalies
    /// come first; otherwise the order is chronological.
    std::vector<NotificationStory> stories = {};
    std::map<std::string, HistoryMember> members = {};
    std::vector<std::string> files = {};
    std::shared_ptr<const HistoryAnalysis> analysis = {}; ///< Owns the data that the explanations point to.
    /// Logged problems that concern no particular alert group. Filled only if the report was built from log files.
    std::vector<LoggedProblem> problems = {};
    std::vector<std::string> prometheusServers = {}; ///< The Prometheus servers whose logs were read.
    std::vector<Error> unreadFiles = {}; ///< If there are any, the report may lack a part of the evidence.
    std::vector<QuotedWarning> warnings = {};

    /// Returns a copy of `story` that keeps only story.explanations[explanation]. Its timeline is reduced to the events
    /// that support that explanation.
    NotificationStory focusOnExplanation(const NotificationStory& story, std::size_t explanation) const;
};

/// Analyzes a history as returned by readFiles() or readTrace().
DiagnosisReport explain(ClusterHistory clusterHistory);

} // namespace halab::explain
