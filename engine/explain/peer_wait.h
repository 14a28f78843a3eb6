#pragma once

// Reconstructs the peer waits behind a duplicate notification. Each Alertmanager waits --cluster.peer-timeout for every
// member before it, and then checks whether the notification log already has an entry.

#include "explain/causes.h"

#include <chrono>
#include <optional>
#include <string>

namespace halab::explain {

/// The delay to allow for timers and a busy machine.
constexpr Duration timingTolerance = std::chrono::seconds{1};

/// Notifications further apart than this are not from the same round of flushes, so no peer wait explains them.
constexpr Duration flushRoundMax = std::chrono::minutes{5};

/// The two notifications of a duplicate, in the order in which their senders were meant to notify. `first` is normally
/// from the sender with the lower cluster position. The order of arrival is used if a position is unknown, or if the
/// notifications are not from the same round of flushes.
struct SenderOrder {
    const SentNotification& first;
    const SentNotification& second;
    std::optional<int> secondPosition; ///< The second sender's cluster position, if known.
    std::optional<Duration> firstResponseTime; ///< How long the receiver took to respond to `first`, if known.
};
SenderOrder orderSenders(const RepeatedNotification& repeat);

bool hasSameSender(const RepeatedNotification& repeat);

/// Returns the gossip delay that still counts as normal. It is longer for logs, whose times are less exact than a
/// trace's.
Duration gossipDelayTolerance(const SentNotification& notification);

/// Returns true if the sender of `repeat.current` already had the entry for `repeat.previous` when it checked its
/// notification log.
bool senderHadPreviousEntry(const RepeatedNotification& repeat);

/// Returns when the notification's entry reached the notification log of `member`, or std::nullopt if no event shows
/// it.
std::optional<Time> entryArrivalTime(
    const GroupHistory& history, const SentNotification& notification, const std::string& member);

/// How long a member waited before checking its notification log.
struct PeerWaitEstimate {
    Duration duration{};
    Time logCheckedAt = zeroTime;
    /// The text to print before `duration`: "about " or "less than ". Empty if the duration is exact.
    std::string qualifier;
    /// Describes how `duration` was determined.
    std::string evidence;
};
/// Estimates how long the sender of `order.second` waited for its peers. `arrived` is when it received the notification
/// log entry for `order.first`, or a lower bound for that time.
PeerWaitEstimate estimatePeerWait(const SenderOrder& order, Time arrived);

/// Returns the timeline event in which the second sender checks its log and finds no entry.
InferredEvent makeMissedEntryEvent(const SenderOrder& order, const PeerWaitEstimate& wait);

/// Returns true if the Alertmanager that should have notified first was suspended at that time. With logs as input,
/// this is inferred from missed gossip probes and a late notification.
bool wasFirstSenderPaused(const RepeatedNotification& repeat, const SenderOrder& order);

} // namespace halab::explain
