#pragma once

// One group of alerts on one route: its alerts, its timer and the flush under way.
// Source: Alertmanager 0.25 dispatch/dispatch.go, aggrGroup (spec §3.3).

#include "alertmanager/dispatch/route.h"
#include "alertmanager/notify/pipeline.h"
#include "alertmanager/traits.h"
#include "host/host.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace halab::alertmanager {

/// The labels of an alert as notifications and the API sort them: by job, instance (present before absent), then as sets.
class AlertKey {
public:
    AlertKey() = default;
    AlertKey(model::Labels labels); // NOLINT(google-explicit-constructor): it is nothing but these
    bool operator<(const AlertKey& other) const;

private:
    model::Labels m_labels;
    std::string_view m_job, m_instance; ///< of these: a new alert is compared with a dozen others
};

/// What the groups of a dispatcher share. All of it outlives them.
struct GroupParts {
    Host& host;
    Pipeline& pipeline;
    Peer* peer = nullptr; ///< nullptr: not clustered
    const Traits& traits;
    std::optional<Time> flushesFrom; ///< before that groups form, and nothing is told
};

/// Belongs to a Dispatcher. States: waiting for the timer, or flushing (a tick that comes
/// meanwhile flushes right afterwards), or ended.
class AggregationGroup {
public:
    AggregationGroup(const GroupParts& parts, const Route& route, model::Labels labels);
    ~AggregationGroup();

    /// An old alert (startsAt + group_wait passed) makes the first flush come at once: any, or only the group's first one.
    void insert(const AlertPtr& alert);
    bool empty() const { return m_alerts.empty(); }
    /// All it had to tell is told, and it takes no more alerts: another group takes its place.
    bool hasEnded() const { return m_hasEnded; }
    bool hasFlushed() const { return m_hasFlushed; }
    /// Ends a flush under way with the decision `canceled` and stops the timer.
    void stop();

    const model::Labels& labels() const { return m_labels; }
    const Route& route() const { return m_route; }
    const std::string& key() const { return m_key; }
    /// In order, so that neither a flush nor a reader has to sort them.
    using OrderedAlerts = std::map<AlertKey, AlertPtr>;
    const OrderedAlerts& alerts() const { return m_alerts; }
    const std::vector<Decision>& lastDecisions() const { return m_lastDecisions; }
    /// Times on the steady clock, from which held_alerts.h derives an alert's status.
    struct Times {
        Duration armed{}, due{}; ///< The timer of the next flush.
        Duration flushed{}; ///< The start of the latest flush.
        Duration decided{}; ///< The start of the flush that gave lastDecisions().
    };
    const Times& times() const { return m_times; }
    /// Returns the flush under way, or nullptr.
    const PipelineRun* run() const { return m_run.get(); }
    bool contains(std::uint64_t fingerprint) const { return m_places.contains(fingerprint); }
    bool isDelayedByStart() const { return m_isDelayedByStart; }
    /// The labels of its route, rendered over all of its alerts, muted ones too.
    Annotations routeLabels(bool logsFailures) const;

private:
    void arm(Duration delay);
    void tick(Time now);
    void flush(Time now, Duration timeLimit);
    /// `sent`: the alerts of the flush that began at `begun`.
    void finished(const Alerts& sent, Time begun, const Pipeline::Finished& result);

    const GroupParts& m_parts;
    Host& m_host;
    const Route& m_route;
    model::Labels m_labels;
    std::string m_key;
    OrderedAlerts m_alerts;
    std::unordered_map<std::uint64_t, AlertPtr*> m_places; ///< in m_alerts, by fingerprint
    Timer m_timer;
    Times m_times;
    Timer m_afterRun; ///< lets a finished run unwind before it is destroyed
    std::unique_ptr<PipelineRun> m_run;
    std::vector<Decision> m_lastDecisions;
    EventId m_cause = 0; ///< what the next flush answers
    bool m_hasFlushed = false, m_hasEnded = false, m_isDelayedByStart = false;
    std::optional<Time> m_dueTick; ///< the timer fired during a flush
};

} // namespace halab::alertmanager
