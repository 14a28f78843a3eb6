#pragma once

// Explains repeated and missing notifications. For each group and receiver, a story holds a timeline across all
// Alertmanagers and the diagnosed causes. Groups that notify about the same alerts share one story.

#include "explain/causes.h"
#include "explain/logged_problems.h"
#include "explain/notification_classifier.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// One row of a story's timeline.
struct StoryTimelineEntry {
    Time at = zeroTime;
    std::string member = {}, description = {};
    bool isObserved = true; ///< False if the event was inferred.
    std::string evidence = {}; ///< The source location, or how the event was inferred.
    // The remaining fields are for diagrams.
    HistoryEventKind kind = HistoryEventKind::Started;
    std::string shortLabel = {}; ///< For a received alert: its sender if known, otherwise the alert names.
    bool isResolved = false; ///< For a received alert: whether it is resolved.
    /// HistoryEvent::duration. For a flush, the time since the alert update that changed it.
    std::optional<Duration> duration = {};
    int attempt = 1; ///< For a notification: the attempt number.
    bool isAwaitingResponse = false; ///< For a notification: the receiver has not responded yet.
    std::optional<Time> writtenAt = {}; ///< For a gossiped log entry: when `writer` wrote it.
    std::string writer = {};
    HistoryEventSource source = {};
};

/// A summary of one delivered notification in a story.
struct StoryNotification {
    Time at = zeroTime;
    std::string member = {}; ///< The sender. Empty if its log is not available.
    std::string group = {};
    /// Known only from an nflog snapshot, which holds the last notification of each group.
    bool isFromSnapshotOnly = false;
    bool isAllResolved = false; ///< False if unknown.
    std::optional<NotificationKind> kind = {}; ///< Set only for stories built from a trace.
};

/// The notifications that one receiver got for a group and its related groups, with explanations and a timeline.
struct NotificationStory {
    NotificationTarget target = {};
    std::vector<std::string> relatedGroups = {}; ///< Keys of other groups that notified about the same alerts.
    std::vector<StoryNotification> notifications = {}; ///< From all of the story's groups, in order of arrival.
    /// Explanations of repeated notifications, failed attempts or a missing notification.
    std::vector<NotificationExplanation> explanations = {};
    int possibleDeliveries = 0; ///< Number of failed attempts that may also have been delivered.
    /// The events around the unexpected notifications. If no notification was unexpected, the events around all
    /// notifications.
    std::vector<StoryTimelineEntry> timeline = {};
    std::map<std::string, int> positions = {}; ///< The members' cluster positions during the timeline, if known.
    std::size_t omittedCount = 0; ///< Number of timeline entries dropped because of the size limit.
    std::size_t similarGroupCount = 0; ///< Number of further groups with the same diagnosis, folded into this story.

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
    std::vector<NotificationStory> stories = {}; ///< Stories with anomalies first, then sorted by time.
    std::map<std::string, HistoryMember> members = {};
    std::vector<std::string> files = {};
    std::shared_ptr<const HistoryAnalysis> analysis = {}; ///< Owns the data that the explanations point to.
    std::vector<LoggedProblem> problems = {}; ///< Problems that belong to no group. Only for input from files.
    std::vector<std::string> prometheusServers = {}; ///< The Prometheus servers whose logs were read.

    /// Returns a copy of `story` reduced to the explanation with this index and the timeline that supports it.
    NotificationStory focusOnExplanation(const NotificationStory& story, std::size_t explanation) const;
};

/// Analyzes a history as returned by readFiles() or readTrace().
DiagnosisReport explain(ClusterHistory clusterHistory);

} // namespace halab::explain
