#pragma once

// The status of one alert on one Prometheus or Alertmanager. The node supplies it, and snapshots carry it to the views.

#include "base/time.h"
#include "model/labels.h"

#include <cstddef>
#include <vector>

namespace halab::model {

/// What a node is doing about an alert. If the alert has several routes or integrations, the last value counts.
enum class AlertPhase {
    Pending,
    Firing, ///< Also for an Alertmanager that reports only through its API.
    NotSent,
    Deduplicated,
    SentBeforePeer, ///< This node has notified, but its log now has a peer's entry.
    Sent,
    Received, ///< The group has not been flushed since the alert changed.
    StartDelay,
    GroupWait,
    Inhibited,
    Silenced,
    PeerWait,
    Sending,
    Failing
};

/// A running timer. Both times are zeroTime if there is none.
struct AlertTimer {
    Time start = zeroTime, end = zeroTime;

    bool operator==(const AlertTimer&) const = default;
};

/// All times are lab times, without the node's clock skew.
struct HeldAlert {
    Labels labels = {};
    AlertPhase phase = AlertPhase::Firing;
    bool isResolved = false;
    bool hasExpired = false; ///< True if it is resolved because nobody has sent it again.
    bool isSilenced = false, isInhibited = false; ///< As in the API. A flush under way may still send the alert.
    bool hasLogEntry = false; ///< True if the notification log covers the alert in its present state.
    bool isStale = false; ///< True if the alert is resolved, but `phase` is about a copy that still says "firing".
    Time since = zeroTime; ///< When it last became pending, fired or resolved on this node.
    Time changedAt = since; ///< When the node last did something about it.
    AlertTimer wait = {}; ///< The countdown of StartDelay, GroupWait and PeerWait.
    AlertTimer reminder = {}; ///< From the last notification until repeat_interval has passed.
    AlertTimer expiry = {}; ///< From the last time that it was received until its endsAt.

    bool operator==(const HeldAlert&) const = default;
};

using HeldAlerts = std::vector<HeldAlert>;

/// The most alerts that a node reports. Resolved alerts are left out first.
inline constexpr std::size_t heldAlertsMax = 32;

} // namespace halab::model
