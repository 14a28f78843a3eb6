#pragma once

// Reconstructs the peer waits behind a duplicate notification. Each Alertmanager waits --cluster.peer-timeout for every
// member before it, and then checks whether the notification log already has an entry.

#include "explain/diagnoses/causes.h"

#include <chrono>
#include <optional>
#include <string>

namespace halab::explain {

/// The delay to allow for timers and a busy machine.
constexpr Duration timingTolerance = std::chrono::seconds{1};

/// Notifications further apart than this are not from the same round of flushes, so no peer wait explains them.
constexpr Duration flushRoundMax = std::chrono::minutes{5};

/// A notification and its duplicate, in the order in which the two Alertmanagers were meant to send. `first` is
/// normally from the Alertmanager with the lower cluster position. The order of arrival is used instead if a position
/// is unknown, or if the notifications are not from the same round of flushes (see flushRoundMax).
struct SenderOrder {
    const SentNotification& first;
    const SentNotification& second;
    std::optional<int> secondPosition; ///< The second sender's cluster position, if known.
    /// How long the receiver took to respond to the notification `first`, or std::nullopt if unknown.
    std::optional<Duration> firstResponseTime;
};
SenderOrder orderSenders(const RepeatedNotification& repeat);

/// Returns the previous flush of the same alert group on the same Alertmanager as `flush`. Used to estimate
/// group_interval. Returns nullptr if there is no earlier flush, or if the group's timer was reset in between.
const HistoryEvent* findPreviousFlush(const RepeatedNotification& repeat, const HistoryEvent& flush);

bool hasSameSender(const RepeatedNotification& repeat);

/// Returns the longest gossip delay that still counts as normal. The tolerance is larger if `notification` comes from
/// log files, whose times are less exact than those of a lab's event trace.
Duration gossipDelayTolerance(const SentNotification& notification);

/// Returns true if the sender of `repeat.current` already had the entry for `repeat.previous` when it checked its
/// notification log.
bool senderHadPreviousEntry(const RepeatedNotification& repeat);

/// Returns the time at which the Alertmanager `member` got the notification log entry for `notification`. Returns
/// std::nullopt if no event shows that the entry arrived.
std::optional<Time> entryArrivalTime(
    const GroupHistory& history, const SentNotification& notification, const std::string& member);

/// An estimate of how long an Alertmanager waited for its peers before checking its notification log.
struct PeerWaitEstimate {
    enum class Precision { Exact, Approximate, UpperBound };

    Duration duration{};
    Time logCheckedAt = zeroTime;
    Precision precision = Precision::Exact; ///< Of `duration`.
    /// Describes how `duration` was determined.
    std::string evidence;

    /// Returns the text to print before `duration`: "about ", "less than " or nothing.
    std::string qualifierText() const;
};
/// Estimates how long an Alertmanager waited for its peers before sending the notification `order.second`. `arrived` is
/// when that Alertmanager received the notification log entry for `order.first`, or a lower bound for that time.
PeerWaitEstimate estimatePeerWait(const SenderOrder& order, Time arrived);

/// Builds a timeline event that explains a duplicate notification. In this event, the second Alertmanager checks its
/// notification log and finds no entry for the first notification.
InferredEvent makeMissedEntryEvent(const SenderOrder& order, const PeerWaitEstimate& wait);

/// Returns true if the Alertmanager that should have notified first was suspended at that time. With logs as input,
/// this is inferred from missed gossip probes and a late notification.
bool wasFirstSenderPaused(const RepeatedNotification& repeat, const SenderOrder& order);

} // namespace halab::explain
