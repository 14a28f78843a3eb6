#pragma once

#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "model/labels.h"

#include <deque>
#include <functional>
#include <map>

namespace halab::app {

/// Reconstructs the status of alerts from the event trace. Only for recordings of release 1.3 and earlier, which lack
/// NodeView::alerts.
class AlertHistory {
public:
    /// A callback that returns how the node's silences last changed for an alert with these labels, if they did.
    using FindMuteChange = std::function<std::optional<MuteChange>(const model::Labels&)>;

    void add(const Event& event);
    /// Returns false if the trace cannot tell: it is from release 1.1, or has more alerts than its events list.
    bool isComplete() const { return m_isComplete; }
    model::HeldAlerts alertsAt(const std::string& node, Time moment, const FindMuteChange& findMuteChange = {}) const;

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
        std::deque<State> states;
    };
    /// The alerts that a flush or a notification included.
    struct Batch {
        Time flushedAt = zeroTime;
        std::vector<std::string> fingerprints;
    };

    static void append(Alert& alert, State state, Time at);
    static void advance(State& state, const Event& event, bool isInNotification);
    void addAlertEvent(const Event& event);
    void extendValidity(const Event& event);
    void addGroupEvent(const Event& event);

    std::map<std::string, std::map<std::string, Alert>> m_alerts; ///< By node and fingerprint.
    std::map<std::string, Batch> m_flushes; ///< The latest flush, by node, group and receiver.
    std::map<std::string, Batch> m_notifications; ///< The latest notification of any node, by group and receiver.
    std::map<std::string, std::pair<EventId, std::string>> m_lastReceived; ///< The event and fingerprint, by node.
    bool m_isComplete = true;
};

} // namespace halab::app
