#pragma once

// One element of a run's story: an action or event, with its texts. step_story.h assembles blocks into a story; each
// marker on the timeline is a single block.

#include "explain/notification_classifier.h"
#include "host/trace.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct StoryBlock {
    enum class Kind {
        Stopped,
        Killed,
        Paused,
        Started, ///< A node was started or resumed.
        Failed, ///< A node failed to start, or its pod is failing or unschedulable.
        Changed, ///< Any other change of a node, e.g. a new configuration or a wiped disk.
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
        PeerWait, ///< An Alertmanager waits for the peers at earlier positions.
        Notification, ///< An Alertmanager sends a notification.
        Retry, ///< The time from a failed notification attempt to the last attempt.
        FailedRetry, ///< One failed attempt within a Retry.
        Received, ///< A receiver got a notification.
        LogEntry, ///< A notification log entry arrived from a peer, or was lost in transit.
        NotSent,
        Silence,
        RemoteWrite, ///< Remote write stalled, resumed or lost samples, or a replica was elected.
        Scrape,
    };

    Kind kind = Kind::Changed;
    EventId event = 0; ///< The event with which the block starts.
    Time from = zeroTime, to = zeroTime; ///< `to` is zeroTime while the block is open.
    std::string node; ///< The node in whose row the block is shown.
    std::string peer = {}; ///< the other end of a link
    std::string subjectKey = {}; ///< What the block concerns, e.g. an alert's fingerprint, or a group and its receiver.
    std::string text = {}; ///< "not sent: already notified"
    std::string brief = {}; ///< Short form of `text`, e.g. "already notified".
    std::string group = {}; ///< The alert group's display name if the story has several groups, e.g. "app-2".
    std::string sentence = {}; ///< The full description, e.g. "alertmanager-2 does not send: …".
    /// Classification of a Received block.
    explain::NotificationKind notificationKind = explain::NotificationKind::Firing;
    /// For a Received block: the arrival time of the earlier notification that this one repeats or contradicts.
    Time originalAt = zeroTime;
    bool showsDuration = false; ///< True if the block's duration is appended to its text.
    bool isFailed = false; ///< True for a failed notification or scrape, or for lost gossip.
    bool isResolved = false; ///< True for a resolved notification.
    bool isReminder = false; ///< True for a notification caused by repeat_interval, or a heartbeat.
    bool isCommand = false; ///< True for a deliberate action, as opposed to its effects.
    bool isShown = true;

    bool isOpen() const { return isZero(to); }
};

/// Returns the kind of block for `event`, without looking at other events. Returns std::nullopt if the event is not
/// part of the story or adds nothing new.
std::optional<StoryBlock::Kind> storyKindOf(const Event& event);

/// Returns the block's text with its duration, e.g. "app-1 is down: pending 4 s". An open block is measured up to
/// `now`.
std::string storyText(const StoryBlock& block, Time now);

/// Returns alternative labels for `block`, from the most detailed to the shortest, so that the caller can pick one that
/// fits.
std::vector<std::string> storyLabels(const StoryBlock& block, Time now);

/// Returns a standalone line for `block`, e.g. "You stopped app-1" or "prometheus-1: app-1 is down: pending 4 s".
std::string storyLine(const StoryBlock& block, Time now);

/// Returns true if `skipReason` is "already notified" or "nothing to send". These reasons recur at every flush.
bool isRoutineSkipReason(std::string_view skipReason);

/// Returns the full sentence for `event`. A command reads like "You stopped app-1". Any other event gets its text,
/// prefixed with its node's name.
std::string storySentence(const Event& event);

bool isDowntime(StoryBlock::Kind kind);
/// Returns true for the stages of an alert group, from the group wait to the receiver.
bool isGroupBlock(StoryBlock::Kind kind);
bool isAlertBlock(StoryBlock::Kind kind);
/// Returns true for blocks that wait for something: a pending alert, a group wait, a peer wait or a retry.
bool isWait(StoryBlock::Kind kind);
/// Returns true for blocks that have a start and an end.
bool hasDuration(StoryBlock::Kind kind);
/// Returns true for routine, timer-driven blocks: flushes, failed retries and scrapes.
bool isTick(StoryBlock::Kind kind);

} // namespace halab::lab
