#pragma once

#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "model/labels.h"

#include <QCoreApplication>

#include <deque>
#include <functional>
#include <map>

namespace halab::app {

/// Reconstructs from the event trace which alerts each Prometheus and Alertmanager holds at any time in a run, and how
/// far each alert has come on its way to a notification.
class AlertHistory {
    Q_DECLARE_TR_FUNCTIONS(AlertHistory)

public:
    /// A callback that returns how the node's silences last changed for an alert with these labels, if they did.
    using FindMuteChange = std::function<std::optional<MuteChange>(const model::Labels&)>;

    void add(const Event& event);
    /// Returns false if the trace cannot tell: it is from release 1.1, or has more alerts than its events list.
    bool isComplete() const { return m_isComplete; }
    /// Returns the alerts of `node` at `moment`, most recent first. Resolved alerts are listed until the step ends in
    /// which they resolved. `stepStart` is the start of the current step. No alert expires after `knownUntil`, because
    /// the event that renews it may still come.
    std::vector<CardToken> tokens(const std::string& node, Time moment, Time stepStart, Time knownUntil = Time::max(),
        const FindMuteChange& findMuteChange = {}) const;

private:
    enum class Phase {
        Gone,
        Pending,
        Firing,
        Received,
        StartDelay,
        GroupWait,
        PeerWait,
        Sending,
        Failing,
        Sent,
        Deduplicated,
        Silenced,
        Inhibited,
        NotSent
    };

    /// The state of one alert on one node, from the time `at`.
    struct State {
        Time at = zeroTime;
        Phase phase = Phase::Gone;
        bool isResolved = false;
        Time since = at; ///< When the alert last started, fired or resolved.
        Time expiresAt = Time::max(); ///< When an Alertmanager resolves the alert unless it is sent again.
        Time waitStart = zeroTime;
        double waitSeconds = 0;
        bool hasLogEntry = false;

        /// Returns the state at the later time `moment`, which differs if the alert has expired by then.
        State asOf(Time moment) const;
        /// Returns the state after `change`, which differs if a silence has begun or ended since the last flush.
        State after(const std::optional<MuteChange>& change) const;
        bool operator==(const State&) const = default;
    };
    struct Alert {
        QString title;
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
    static QString describeBriefly(const State& state);
    static CardToken describe(const State& state, Time moment);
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
