#include "common/node_state/alert_history.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/lab_time.h"
#include "common/node_state/event_fields.h"
#include "common/plain_text.h"
#include "explain/history/group_history.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr std::size_t alertsPerNodeMax = 200, statesPerAlertMax = 500, trackedGroupsMax = 2000;

Time expiryOf(const Event& event) { return event.at + boundedDuration(event, "valid_for"); }

model::Labels labelsOf(const Event& event)
{
    const auto values = explain::parseGroupKey(':' + event.fieldText("labels")).values;
    return model::Labels::from({values.begin(), values.end()});
}

} // namespace

AlertHistory::State AlertHistory::State::asOf(Time moment) const
{
    return moment < expiresAt ? *this : State{.at = expiresAt, .phase = Phase::Received, .isResolved = true};
}

AlertHistory::State AlertHistory::State::after(const std::optional<MuteChange>& change) const
{
    using enum Phase;
    // A flush that is under way has already passed its silence stage.
    const bool isBetweenFlushes = phase == Received || phase >= Sent;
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
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled ||
        (event.kind == kind::configReloaded && event.field("fingerprints"))) {
        const auto survivors = event.fieldText("fingerprints");
        for (auto& [fingerprint, alert] : m_alerts[event.node])
            if (survivors.find(fingerprint) == std::string::npos)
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
        alert = {.title = sanitizeLine(alertTitle(event)), .labels = labelsOf(event), .states = {State{}}};
    }
    if (event.kind != kind::alertReceived) {
        const auto phase = event.kind == kind::alertPending ? Phase::Pending
            : event.kind == kind::alertDropped              ? Phase::Gone
                                                            : Phase::Firing;
        return append(
            alert, {.at = event.at, .phase = phase, .isResolved = event.kind == kind::alertResolved}, event.at);
    }
    m_lastReceived[event.node] = {event.id, event.fieldText("fingerprint")};
    const bool isResolved = event.fieldText("status") == "resolved";
    const auto current = alert.states.back().asOf(event.at);
    if (current.phase == Phase::Gone ? !isResolved : current.isResolved != isResolved)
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
    if (auto& state = alert->second.states.back(); state.phase != Phase::Gone && !state.asOf(event.at).isResolved)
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
        if (state.phase == Phase::Gone || state.since > batch.flushedAt)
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
    using enum Phase;
    const bool isUndecided = state.phase <= PeerWait;
    if (isUndecided && (event.kind == kind::groupCreated || event.kind == kind::notifyWait)) {
        const auto groupPhase = event.field("start_delay") ? StartDelay : GroupWait;
        state.phase = event.kind == kind::notifyWait ? PeerWait : groupPhase;
        state.waitStart = event.at;
        state.waitSeconds = std::max(
            {boundedSeconds(event, "wait"), boundedSeconds(event, "group_wait"), boundedSeconds(event, "start_delay")});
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

QString AlertHistory::describeBriefly(const State& state)
{
    if (state.isResolved)
        return state.phase == Phase::Sent ? tr("sent “resolved”") : QStringLiteral("resolved");
    switch (state.phase) {
    case Phase::Pending:
        return QStringLiteral("pending");
    case Phase::Firing:
        return QStringLiteral("firing");
    case Phase::StartDelay:
        return tr("start delay");
    case Phase::GroupWait:
        return tr("group waits");
    case Phase::PeerWait:
        return tr("waits its turn");
    case Phase::Sending:
        return tr("sending");
    case Phase::Failing:
        return tr("sending failed");
    case Phase::Sent:
        return tr("has sent it");
    case Phase::Deduplicated:
        return tr("stays quiet");
    case Phase::Silenced:
        return tr("silenced");
    case Phase::Inhibited:
        return tr("inhibited");
    case Phase::NotSent:
        return tr("not sent");
    case Phase::Received:
    case Phase::Gone:
        break;
    }
    return tr("has the alert");
}

CardToken AlertHistory::describe(const State& state, Time moment)
{
    const auto token = [&](const QString& status, const char* color, double waitFraction = -1) {
        return CardToken{.title = {},
            .status = state.isResolved ? QStringLiteral("resolved · ") + status : status,
            .colorName = QLatin1String(state.isResolved ? "ok" : color),
            .waitFraction = waitFraction,
            .hasLogEntry = state.hasLogEntry,
            .isResolved = state.isResolved,
            .isFiring = !state.isResolved && state.phase != Phase::Pending,
            .briefStatus = describeBriefly(state),
            .changedAt = state.at};
    };
    const auto idle = [&] {
        return token(state.phase == Phase::PeerWait ? tr("checks its log") : tr("waits for the next flush"), "alert");
    };
    const double waited = isZero(state.waitStart) ? 0 : seconds(moment - state.waitStart);
    const double secondsLeft = std::ceil((state.waitSeconds - waited) * 10) / 10;
    const auto countdown = [&](const QString& status) {
        return secondsLeft > 0 ? token(status, "pending", std::max(0.0, 1 - secondsLeft / state.waitSeconds)) : idle();
    };
    // The node may have sent "firing", so the token names what it does not send.
    if (state.isResolved && (state.phase == Phase::Deduplicated || state.phase == Phase::NotSent))
        return token(tr("sends nothing more"), "ok");
    switch (state.phase) {
    case Phase::Pending:
        return token(tr("pending for %1").arg(spanText(std::floor(seconds(moment - state.since)))), "pending");
    case Phase::Firing:
        return token(state.isResolved ? tr("no longer firing") : QStringLiteral("firing"), "alert");
    case Phase::StartDelay:
        return countdown(tr("start delay, %1 left").arg(spanText(secondsLeft)));
    case Phase::GroupWait:
        return countdown(tr("group waits %1, %2 left").arg(spanText(state.waitSeconds), spanText(secondsLeft)));
    case Phase::PeerWait:
        return countdown(tr("waits %1, %2 left").arg(spanText(state.waitSeconds), spanText(secondsLeft)));
    case Phase::Sending:
        return token(tr("sending"), "notification");
    case Phase::Failing:
        return token(tr("sending failed"), "alert");
    case Phase::Sent:
        return token(tr("notification sent"), "notification");
    case Phase::Deduplicated:
        return token(state.hasLogEntry ? tr("stays quiet, already sent") : tr("stays quiet"), "gossip");
    case Phase::Silenced:
        return token(tr("silenced"), "gossip");
    case Phase::Inhibited:
        return token(tr("inhibited"), "gossip");
    case Phase::NotSent:
        return token(tr("not sent"), "");
    case Phase::Received:
    case Phase::Gone:
        break;
    }
    return idle();
}

std::vector<CardToken> AlertHistory::tokens(
    const std::string& node, Time moment, Time stepStart, Time knownUntil, const FindMuteChange& findMuteChange) const
{
    if (!m_alerts.contains(node))
        return {};
    std::vector<std::pair<State, const Alert*>> held;
    // An old alert that reaches this node late is still old, so its age is that on the first node that holds it.
    std::map<std::pair<QString, bool>, Time> onsets;
    for (const auto& [holder, alerts] : m_alerts)
        for (const auto& [fingerprint, alert] : alerts) {
            const auto after = std::ranges::upper_bound(alert.states, moment, {}, &State::at);
            const auto state =
                after == alert.states.begin() ? State{} : std::prev(after)->asOf(std::min(moment, knownUntil));
            if (state.phase == Phase::Gone || (state.isResolved && state.since <= stepStart))
                continue;
            auto& onset = onsets.try_emplace({alert.title, state.isResolved}, state.since).first->second;
            onset = std::min(onset, state.since);
            if (holder == node)
                held.emplace_back(findMuteChange ? state.after(findMuteChange(alert.labels)) : state, &alert);
        }
    const bool hasNewAlert = std::ranges::any_of(onsets, [&](const auto& entry) { return entry.second > stepStart; });
    const auto isOld = [&](const State& state, const Alert& alert) {
        return (hasNewAlert ? onsets.at({alert.title, state.isResolved}) : state.at) <= stepStart;
    };
    std::ranges::stable_sort(held, std::greater(), [&](const auto& entry) {
        const auto& [state, alert] = entry;
        return std::tuple(!isOld(state, *alert), !state.isResolved, onsets.at({alert->title, state.isResolved}));
    });
    // A card shows at most two tokens. It must not look all clear while the node holds an active alert.
    const auto active = std::ranges::find_if(held, [](const auto& entry) { return !entry.first.isResolved; });
    if (active != held.end() && active != held.begin())
        std::rotate(held.begin() + 1, active, active + 1);
    std::vector<CardToken> out;
    for (const auto& [state, alert] : held) {
        auto& token = out.emplace_back(describe(state, moment));
        token.title = alert->title;
        for (const auto& [otherState, other] : held) // show the label that tells two namesakes apart
            for (const auto& [name, value] : other->title == alert->title ? alert->labels : model::Labels())
                if (other->labels.get(name) != value)
                    token.title = QStringLiteral("%1 · %2=\"%3\"")
                                      .arg(alert->title.section(QStringLiteral(" · "), 0, 0), sanitizeLine(name),
                                          sanitizeLine(value));
    }
    return out;
}

} // namespace halab::app
