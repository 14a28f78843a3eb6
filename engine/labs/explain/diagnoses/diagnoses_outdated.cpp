// Diagnoses outdated notifications, whose sender had stale alert state when it flushed.

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/contents.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"
#include "explain/shared_advice.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <ranges>

namespace halab::explain::diagnoses {

namespace {

/// Returns true if an alert had already resolved when `repeat.current` was flushed. Uses the last resolved alert that
/// the sender of `repeat.previous` received before sending. That alert may belong to any group, because Alertmanager
/// logs flushes without fingerprints since 0.33. Always returns false if fingerprints show that an alert is firing
/// again.
bool wasResolvedBeforeFlush(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto isResolvedUpdate = [&](const HistoryEvent& event) {
        return event.kind == HistoryEventKind::AlertReceived && event.member == previous.member &&
            event.at <= previous.at &&
            std::ranges::any_of(event.alerts, [](const AlertRef& alert) { return !alert.isFiring; });
    };
    const auto& events = repeat.clusterHistory.events;
    const auto last = std::ranges::find_if(std::views::reverse(events), isResolvedUpdate);
    return alertsFiringAgain(repeat).empty() && last != events.rend() && last->at < repeat.current.flushedAt;
}

bool firesAfterResolved(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    const auto [previousContent, currentContent] = contentsOf(repeat);
    const bool firesAgain = previousContent.isEmpty() || currentContent.isEmpty()
        ? repeat.previous.isAllResolved == true &&
            (current.isAllResolved == false || current.reason == reason::newAlerts)
        : std::ranges::find_first_of(currentContent.firing, previousContent.resolved) != currentContent.firing.end();
    return firesAgain && !wasResolvedBeforeFlush(repeat);
}

/// Returns true if the current notification reports an alert as resolved although that state was already outdated. Two
/// conditions must hold:
/// - The sending Alertmanager received the alert as firing between its flush and its send.
/// - The previous notification reported the alert as firing.
bool hasFiredSinceFlush(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    return std::ranges::any_of(current.alerts, [&](const AlertRef& alert) {
        const AlertRef firing{.name = alert.name, .fingerprint = alert.fingerprint, .isFiring = true};
        const auto* update = repeat.receivedAlerts.lastUpdateBefore(*current.sent, alert);
        return !alert.isFiring && std::ranges::binary_search(repeat.previous.alerts, firing) && update != nullptr &&
            update > current.flush && isFiringUpdate(*update);
    });
}

/// Returns how long the Alertmanager waited for its peers before sending `notification`. Logs do not record this wait,
/// so it is estimated from the start of the first send attempt.
Duration estimateSenderWait(const RepeatedNotification& repeat, const SentNotification& notification)
{
    if (notification.logCheckedAt)
        return notification.peerWait.value_or(Duration{});
    const bool waits =
        notification.attempts == 1 && repeat.cluster.position(notification.member, *notification.flushedAt) != 0;
    return waits ? notification.at - notification.responseTime.value_or(Duration{}) - *notification.flushedAt
                 : Duration{};
}

/// Looks for an Alertmanager start or configuration reload that reset the alert group's timer shortly before a flush.
/// Checks the senders of both notifications in `repeat`. Returns the latest such event, or nullptr.
const HistoryEvent* findGroupTimerReset(const RepeatedNotification& repeat)
{
    const HistoryEvent* out = nullptr;
    for (const auto* notification : {&repeat.previous, &repeat.current}) {
        const auto* loaded = repeat.cluster.lastStartOrReload(notification->member, *notification->flushedAt);
        if (loaded != nullptr && loaded > repeat.history.events.front() &&
            *notification->flushedAt - loaded->at < flushRoundMax && (out == nullptr || loaded > out))
            out = loaded;
    }
    return out;
}

/// Explains why one Alertmanager flushed the alert group while another was still waiting for its peers. The flushing
/// Alertmanager sent `repeat.previous`, and the waiting one sent `repeat.current`. Writes the details and any advice to
/// `diagnosis`.
void explainFlushDuringWait(const RepeatedNotification& repeat, Duration wait, Diagnosis& diagnosis)
{
    static constexpr Duration simultaneousWindow = std::chrono::milliseconds{100};
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    if (const auto* last = findPreviousFlush(repeat, *previous.flush);
        last != nullptr && *previous.flushedAt - last->at <= wait) {
        diagnosis.details = formatText(I18n::tr("%1 waited %2 for its turn, but %3 flushed the group again after %4."),
            {current.member, formatHumanDuration(wait), previous.member,
                formatHumanDuration(*previous.flushedAt - last->at)});
        diagnosis.advice = I18n::tr(advice::lengthenGroupInterval);
        diagnosis.events = {last};
        return;
    }
    const auto flushGap = *previous.flushedAt - *current.flushedAt;
    if (flushGap < simultaneousWindow) {
        diagnosis.details = I18n::tr("The two flushed almost at the same moment, and the alert changed just then.");
        return;
    }
    diagnosis.details =
        formatText(I18n::tr("The two do not flush at the same time: %1 flushed %2 after %3, which waited %4 "
                            "for its turn."),
            {previous.member, formatHumanDuration(flushGap), current.member, formatHumanDuration(wait)});
    if (const auto* restart = findGroupTimerReset(repeat)) {
        diagnosis.details += " " +
            formatText(
                I18n::tr("Before that, %1 had loaded its configuration, which restarts the timers of its groups."),
                {restart->member});
        diagnosis.advice = I18n::tr("Reload all Alertmanagers at the same moment, so that their timers stay together.");
        diagnosis.events = {restart};
    }
}

} // namespace

Diagnosis checkResolvedMissed(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    const auto member = repeat.clusterHistory.members.find(current.member);
    if (hasSameSender(repeat) || current.sent == nullptr || member == repeat.clusterHistory.members.end() ||
        !member->second.hasDebugLog)
        return ruledOut();
    for (const auto& alert : alertsFiringAgain(repeat)) {
        const auto* resolvedUpdate =
            previous.flush == nullptr ? nullptr : repeat.receivedAlerts.lastStateChange(*previous.flush, alert);
        if (previous.flush != nullptr && (resolvedUpdate == nullptr || isFiringUpdate(*resolvedUpdate)))
            continue; // the alert expired on the previous sender
        const auto* senderUpdate = repeat.receivedAlerts.lastUpdateBefore(*current.sent, alert);
        if (senderUpdate != nullptr &&
            (!isFiringUpdate(*senderUpdate) ||
                senderUpdate->at > (resolvedUpdate == nullptr ? previous.at : resolvedUpdate->at)))
            continue; // the sender received the resolution, or the alert fired again
        const auto later = repeat.receivedAlerts.updatesAfter(*current.sent, alert);
        const bool receivesResolvedLater = !later.empty() && !isFiringUpdate(*later.front());
        return {.applies = Certainty::Yes,
            .summary = formatText(receivesResolvedLater
                    ? I18n::tr("%1 says that %2 is firing, because %3 had not yet received that it was resolved.")
                    : I18n::tr("%1 says that %2 is firing, because %3 never received that it was resolved."),
                {notificationSubject(repeat), alert.name, current.member}),
            .details =
                formatText(I18n::tr("%1 had received it, and sent “resolved”. Alertmanagers tell each other what "
                                    "they have sent, but not which alerts they have received."),
                    {memberDisplayName(previous.member)}),
            .advice = I18n::tr("Every Prometheus must reach all Alertmanagers. List each of them under "
                               "alerting.alertmanagers, without a load balancer in between, and check the network.")};
    }
    return ruledOut();
}

Diagnosis checkOvertaken(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    const bool haveDifferentSenders =
        !previous.member.empty() && !current.member.empty() && previous.member != current.member;
    if (!haveDifferentSenders || !current.flushedAt || *current.flushedAt >= previous.flushedAt.value_or(previous.at))
        return ruledOut();
    const bool isStaleResolved = hasFiredSinceFlush(repeat);
    if (!isStaleResolved && !firesAfterResolved(repeat))
        return ruledOut();
    const auto wait = estimateSenderWait(repeat, current);
    const bool wasWaiting = previous.flushedAt && *current.flushedAt + wait >= *previous.flushedAt;
    auto meanwhile = I18n::tr("Before its notification arrived, %1 sent “%2”.");
    if (wasWaiting)
        meanwhile = I18n::tr("While it waited for its turn, %1 sent “%2”.");
    else if (current.attempts > 1)
        meanwhile = I18n::tr("While it was still trying to notify, %1 sent “%2”.");
    const auto flushed = isStaleResolved
        ? I18n::tr("%1 is out of date. %2 had flushed the group %3 earlier, before the alerts fired again.")
        : I18n::tr("%1 is out of date. %2 had flushed the group %3 earlier, when the alerts were still firing.");
    Diagnosis out{.applies = Certainty::Yes,
        .summary = formatText(flushed,
                       {notificationSubject(repeat), current.member,
                           formatHumanDuration(current.deliveryTime() - *current.flushedAt)}) +
            " " + formatText(meanwhile, {previous.member, isStaleResolved ? "firing" : "resolved"}),
        .details = I18n::tr("A notification says what was true at its flush, however late it arrives.")};
    if (wasWaiting)
        explainFlushDuringWait(repeat, wait, out);
    return out;
}

} // namespace halab::explain::diagnoses
