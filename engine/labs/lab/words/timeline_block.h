#pragma once

// One element of a run's timeline: an action or event, with its texts. step_timeline.h assembles blocks into a
// timeline; each marker on the timeline is a single block.

#include "host/trace.h"
#include "tracking/notification_history.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct TimelineBlock {
    enum class Kind {
        Stopped,
        Killed,
        Paused,
        Started, ///< A node was started or resumed.
        Failed, ///< A node failed to start, or its pod is failing or unschedulable.
        Changed, ///< A change to a node that has no Kind of its own, such as a new configuration or a wiped disk.
        ClockSkewed,
        /// A link was cut, degraded or restored.
        Link,
        LostPeer,
        TargetDown, ///< A Prometheus found a scrape target down.
        TargetUp,
        Pending,
        Firing,
        Resolved,
        Dropped, ///< A pending alert ended without firing.
        Undelivered, ///< No Alertmanager accepted the alerts.
        Resent, ///< A Prometheus resent an alert to an Alertmanager that did not have it.
        AlertArrival, ///< A new alert arrived in an existing group.
        GroupWait,
        Flush,
        /// An Alertmanager delays its notification, so that the peers ahead of it in the cluster order can send first.
        PeerWait,
        Notification, ///< An Alertmanager sends a notification.
        Retry, ///< The time from a failed notification attempt to the last attempt.
        FailedRetry, ///< One failed attempt to send a notification, within a series of retries.
        Received, ///< A receiver got a notification.
        HeartbeatGap, ///< The time between two heartbeats during which a node went down.
        LogEntry, ///< A notification log entry arrived from a peer, or was lost in transit.
        NotSent,
        Silence,
        RemoteWrite, ///< Remote write stalled, resumed or lost samples, or a replica was elected.
        Scrape,
        Post, ///< A Prometheus sends alerts, for the first time or again.
        FailedJoin, ///< An Alertmanager asks at an address for its peers, and gets no answer.
    };

    Kind kind = Kind::Changed;
    EventId event = 0; ///< The ID of the trace event that starts this timeline entry.
    /// The start and end of this timeline entry. `to` is zeroTime until the entry has ended.
    Time from = zeroTime, to = zeroTime;
    std::string node; ///< The node in whose row this timeline entry is shown.
    std::string peer = {}; ///< If this timeline entry is about a network link: the node at the link's other end.
    /// Identifies what this timeline entry concerns, such as an alert's fingerprint, or a group and its receiver.
    std::string subjectKey = {};
    std::string text = {}; ///< The label shown on the timeline, e.g. "not sent: already notified".
    std::string brief = {}; ///< Short form of `text`, e.g. "already notified".
    /// The alert group's display name, such as "app-2". Set only if the timeline shows several groups.
    std::string group = {};
    std::string sentence = {}; ///< The full description, e.g. "alertmanager-2 does not send: …".
    /// How a received notification is classified, e.g. as firing or as a duplicate. Used only for Kind::Received.
    tracking::NotificationKind notificationKind = tracking::NotificationKind::Firing;
    /// When the original notification arrived, if this block is a received notification (Kind::Received) that repeats
    /// or contradicts an earlier notification.
    Time originalAt = zeroTime;
    bool showsDuration = false; ///< True if the block's duration is appended to its text.
    bool isStartDelay = false; ///< True for a GroupWait that --dispatch.start-delay has prolonged.
    bool isFailed = false; ///< True if this timeline entry shows a failed notification, a failed scrape or lost gossip.
    bool isResolved = false; ///< True for a resolved notification.
    bool isReminder = false; ///< True for a notification caused by repeat_interval, or a heartbeat.
    /// True if this timeline entry is a command by the student or the lab, such as stopping a node. False for the
    /// effects of a command.
    bool isCommand = false;
    bool isShown = true;
    std::string labels = {}; ///< The labels of its alert or group, or the matchers of its silence.

    bool isOpen() const { return isZero(to); }
};

/// Returns the kind of timeline item that represents `event`, without looking at other events. Returns std::nullopt if
/// the step's timeline omits such events, or if the event adds nothing new.
std::optional<TimelineBlock::Kind> timelineKindOf(const Event& event);

/// Returns the label of a timeline element with its duration, e.g. "app-1 is down: pending 4 s". If `block` is still in
/// progress, its duration is measured up to `now`.
std::string timelineText(const TimelineBlock& block, Time now);

/// Returns alternative labels for the timeline entry `block`, from the most detailed to the shortest. The caller picks
/// a label that fits the available space.
std::vector<std::string> timelineLabels(const TimelineBlock& block, Time now);

/// Describes the timeline entry `block` in one self-contained line, e.g. "You stopped app-1" or "prometheus-1: app-1 is
/// down: pending 4 s".
std::string timelineLine(const TimelineBlock& block, Time now);

/// Returns true if `skipReason` is "already notified" or "nothing to send". These reasons recur at every flush.
bool isRoutineSkipReason(std::string_view skipReason);

/// Returns the reason of `decision` in a few words, such as "silenced". `flush` is the flush that it ends, if known.
std::string decisionReasonLabel(const Event& decision, const std::optional<Event>& flush);
/// Returns the outcome of `decision` with that reason, such as "not sent: silenced".
std::string decisionLabel(const Event& decision, const std::optional<Event>& flush);

/// Returns the full sentence for `event`. A command reads like "You stopped app-1". Any other event gets its text,
/// prefixed with its node's name.
std::string timelineSentence(const Event& event);

bool isDowntime(TimelineBlock::Kind kind);
/// Returns true if `kind` is a stage in notifying about an alert group: group wait, flush, peer wait, sending, retry,
/// receipt, or the decision not to send.
bool isGroupBlock(TimelineBlock::Kind kind);
bool isAlertBlock(TimelineBlock::Kind kind);
/// Returns true for the kinds of timeline entries that show a waiting period: a pending alert, a group wait, a peer
/// wait or a retry.
bool isWait(TimelineBlock::Kind kind);
/// Returns true if timeline entries of this kind cover a period of time, as a wait or an outage does.
bool hasDuration(TimelineBlock::Kind kind);
/// Returns true for the kinds of timeline entries that are routine and timer-driven: flushes, failed retries,
/// scrapes, posts and failed joins.
bool isTick(TimelineBlock::Kind kind);

} // namespace halab::lab
