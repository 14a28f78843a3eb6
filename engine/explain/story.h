#pragma once

// Explains repeated and missing notifications. For each group and receiver, a story holds a timeline across all
// Alertmanagers and the diagnosed causes. Groups that notify about the same alerts share one story.

#include "explain/causes.h"
#include "explain/notification_judge.h"
#include "explain/troubles.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// One row of a story's timeline.
struct Moment {
    Time at = zeroTime;
    std::string member = {}, what = {};
    bool isObserved = true; ///< False if the event was inferred.
    std::string how = {}; ///< The source location, or how the event was inferred.
    // The remaining fields are for diagrams.
    What kind = What::Started;
    std::string brief = {}; ///< For a received alert: its sender if known, otherwise the alert names.
    bool isResolved = false; ///< For a received alert: whether it is resolved.
    /// HistoryEvent::duration. For a flush, the time since the alert update that changed it.
    std::optional<Duration> took = {};
    int attempt = 1; ///< For a notification: the attempt number.
    bool isOpen = false; ///< For a notification: the receiver has not responded yet.
    std::optional<Time> written = {}; ///< For a gossiped log entry: when `writer` wrote it.
    std::string writer = {};
    Source source = {};
};

/// A summary of one delivered notification in a story.
struct Delivered {
    Time at = zeroTime;
    std::string member = {}; ///< The sender. Empty if its log is not available.
    std::string group = {};
    bool isOnlyKept = false; ///< Known only from an nflog snapshot, which holds the last notification of each group.
    bool isOver = false; ///< False if unknown.
    std::optional<NotificationKind> kind = {}; ///< Set only for stories built from a trace.
};

/// The notifications that one receiver got for a group and its related groups, with explanations and a timeline.
struct Story {
    Target target = {};
    std::vector<std::string> others = {}; ///< Keys of other groups that notified about the same alerts.
    std::vector<Delivered> messages = {}; ///< From all of the story's groups, in order of arrival.
    /// For repeated notifications, failed attempts or a missing notification.
    std::vector<Explanation> explanations = {};
    int uncertain = 0; ///< Number of failed attempts that may also have been delivered.
    std::vector<Moment> moments = {}; ///< Covers the unexpected notifications, or all if none was unexpected.
    std::map<std::string, int> positions = {}; ///< The members' cluster positions at that time, if known.
    std::size_t leftOut = 0; ///< Number of timeline entries dropped because of the size limit.
    std::size_t alike = 0; ///< Number of further groups with the same diagnosis, folded into this story.

    /// Returns true if something is unexpected, such as a duplicate or missing notification.
    bool isQuestion() const;
    /// Returns the index of the best explanation for the notification nearest to `received`, or std::nullopt. Prefers
    /// the last anomaly since the group was last resolved, then the last reminder, then the notification's own
    /// explanation.
    std::optional<std::size_t> answerAbout(Time received) const;
};

struct Findings;

/// The result of analyzing a ClusterHistory.
struct Account {
    std::vector<Story> stories = {}; ///< Stories with anomalies first, then sorted by time.
    std::map<std::string, Member> members = {};
    std::vector<std::string> files = {};
    std::shared_ptr<const Findings> findings = {}; ///< Owns the data that the explanations point to.
    std::vector<Trouble> troubles = {}; ///< Problems that belong to no group. Only for input from files.
    std::vector<std::string> senders = {}; ///< The Prometheus servers whose logs were read.

    /// Returns a copy of `story` reduced to the explanation with this index and the timeline that supports it.
    Story closeUp(const Story& story, std::size_t explanation) const;
};

/// Analyzes a history as returned by readFiles() or readTrace().
Account explain(Record record);

} // namespace halab::explain
