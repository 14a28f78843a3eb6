// Diagnoses false changes between "firing" and "resolved". The alert's condition did not change. Instead, Prometheus
// servers disagreed or did not resend the alert in time.

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace halab::explain::diagnoses {

namespace {

/// An alert that is firing in one of two notifications and resolved in the other.
struct AlertStateChange {
    /// The alert that changed, with the state (firing or resolved) that it has in the later notification.
    AlertRef alert;
    const HistoryEvent& flush; ///< The flush that led to the "resolved" notification.
    const HistoryEvent& updateBeforeResolved; ///< The last update of the alert before `flush`.
    /// The last update of the alert that was received before the later of the two compared notifications was flushed.
    const HistoryEvent& latestUpdate;
};

/// Returns the notification's alerts with corrected states. Newer Alertmanager releases log flushed alerts without a
/// state. If the notification log entry has only resolved alerts, every alert is marked as resolved.
std::vector<AlertRef> alertsWithStates(const SentNotification& notification)
{
    auto alerts = notification.alerts;
    if (notification.entry && notification.entry->firing.empty() && !notification.entry->resolved.empty())
        for (AlertRef& alert : alerts)
            alert.isFiring = false;
    return alerts;
}

/// Returns the alerts that are firing in one of the two notifications and resolved in the other. Omits an alert if
/// there is no record of the Alertmanager receiving it. If `needsSenders` is true, also omits an alert whose sending
/// Prometheus is unknown. Only a lab's event trace records that sender.
std::vector<AlertStateChange> findStateChanges(const RepeatedNotification& repeat, bool needsSenders)
{
    std::vector<AlertStateChange> out;
    if (repeat.previous.flush == nullptr || repeat.current.flush == nullptr)
        return out;
    const auto previousAlerts = alertsWithStates(repeat.previous);
    for (const auto& alert : alertsWithStates(repeat.current)) {
        const AlertRef opposite{.name = alert.name, .fingerprint = alert.fingerprint, .isFiring = !alert.isFiring};
        if (!std::ranges::binary_search(previousAlerts, opposite))
            continue;
        const auto& flush = alert.isFiring ? *repeat.previous.flush : *repeat.current.flush;
        const auto* updateBeforeResolved = repeat.receivedAlerts.lastUpdateBefore(flush, alert);
        const auto* latestUpdate = repeat.receivedAlerts.lastUpdateBefore(*repeat.current.flush, alert);
        if (updateBeforeResolved == nullptr || latestUpdate == nullptr)
            continue;
        if ((!needsSenders && updateBeforeResolved->source.traceEventId == 0) ||
            (!updateBeforeResolved->peer.empty() && !latestUpdate->peer.empty()))
            out.push_back({.alert = alert,
                .flush = flush,
                .updateBeforeResolved = *updateBeforeResolved,
                .latestUpdate = *latestUpdate});
    }
    return out;
}

bool wasFiringAt(const HistoryEvent& update, Time at)
{
    return isFiringUpdate(update) && update.startedAt <= at && (!update.duration || update.at + *update.duration > at);
}

/// Checks whether one Prometheus still fired an alert that another Prometheus had resolved, at the time of the flush in
/// `change`. Returns the alert update from the still-firing server, or nullptr. Only updates received after the
/// "resolved" update count, because servers normally resolve an alert at slightly different times.
const HistoryEvent* findConflictingUpdate(const RepeatedNotification& repeat, const AlertStateChange& change)
{
    const auto& server = change.updateBeforeResolved.peer;
    const auto isFromOtherServer = [&](const HistoryEvent* update) {
        return !update->peer.empty() && update->peer != server;
    };
    const auto later = repeat.receivedAlerts.updatesAfter(change.flush, change.alert);
    if (const auto next = std::ranges::find_if(later, isFromOtherServer); next != later.end())
        return wasFiringAt(**next, change.flush.at) ? *next : nullptr;
    const auto earlier = repeat.receivedAlerts.updatesBefore(change.flush, change.alert);
    const auto last = std::ranges::find_if(std::views::reverse(earlier), isFromOtherServer);
    const auto serverUpdate =
        std::find_if(last, earlier.rend(), [&](const HistoryEvent* update) { return update->peer == server; });
    return serverUpdate != earlier.rend() && !isFiringUpdate(**serverUpdate) && wasFiringAt(**last, change.flush.at)
        ? *last
        : nullptr;
}

/// Returns true if an alert that Alertmanager logged as active may already have been resolved. This happens if the
/// Prometheus clock is slightly ahead. It is detected from the alert's next update: the resend a minute later is
/// correctly logged as resolved.
bool mayHaveEnded(const RepeatedNotification& repeat, const AlertStateChange& change)
{
    constexpr Duration twoResends = std::chrono::minutes{2};
    const auto later = repeat.receivedAlerts.updatesAfter(change.flush, change.alert);
    return change.updateBeforeResolved.source.traceEventId == 0 && !later.empty() && !isFiringUpdate(*later.front()) &&
        later.front()->at - change.updateBeforeResolved.at <= twoResends;
}

/// Returns the stops, kills, starts and pauses of the Prometheus that sent `update`, from that update to `until`. Only
/// a lab's event trace records them.
std::vector<const HistoryEvent*> findInterruptions(
    const ClusterHistory& clusterHistory, const HistoryEvent& update, Time until)
{
    std::vector<const HistoryEvent*> out;
    const auto events = clusterHistory.prometheusEvents.find(update.peer);
    if (events == clusterHistory.prometheusEvents.end())
        return out;
    for (const auto& event : events->second) {
        const auto began = event.at - event.duration.value_or(Duration{}); // a pause is dated by its end
        const bool isEnd = event.kind == HistoryEventKind::Stopping || event.kind == HistoryEventKind::Killed;
        const bool isStart = event.kind == HistoryEventKind::Started;
        if (began > until || !(isEnd || isStart || event.kind == HistoryEventKind::Paused))
            continue;
        // An earlier stop counts if no start precedes the update: the update was then sent during the shutdown.
        if (isEnd || event.at > update.at)
            out.push_back(&event);
        else if (isStart)
            out.clear();
    }
    return out;
}

/// Adds to `diagnosis` what interrupted the Prometheus servers that had been sending the expired alert.
void explainInterruptions(const RepeatedNotification& repeat, const AlertStateChange& change, Diagnosis& diagnosis)
{
    const auto& last = change.updateBeforeResolved;
    std::map<std::string, const HistoryEvent*> lastUpdates;
    for (const auto* update : repeat.receivedAlerts.updatesBefore(change.flush, change.alert))
        lastUpdates[update->peer] = update;
    for (const auto& [server, update] : lastUpdates) {
        const auto events = findInterruptions(repeat.clusterHistory, *update, change.flush.at);
        if (events.empty() || !isFiringUpdate(*update) || last.at - update->at > flushRoundMax)
            continue;
        const auto lastKind = events.back()->kind;
        auto text = I18n::tr("%1 had been stopped or killed.");
        if (lastKind == HistoryEventKind::Paused)
            text = I18n::tr("%1 was suspended in that time.");
        if (lastKind == HistoryEventKind::Started) {
            text = I18n::tr("%1 had restarted, and its next report did not arrive in time.");
            diagnosis.advice = I18n::tr("Send the same alerts from two Prometheus servers, and restart one at a time. "
                                        "In between, wait for the longest “for” of your rules.");
        }
        diagnosis.details += " " + formatText(text, {server});
        diagnosis.events.append_range(events);
    }
}

} // namespace

Diagnosis checkServersDisagree(const RepeatedNotification& repeat)
{
    for (const auto& change : findStateChanges(repeat, true)) {
        const auto* firing =
            isFiringUpdate(change.updateBeforeResolved) ? nullptr : findConflictingUpdate(repeat, change);
        if (firing == nullptr ||
            (change.alert.isFiring &&
                (change.latestUpdate.peer != firing->peer || !wasFiringAt(change.latestUpdate, change.flush.at))))
            continue;
        return {.applies = Certainty::Yes,
            .summary = formatText(change.alert.isFiring
                    ? I18n::tr("%1 says that %2 is firing again, because two Prometheus servers disagree: %3 "
                               "reported it as resolved, %4 as firing.")
                    : I18n::tr("%1 says that %2 is resolved, because two Prometheus servers disagree: %3 reported it "
                               "as resolved, %4 as firing."),
                {notificationSubject(repeat), change.alert.name, change.updateBeforeResolved.peer, firing->peer}),
            .details = formatText(I18n::tr("Both send the alert with the same labels, and an Alertmanager believes the "
                                           "latest report. When %1 flushed the group, that was the report of %2."),
                {repeat.current.member, change.latestUpdate.peer}),
            .advice = I18n::tr("Find out why the two servers see different things. Compare their targets, and run the "
                               "expression of the alert on both."),
            .events = {&change.updateBeforeResolved, &change.latestUpdate, firing}};
    }
    return ruledOut();
}

Diagnosis checkAlertExpired(const RepeatedNotification& repeat)
{
    for (const auto& change : findStateChanges(repeat, false)) {
        const auto& last = change.updateBeforeResolved;
        const auto sender = last.peer.empty() ? std::string("Prometheus") : last.peer;
        // A trace names the sender of every update. In logs, an alert that returns much later may be a new incident.
        const bool wasRenewed = change.latestUpdate.at > last.at &&
            (!last.peer.empty() || repeat.current.at - repeat.previous.at <= flushRoundMax);
        if (!isFiringUpdate(last) || (change.alert.isFiring && !wasRenewed) || mayHaveEnded(repeat, change))
            continue;
        Diagnosis out{.applies = Certainty::Yes,
            .summary = formatText(change.alert.isFiring
                    ? I18n::tr("%1 says that %2 is firing again. The “resolved” before it only meant that the alert "
                               "had run out on %3.")
                    : I18n::tr("%1 says that %2 is resolved, but the alert only ran out: it was still firing when %3 "
                               "last received it."),
                {notificationSubject(repeat), change.alert.name, last.member}),
            .details = formatText(I18n::tr("An alert counts as resolved when it is not sent again in time. %1 last "
                                           "received it %2 before its flush, from %3."),
                {last.member, formatHumanDuration(change.flush.at - last.at), sender}),
            .events = {&last, &change.latestUpdate}};
        if (change.flush.areAlertsInferred && !(change.alert.isFiring ? repeat.previous : repeat.current).entry)
            out.details += " " +
                I18n::tr(
                    "The log does not say “resolved”. HA Lab concludes that from this gap, and from the next flush.");
        if (const auto* pause = repeat.cluster.findPause(last.member, last.at, change.flush.at)) {
            out.details += " " + formatText(I18n::tr("%1 was suspended in that time."), {last.member});
            out.events.push_back(pause);
        } else {
            out.advice =
                formatText(I18n::tr("Find out why %1 stopped sending the alert to %2. Check whether it was down, "
                                    "had restarted, or could not reach %2."),
                    {sender, last.member});
            if (last.peer.empty())
                out.advice +=
                    " " + I18n::tr("If a script posts the alert, it must post it again within resolve_timeout.");
            explainInterruptions(repeat, change, out);
        }
        return out;
    }
    return ruledOut();
}

} // namespace halab::explain::diagnoses
