#include "tracking/alert_history.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <algorithm>

namespace halab::tracking {

namespace {

constexpr std::size_t completeAlertsPerNodeMax = 200, statesPerAlertMax = 500, completeGroupsMax = 2000;

/// How long Prometheus goes on sending an alert that has resolved.
constexpr std::chrono::minutes resolvedRetention{15};

Time expiryOf(const Event& event)
{
    return event.at + std::chrono::round<std::chrono::milliseconds>(field::validFor(event));
}

model::Labels labelsOf(const Event& event)
{
    auto values = parseGroupKey(':' + field::labels(event)).values;
    values.emplace("alertname", field::alertName(event));
    values.emplace("instance", field::instance(event));
    return model::Labels::from({values.begin(), values.end()});
}

} // namespace

AlertHistory::State AlertHistory::State::asOf(Time moment) const
{
    return moment < expiresAt ? *this : State{.at = expiresAt, .phase = Phase::Received, .isResolved = true};
}

AlertHistory::State AlertHistory::State::after(const std::optional<MuteChange>& change) const
{
    using enum model::AlertPhase;
    // A flush that is under way has already passed its silence stage.
    const bool isBetweenFlushes = (phase >= NotSent && phase <= Received) || phase == Silenced || phase == Inhibited;
    if (!change || change->at <= at || isResolved || !isBetweenFlushes || change->isMuted == (phase == Silenced))
        return *this;
    State out = *this;
    out.at = change->at;
    out.phase = change->isMuted ? Silenced : Received;
    return out;
}

void AlertHistory::append(Alert& alert, State state, Time at) const
{
    if (alert.states.back() == state)
        return;
    state.at = at;
    if (!m_isComplete)
        alert.states.clear();
    else if (alert.states.size() >= statesPerAlertMax)
        alert.states.erase(alert.states.begin());
    alert.states.push_back(state);
}

bool AlertHistory::add(const Event& event)
{
    if (event.kind == kind::alertReceived)
        return addReceivedAlert(event);
    if (event.kind == kind::alertMerged)
        extendValidity(event);
    else if (event.kind.starts_with("alert.") && field::fingerprint.isIn(event))
        addRuleEvent(event);
    else if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled ||
        (event.kind == kind::configReloaded && field::fingerprints.isIn(event)))
        endAlerts(event);
    else if (m_isComplete && field::group.isIn(event) && event.kind != kind::log && m_nodes.contains(event.node))
        addGroupEvent(event);
    return false;
}

/// Handles the end of a process, or a reload of Prometheus. The alerts of a removed rule vanish without an event of
/// their own, so the reload lists the remaining ones. Real programs and older recordings list none.
void AlertHistory::endAlerts(const Event& event)
{
    auto survivors = field::fingerprints(event);
    std::ranges::sort(survivors);
    for (auto& [fingerprint, alert] : m_nodes[event.node].byFingerprint) {
        if (std::ranges::binary_search(survivors, fingerprint))
            continue;
        append(alert, {}, event.at);
        alert.wasReceivedFiring = false;
    }
}

AlertHistory::Alert* AlertHistory::findOrAddAlert(const Event& event)
{
    constexpr std::chrono::minutes pruningInterval{1}; // or each ignored alert would cost a pass over all others
    auto& node = m_nodes[event.node];
    auto& alerts = node.byFingerprint;
    const auto fingerprint = field::fingerprint(event);
    if (const auto known = alerts.find(fingerprint); known != alerts.end())
        return &known->second;
    m_isComplete = m_isComplete && alerts.size() < completeAlertsPerNodeMax;
    if (alerts.size() >= trackedAlertsPerNodeMax && event.at >= node.prunedAt + pruningInterval) {
        node.prunedAt = event.at;
        std::erase_if(alerts, [&](const auto& entry) {
            const auto state = entry.second.states.back().asOf(event.at);
            return !state.phase || state.isResolved;
        });
    }
    if (alerts.size() >= trackedAlertsPerNodeMax)
        return nullptr;
    return &(alerts[fingerprint] = {.labels = labelsOf(event), .states = {State{}}});
}

void AlertHistory::addRuleEvent(const Event& event)
{
    m_nodes[event.node].isPrometheus = true;
    auto* alert = findOrAddAlert(event);
    if (!alert)
        return;
    if (event.kind == kind::alertDropped)
        return append(*alert, {}, event.at);
    const auto phase = event.kind == kind::alertPending ? Phase::Pending : Phase::Firing;
    append(*alert, {.at = event.at, .phase = phase, .isResolved = event.kind == kind::alertResolved}, event.at);
}

bool AlertHistory::addReceivedAlert(const Event& event)
{
    m_isComplete = m_isComplete && field::validFor.isIn(event);
    auto* alert = findOrAddAlert(event);
    if (!alert)
        return false;
    m_nodes[event.node].lastReceived = {event.id, field::fingerprint(event)};
    const bool isResolved = field::isResolved(event);
    const auto current = alert->states.back().asOf(event.at);
    if (!current.phase ? !isResolved : current.isResolved != isResolved)
        append(*alert, {.at = event.at, .phase = Phase::Received, .isResolved = isResolved}, event.at);
    if (!isResolved)
        alert->states.back().expiresAt = expiryOf(event);
    const bool wasFiring = std::exchange(alert->wasReceivedFiring, field::isFiring(event));
    return alert->wasReceivedFiring && !wasFiring;
}

/// Applies a merge. If two senders give a firing alert different ends, an Alertmanager keeps the later one.
void AlertHistory::extendValidity(const Event& event)
{
    auto& alerts = m_nodes[event.node].byFingerprint;
    const auto alert = alerts.find(field::fingerprint(event));
    if (alert == alerts.end() || !field::validFor.isIn(event))
        return;
    if (auto& state = alert->second.states.back(); state.phase && !state.asOf(event.at).isResolved)
        state.expiresAt = expiryOf(event);
}

void AlertHistory::addGroupEvent(const Event& event)
{
    const auto group = field::group(event) + '\n' + field::receiver(event);
    const auto listed = field::fingerprints(event);
    auto& node = m_nodes[event.node];
    auto& flush = m_flushes[event.node + '\n' + group];
    if (event.kind == kind::groupFlush) {
        flush = {.flushedAt = event.at, .fingerprints = listed};
        m_isComplete = field::alerts(event) <= std::ssize(listed) && m_flushes.size() <= completeGroupsMax;
    } else if (event.kind == kind::notificationSent) {
        m_notifications[group] = {.flushedAt = event.at, .fingerprints = listed};
    }
    auto batch = event.kind == kind::nflogMerged ? m_notifications[group] : flush;
    if (const auto& [cause, fingerprint] = node.lastReceived; event.kind == kind::groupCreated)
        batch = cause == event.cause ? Batch{.flushedAt = event.at, .fingerprints = {fingerprint}} : Batch{};
    for (const auto& fingerprint : batch.fingerprints) {
        const auto alert = node.byFingerprint.find(fingerprint);
        if (alert == node.byFingerprint.end())
            continue;
        auto state = alert->second.states.back().asOf(event.at);
        if (!state.phase || state.since > batch.flushedAt)
            continue; // the event is about an earlier state of the alert
        const auto& notified = event.kind == kind::decision ? m_notifications[group].fingerprints : listed;
        advance(state, event, std::ranges::contains(notified, fingerprint));
        append(alert->second, state, event.at);
    }
}

/// Applies an event of the alert's group. A group flushes again and again, but only an alert that has not been decided
/// on yet gets a countdown.
void AlertHistory::advance(State& state, const Event& event, bool isInNotification)
{
    using enum model::AlertPhase;
    const bool isUndecided = (state.phase >= Received && state.phase <= GroupWait) || state.phase == PeerWait;
    if (isUndecided && (event.kind == kind::groupCreated || event.kind == kind::notifyWait)) {
        const auto groupPhase = field::startDelay.isIn(event) ? StartDelay : GroupWait;
        state.phase = event.kind == kind::notifyWait ? PeerWait : groupPhase;
        const auto wait = std::max({field::wait(event), field::groupWait(event), field::startDelay(event)});
        state.wait = {event.at, event.at + std::chrono::round<std::chrono::milliseconds>(wait)};
    } else if (event.kind == kind::nflogMerged) {
        state.hasLogEntry = true;
    } else if (isInNotification && event.kind == kind::notificationSend && state.phase != Failing) {
        state.phase = Sending;
    } else if (isInNotification && event.kind == kind::notificationFailed) {
        state.phase = Failing;
    } else if (isInNotification && event.kind == kind::notificationSent) {
        state.phase = Sent;
        state.hasLogEntry = true;
    } else if (event.kind != kind::decision) {
        return;
    } else if (event.reason == reason::silenced || event.reason == reason::inhibited) {
        state.phase = event.reason == reason::silenced ? Silenced : Inhibited;
    } else if ((event.reason == reason::deduplicated || event.reason == reason::alreadyNotified) &&
        state.phase != Sent) {
        state.phase = Deduplicated;
        state.hasLogEntry = state.hasLogEntry || isInNotification; // a muted alert of the group is not in the entry
    } else if (isUndecided || state.phase == Sending) {
        state.phase = state.phase == Sending ? Failing : NotSent;
    }
}

model::HeldAlerts AlertHistory::alertsAt(const std::string& node, Time moment, const GossipHistory& gossip) const
{
    model::HeldAlerts out;
    if (!m_nodes.contains(node))
        return out;
    for (const auto& [fingerprint, alert] : m_nodes.at(node).byFingerprint) {
        const auto after = std::ranges::upper_bound(alert.states, moment, {}, &State::at);
        auto state = after == alert.states.begin() ? State{} : std::prev(after)->asOf(moment);
        state = state.after(gossip.lastMuteChange(node, alert.labels, moment));
        if (state.phase)
            out.push_back({.labels = alert.labels,
                .phase = *state.phase,
                .isResolved = state.isResolved,
                .hasLogEntry = state.hasLogEntry,
                .since = state.since,
                .changedAt = state.at,
                .wait = state.wait});
    }
    return out;
}

bool AlertHistory::isActiveOn(const std::string& prometheus, const std::string& fingerprint) const
{
    const auto node = m_nodes.find(prometheus);
    if (node == m_nodes.end() || !node->second.isPrometheus)
        return false;
    const auto alert = node->second.byFingerprint.find(fingerprint);
    if (alert == node->second.byFingerprint.end())
        return false;
    const auto& state = alert->second.states.back();
    return state.phase && !state.isResolved;
}

std::vector<std::string> AlertHistory::findServersWith(const std::string& fingerprint) const
{
    std::vector<std::string> out;
    for (const auto& [name, node] : m_nodes)
        if (isActiveOn(name, fingerprint))
            out.push_back(name);
    return out;
}

bool AlertHistory::hasStoppedSending(const std::string& node, Time now) const
{
    const auto isSent = [&](const auto& entry) {
        const State& state = entry.second.states.back();
        return state.phase == Phase::Firing && (!state.isResolved || now - state.since < resolvedRetention);
    };
    const auto found = m_nodes.find(node);
    if (found == m_nodes.end() || !found->second.isPrometheus)
        return false;
    const auto& alerts = found->second.byFingerprint;
    return alerts.size() < trackedAlertsPerNodeMax && std::ranges::none_of(alerts, isSent);
}

} // namespace halab::tracking
