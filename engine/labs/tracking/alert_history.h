#pragma once

// Follows the alerts of each Prometheus and Alertmanager through the trace. Snapshots read the status of alerts from
// the nodes themselves, so the cards use alertsAt() only for recordings of release 1.3 and earlier.

#include "host/trace.h"
#include "model/held_alert.h"
#include "model/labels.h"
#include "tracking/gossip_history.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace halab::tracking {

class AlertHistory {
public:
    /// At this limit, a node's ended alerts are forgotten. If it has none, its further alerts are ignored.
    static constexpr std::size_t trackedAlertsPerNodeMax = 5000;

    /// Returns true if `event` brings an Alertmanager a firing alert that it has not got since its start, or that was
    /// last sent to it as resolved.
    bool add(const Event& event);

    /// Returns false if the trace cannot tell the alerts' phases: it is from release 1.1 or from the real programs, or
    /// has more alerts than its events list. From then on, only the latest state of each alert is kept.
    bool isComplete() const { return m_isComplete; }
    model::HeldAlerts alertsAt(const std::string& node, Time moment, const GossipHistory& gossip) const;
    /// Returns true if the alert is pending or firing on this Prometheus.
    bool isActiveOn(const std::string& prometheus, const std::string& fingerprint) const;
    /// Returns the Prometheus servers on which the alert is pending or firing.
    std::vector<std::string> findServersWith(const std::string& fingerprint) const;
    /// Returns true if `node` is a Prometheus that has had alerts, but has none left to send at the time `now`.
    bool hasStoppedSending(const std::string& node, Time now) const;

private:
    using Phase = model::AlertPhase;

    /// The state of one alert on one node, from the time `at`.
    struct State {
        Time at = zeroTime;
        std::optional<Phase> phase = {}; ///< std::nullopt if the node does not hold the alert.
        bool isResolved = false;
        Time since = at; ///< When the alert last started, fired or resolved.
        Time expiresAt = Time::max(); ///< When an Alertmanager resolves the alert unless it is sent again.
        model::AlertTimer wait = {};
        bool hasLogEntry = false;

        /// Returns the state at the later time `moment`, which differs if the alert has expired by then.
        State asOf(Time moment) const;
        /// Returns the state after `change`, which differs if a silence has begun or ended since the last flush.
        State after(const std::optional<MuteChange>& change) const;
        bool operator==(const State&) const = default;
    };
    struct Alert {
        model::Labels labels;
        std::vector<State> states; ///< Never empty.
        bool wasReceivedFiring = false; ///< The status with which an Alertmanager has last received the alert.
    };
    struct NodeAlerts {
        std::map<std::string, Alert> byFingerprint;
        bool isPrometheus = false;
        Time prunedAt = zeroTime;
        std::pair<EventId, std::string> lastReceived; ///< The latest alert.received event, and its fingerprint.
    };
    /// The alerts that a flush or a notification included.
    struct Batch {
        Time flushedAt = zeroTime;
        std::vector<std::string> fingerprints;
    };

    void append(Alert& alert, State state, Time at) const;
    static void advance(State& state, const Event& event, bool isInNotification);
    /// Returns the alert of `event`, which is added if it is new. Returns nullptr if there is no room for it.
    Alert* findOrAddAlert(const Event& event);
    void endAlerts(const Event& event);
    void addRuleEvent(const Event& event);
    bool addReceivedAlert(const Event& event);
    void extendValidity(const Event& event);
    void addGroupEvent(const Event& event);

    std::map<std::string, NodeAlerts> m_nodes;
    std::map<std::string, Batch> m_flushes; ///< The latest flush, by node, group and receiver.
    std::map<std::string, Batch> m_notifications; ///< The latest notification of any node, by group and receiver.
    bool m_isComplete = true;
};

} // namespace halab::tracking
