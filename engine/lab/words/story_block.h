#pragma once

// What the story of a run is made of: one thing that was done or that happened, with its words. step_story.h puts them
// together; marks on the time line are single ones.

#include "explain/notification_judge.h"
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
        Back, ///< started or resumed
        Failed, ///< did not start
        Changed, ///< another configuration, an empty disk …
        Skewed,
        Link,
        LostPeer,
        Target, ///< of a Prometheus: down
        TargetBack,
        Pending,
        Firing,
        Resolved,
        Dropped, ///< pending, and over before it fired
        Undelivered, ///< alerts that no Alertmanager takes
        Resent, ///< by a Prometheus, to an Alertmanager that does not have the alert
        Arrival, ///< of a new alert, in a group that exists already
        GroupWait,
        Flush,
        TurnWait, ///< for the Alertmanagers at earlier positions
        Notification, ///< leaves an Alertmanager
        Retry, ///< from a failed attempt to the last one
        FailedRetry, ///< one of these attempts
        Received, ///< came to a receiver
        LogEntry, ///< of the notification log: comes from a peer, or is lost on its way
        NotSent,
        Silence,
        Samples, ///< on their way to a store
        Scrape,
    };

    Kind kind = Kind::Changed;
    EventId event = 0; ///< with which it begins
    Time from = zeroTime, to = zeroTime; ///< `to` is zeroTime while it goes on
    std::string node; ///< whose row it is in
    std::string peer = {}; ///< the other end of a link
    std::string about = {}; ///< an alert's fingerprint, a group with its receiver
    std::string text = {}; ///< "not sent: already notified"
    std::string brief = {}; ///< the same where there is little room: "already notified"
    std::string group = {}; ///< in words, where a story has several: "app-2"
    std::string sentence = {}; ///< all that there is to say: "alertmanager-2 does not send: …"
    explain::NotificationKind judged = explain::NotificationKind::Firing; ///< of what was received
    Time original = zeroTime; ///< likewise: when the one came that it repeats or contradicts
    bool isCounted = false; ///< how long it takes is part of its text
    bool isFailed = false; ///< a notification that nobody took, a scrape without an answer
    bool isResolved = false; ///< a notification that says so
    bool isReminder = false; ///< it comes of repeat_interval, or is a heartbeat
    bool isCommand = false; ///< somebody did it on purpose
    bool isShown = true;

    bool isOpen() const { return isZero(to); }
};

/// What an event is in the story by itself; nothing for the many that are no part of it, or repeat what is known.
std::optional<StoryBlock::Kind> storyKindOf(const Event& event);

/// "app-1 is down: pending 4 s". What goes on is told as it is at `now`.
std::string storyWords(const StoryBlock& block, Time now);

/// The same with its group, and then in fewer and fewer words: for who has little room.
std::vector<std::string> storyLabels(const StoryBlock& block, Time now);

/// The same where it stands alone: "You stopped app-1", "prometheus-1: app-1 is down: pending 4 s".
std::string storyLine(const StoryBlock& block, Time now);

/// Why nothing was sent, where the last flush has led to the same or will again.
bool isUsual(std::string_view why);

/// All that there is to say of an event: "You stopped app-1", or what its node tells.
std::string storySentence(const Event& event);

bool isAbsence(StoryBlock::Kind kind);
/// Of a group of alerts, on its way to a receiver.
bool isOfGroup(StoryBlock::Kind kind);
bool isOfAlert(StoryBlock::Kind kind);
/// Something is about to happen at its end.
bool isWait(StoryBlock::Kind kind);
/// It has a beginning and an end.
bool isLasting(StoryBlock::Kind kind);
/// It comes again and again by a timer, and is no news.
bool isTick(StoryBlock::Kind kind);

} // namespace halab::lab
