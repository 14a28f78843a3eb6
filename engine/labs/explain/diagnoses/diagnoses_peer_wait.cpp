// Diagnoses duplicates sent because one member's peer wait ended before the other had finished notifying.

#include "alertmanager/defaults.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"
#include "explain/shared_advice.h"

#include <algorithm>
#include <chrono>

namespace halab::explain::diagnoses {

namespace {

/// Returns true if failed delivery attempts delayed the Alertmanager that notified first. In that case, a longer peer
/// timeout does not reliably prevent the duplicate notification.
bool wasFailing(const RepeatedNotification& repeat, const SenderOrder& order)
{
    const auto& first = order.first;
    const auto& events = repeat.history.events;
    const auto from = std::min(first.flushedAt.value_or(first.at), *order.second.flushedAt);
    const auto begin = std::ranges::lower_bound(events, from, {}, &HistoryEvent::at);
    return first.attempts > 1 || first.senderError || std::any_of(begin, events.end(), [&](const HistoryEvent* event) {
        return event->kind == HistoryEventKind::AttemptFailed && event->member == first.member && event->at <= first.at;
    });
}

std::string describePeerWait(const PeerWaitEstimate& wait, const SenderOrder& order, bool isCause)
{
    if (order.second.logCheckedAt ? wait.duration == Duration{} : order.secondPosition == 0)
        return I18n::tr("did not wait");
    const bool isShort = order.secondPosition &&
        wait.duration + timingTolerance < alertmanager::defaultPeerTimeout * *order.secondPosition;
    const bool isUpperBound = wait.precision == PeerWaitEstimate::Precision::UpperBound;
    return formatText(isCause && isShort && !isUpperBound ? I18n::tr("waited only %1%2 for its turn")
                                                          : I18n::tr("waited %1%2 for its turn"),
        {wait.qualifierText(), formatHumanDuration(wait.duration)});
}

std::string describeFailedAttempts(const std::string& receiver, const SenderOrder& order)
{
    const auto& first = order.first;
    if (order.firstResponseTime && first.attempts > 1 && !first.senderError)
        return formatText(I18n::tr("%1 accepted the notification of %2 only after %3, on attempt %4"),
            {receiver, memberDisplayName(first.member), formatHumanDuration(*order.firstResponseTime),
                std::to_string(first.attempts)});
    return formatText(I18n::tr("an attempt of %1 to notify %2 failed"), {memberDisplayName(first.member), receiver});
}

/// Describes why the first notification was not finished when a second Alertmanager's peer wait ended, which caused a
/// duplicate. Examples are a late flush and a slow receiver.
std::string describeFirstSenderDelay(
    const std::string& receiver, const SenderOrder& order, const PeerWaitEstimate& wait)
{
    const auto& first = order.first;
    const auto member = memberDisplayName(first.member);
    const auto flushed = *order.second.flushedAt;
    if (first.flushedAt > wait.logCheckedAt)
        return formatText(
            I18n::tr("%1 flushed the group %2 later"), {member, formatHumanDuration(*first.flushedAt - flushed)});
    if (!order.firstResponseTime || first.isAwaitingResponse)
        return formatText(I18n::tr("the notification of %1 was not delivered yet"), {member});
    if (*order.firstResponseTime >= wait.duration && first.at > wait.logCheckedAt)
        return formatText(
            I18n::tr("%1 took %2 to answer %3"), {receiver, formatHumanDuration(*order.firstResponseTime), member});
    if (first.at > wait.logCheckedAt)
        return formatText(I18n::tr("%1 answered %2 only %3 after that flush"),
            {receiver, member, formatHumanDuration(first.at - flushed)});
    return formatText(I18n::tr("the log entry of %1 was still on its way"), {member});
}

/// Rounds to a positive multiple of `step`. Peer timeouts are whole or half seconds in practice, but logged times
/// include scheduling jitter.
Duration roundToStep(Duration duration, Duration step) { return std::max(step, (duration + step / 2) / step * step); }

ReproductionSettings makeReproductionSettings(
    const RepeatedNotification& repeat, const SenderOrder& order, Duration waited, Time arrived)
{
    const int position = std::max(order.secondPosition.value_or(1), 1);
    const auto needed = (arrived - *order.second.flushedAt) / position;
    const auto& alerts = repeat.current.alerts;
    return {.memberCount = static_cast<std::size_t>(position) + 1,
        .peerTimeout = roundToStep(waited / position, std::chrono::milliseconds{500}),
        .sufficientPeerTimeout = needed < alertmanager::defaultPeerTimeout
            ? alertmanager::defaultPeerTimeout
            : roundToStep(needed + std::chrono::seconds{5}, std::chrono::seconds{5}),
        .responseTime =
            roundToStep(order.firstResponseTime.value_or(std::chrono::seconds{3}), std::chrono::milliseconds{500}),
        .alertName = alerts.empty() ? std::string() : alerts.front().name};
}

/// Returns advice on --cluster.peer-timeout, based on the times of the two notifications. The wait must cover the
/// receiver's response time, because the notification log entry is written only after the response.
std::string peerTimeoutAdvice(const SenderOrder& order, const PeerWaitEstimate& wait)
{
    static const std::string flag = "--cluster.peer-timeout";
    const auto& first = order.first;
    const auto& second = order.second;
    const auto due = *second.flushedAt + alertmanager::defaultPeerTimeout * order.secondPosition.value_or(1);
    if (first.isAwaitingResponse)
        return formatText(I18n::tr("Set %1 to more time than the receiver needs to answer."), {flag});
    if (first.at + timingTolerance < due && wait.logCheckedAt + timingTolerance < due)
        return formatText(I18n::tr("Keep the default of %1, 15s, or use a longer time if your receivers are slow. %2 "
                                   "would then have checked its log %3 after the entry was written."),
            {flag, second.member, formatHumanDuration(due - first.at)});
    return formatText(
        I18n::tr("Raise %1, so that %2 waits clearly longer than %3. The entry was written that long after "
                 "its flush."),
        {flag, second.member, formatHumanDuration(first.at - *second.flushedAt)});
}

} // namespace

Diagnosis checkWaitOutlastsInterval(const RepeatedNotification& repeat)
{
    if (hasSameSender(repeat) || repeat.current.at - repeat.previous.at > flushRoundMax)
        return ruledOut();
    const auto order = orderSenders(repeat);
    // The member that flushed earlier is the one that waited.
    const bool isInOrder = order.second.flushedAt < order.first.flushedAt;
    const auto& waiting = isInOrder ? order.second : order.first;
    const auto& other = isInOrder ? order.first : order.second;
    const HistoryEvent* lastFlush = other.flush != nullptr ? findPreviousFlush(repeat, *other.flush) : nullptr;
    if (lastFlush == nullptr || !waiting.flushedAt || !other.flushedAt || waiting.member.empty())
        return ruledOut();
    const Duration interval = *other.flushedAt - lastFlush->at;
    const Duration wait =
        waiting.logCheckedAt.value_or(waiting.at - waiting.responseTime.value_or(Duration{})) - *waiting.flushedAt;
    const bool haveCoincided = std::chrono::abs(other.at - waiting.at) <= timingTolerance;
    if (!haveCoincided || wait + timingTolerance / 2 < interval || *other.flushedAt - *waiting.flushedAt < interval / 2)
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("Two notifications came because %1 waited %2 for its turn, and %3 flushes the "
                                       "group every %4. So both had their turn at the same moment."),
            {waiting.member, formatHumanDuration(wait), memberDisplayName(other.member),
                formatHumanDuration(interval)}),
        .details = I18n::tr("Neither had the other's log entry yet. A longer peer timeout does not help here."),
        .advice = I18n::tr(advice::lengthenGroupInterval),
        .events = {lastFlush}};
}

Diagnosis checkPeerWaitTooShort(const RepeatedNotification& repeat)
{
    if (hasSameSender(repeat) || repeat.current.at - repeat.previous.at > flushRoundMax)
        return ruledOut();
    const auto order = orderSenders(repeat);
    const auto& first = order.first;
    const auto& second = order.second;
    if (second.member.empty() || !second.flushedAt)
        return inconclusive(
            formatText(I18n::tr("when %1 started to wait for its turn"), {memberDisplayName(second.member)}));
    if (wasFirstSenderPaused(repeat, order))
        return ruledOut();
    // In log files, a pause of either sender looks the same as a wait or a slow receiver.
    const auto mayHaveBeenPaused = [&](const SentNotification& sent) {
        return repeat.cluster.mayBeUnidentifiedSuspect(sent.member, *second.flushedAt, repeat.current.at);
    };
    if (!second.logCheckedAt && (mayHaveBeenPaused(first) || mayHaveBeenPaused(second)))
        return inconclusive(I18n::tr("whether one of them was suspended"));
    const auto entryArrival = entryArrivalTime(repeat.history, first, second.member);
    const auto arrived = entryArrival.value_or(first.at); // a lower bound if the arrival is not logged
    if (repeat.cluster.wasStarted(second.member, first.at, *second.flushedAt))
        return ruledOut(); // the restart makes earlier gossip irrelevant
    const auto wait = estimatePeerWait(order, arrived);
    if (entryArrival &&
        (second.logCheckedAt ? *entryArrival < wait.logCheckedAt : *entryArrival + timingTolerance < wait.logCheckedAt))
        return ruledOut(formatText(I18n::tr("The log entry of %1 had arrived when %2 checked"),
            {memberDisplayName(first.member), second.member}));
    if (!entryArrival && !first.senderError && wait.logCheckedAt > first.at + gossipDelayTolerance(second))
        return inconclusive(formatText(
            I18n::tr("whether the log entry of %1 had reached %2"), {memberDisplayName(first.member), second.member}));
    // Only the first of a cluster does not wait, so the two may as well have been apart, or in the other order.
    if (!second.logCheckedAt && !order.secondPosition && wait.duration < std::chrono::milliseconds{500})
        return inconclusive(formatText(I18n::tr("why %1 did not wait for its turn"), {second.member}));
    const auto& receiver = repeat.history.target.receiver;
    const bool isFailing = wasFailing(repeat, order);
    Diagnosis out{.applies = Certainty::Yes,
        .summary = formatText(&second == &repeat.current ? I18n::tr("%1 came because %2 %3, and %4.")
                                                         : I18n::tr("Two notifications came because %2 %3, and %4."),
            {notificationSubject(repeat), second.member, describePeerWait(wait, order, !isFailing),
                isFailing ? describeFailedAttempts(receiver, order) : describeFirstSenderDelay(receiver, order, wait)}),
        .details =
            formatText(I18n::tr("When %1 checked its notification log, the entry of %2 had not arrived yet. So %1 "
                                "sent its own notification: two are better than none."),
                {second.member, memberDisplayName(first.member)}),
        .inferredEvents = {makeMissedEntryEvent(order, wait)}};
    if (!first.receiverNode.empty() && (first.senderError || first.at > wait.logCheckedAt))
        out.brief = formatText(
            I18n::tr("When the log was read, %1 had not accepted any notification yet."), {first.receiverNode});
    if (isFailing) {
        out.advice = I18n::tr("A receiver can be down for longer than any --cluster.peer-timeout.") + " " +
            expectDuplicatesAdvice();
    } else if (order.secondPosition != 0) { // no flag makes position 0 wait
        out.advice = peerTimeoutAdvice(order, wait);
        // only a slow receiver can be reproduced
        if (first.isAwaitingResponse || !order.firstResponseTime || *order.firstResponseTime >= wait.duration)
            out.reproduction = makeReproductionSettings(repeat, order, wait.duration, arrived);
    }
    return out;
}

Diagnosis checkSenderPaused(const RepeatedNotification& repeat)
{
    if (hasSameSender(repeat))
        return ruledOut();
    const auto order = orderSenders(repeat);
    const auto& first = order.first;
    const auto& second = order.second;
    if (!wasFirstSenderPaused(repeat, order))
        return second.logCheckedAt ? ruledOut() : inconclusive(I18n::tr("whether one of them was suspended"));
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("Two notifications came because %1 was suspended or overloaded when it had to "
                                       "notify, and finished later."),
            {first.member}),
        .details = formatText(I18n::tr("Meanwhile, %1 found no log entry and notified the receiver, too."),
            {memberDisplayName(second.member)}),
        .advice =
            formatText(I18n::tr("Find out what stopped %1 for so long. Common causes are a virtual machine that was "
                                "moved or saved, an overloaded processor, and a disk that did not answer."),
                {first.member})};
}

} // namespace halab::explain::diagnoses
