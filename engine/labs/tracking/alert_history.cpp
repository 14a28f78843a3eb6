#include "common/node_state/alert_history.h"

#include "base/text.h"
#include "common/node_state/event_fields.h"
#include "explain/history/group_history.h"
#include "explain/reload_survivors.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::app {

namespace {

constexpr std::size_t alertsPerNodeMax = 200, statesPerAlertMax = 500, trackedGroupsMax = 2000;

Time expiryOf(const Event& event) { return event.at + boundedDuration(event, "valid_for"); }

model::Labels labelsOf(const Event& event)
{
    auto values = explain::parseGroupKey(':' + event.fieldText("labels")).values;
    for (const char* name : {"alertname", "instance"})
        values.emplace(name, event.fieldText(name));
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

void AlertHistory::append(Alert& alert, State state, Time at)
{
    if (!alert.states.empty() && alert.states.back() == state)
        return;
    state.at = at;
    alert.states.push_back(state);
    if (alert.states.size() > statesPerAlertMax)
        alert.states.pop_front();
}

void AlertHistory::add(const Event& event)
{
    if (!m_isComplete)
        return;
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled || explain::listsReloadSurvivors(event)) {
        for (auto& [fingerprint, alert] : m_alerts[event.node])
            if (!explain::survivesReload(event, fingerprint))
                append(alert, {}, event.at);
    } else if (event.kind == kind::alertMerged) {
        extendValidity(event);
    } else if (event.kind.starts_with("alert.") && event.field("fingerprint")) {
        addAlertEvent(event);
    } else if (event.field("group") && event.kind != kind::log && m_alerts.contains(event.node)) {
        addGroupEvent(event);
    }
}

void AlertHistory::addAlertEvent(const Event& event)
{
    auto& alert = m_alerts[event.node][event.fieldText("fingerprint")];
    m_isComplete = m_alerts[event.node].size() <= alertsPerNodeMax &&
        (event.kind != kind::alertReceived || event.field("valid_for"));
    if (alert.states.empty()) {
        alert = {.labels = labelsOf(event), .states = {State{}}};
    }
    if (event.kind != kind::alertReceived) {
        if (event.kind == kind::alertDropped)
            return append(alert, {}, event.at);
        const auto phase = event.kind == kind::alertPending ? Phase::Pending : Phase::Firing;
        return append(
            alert, {.at = event.at, .phase = phase, .isResolved = event.kind == kind::alertResolved}, event.at);
    }
    m_lastReceived[event.node] = {event.id, event.fieldText("fingerprint")};
    const bool isResolved = event.fieldText("status") == "resolved";
    const auto current = alert.states.back().asOf(event.at);
    if (!current.phase ? !isResolved : current.isResolved != isResolved)
        append(alert, {.at = event.at, .phase = Phase::Received, .isResolved = isResolved}, event.at);
    if (!isResolved)
        alert.states.back().expiresAt = expiryOf(event);
}

/// Applies a merge. If two senders give a firing alert different ends, an Alertmanager keeps the later one.
void AlertHistory::extendValidity(const Event& event)
{
    const auto node = m_alerts.find(event.node);
    if (node == m_alerts.end() || !event.field("valid_for"))
        return;
    const auto alert = node->second.find(event.fieldText("fingerprint"));
    if (alert == node->second.end())
        return;
    if (auto& state = alert->second.states.back(); state.phase && !state.asOf(event.at).isResolved)
        state.expiresAt = expiryOf(event);
}

void AlertHistory::addGroupEvent(const Event& event)
{
    const auto group = event.fieldText("group") + '\n' + event.fieldText("receiver");
    const auto listed = splitAt(event.fieldText("fingerprints"), ',');
    auto& flush = m_flushes[event.node + '\n' + group];
    if (event.kind == kind::groupFlush) {
        flush = {.flushedAt = event.at, .fingerprints = listed};
        m_isComplete = event.fieldInteger("alerts") <= std::ssize(listed) && m_flushes.size() <= trackedGroupsMax;
    } else if (event.kind == kind::notificationSent) {
        m_notifications[group] = {.flushedAt = event.at, .fingerprints = listed};
    }
    auto batch = event.kind == kind::nflogMerged ? m_notifications[group] : flush;
    if (const auto& [cause, fingerprint] = m_lastReceived[event.node]; event.kind == kind::groupCreated)
        batch = cause == event.cause ? Batch{.flushedAt = event.at, .fingerprints = {fingerprint}} : Batch{};
    for (const auto& fingerprint : batch.fingerprints) {
        const auto alert = m_alerts[event.node].find(fingerprint);
        if (alert == m_alerts[event.node].end())
            continue;
        auto state = alert->second.states.back().asOf(event.at);
        if (!state.phase || state.since > batch.flushedAt)
            continue; // the event is about an earlier state of the alert
        const auto& notified = event.kind == kind::decision ? m_notifications[group].fingerprints : listed;
        advance(state, event, std::ranges::count(notified, fingerprint) > 0);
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
        const auto groupPhase = event.field("start_delay") ? StartDelay : GroupWait;
        state.phase = event.kind == kind::notifyWait ? PeerWait : groupPhase;
        state.wait = {event.at,
            event.at +
                std::max({boundedDuration(event, "wait"), boundedDuration(event, "group_wait"),
                    boundedDuration(event, "start_delay")})};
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

model::HeldAlerts AlertHistory::alertsAt(
    const std::string& node, Time moment, const FindMuteChange& findMuteChange) const
{
    model::HeldAlerts out;
    if (!m_alerts.contains(node))
        return out;
    for (const auto& [fingerprint, alert] : m_alerts.at(node)) {
        const auto after = std::ranges::upper_bound(alert.states, moment, {}, &State::at);
        auto state = after == alert.states.begin() ? State{} : std::prev(after)->asOf(moment);
        if (findMuteChange)
            state = state.after(findMuteChange(alert.labels));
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

} // namespace halab::app
