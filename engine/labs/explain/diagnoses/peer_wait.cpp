#include "explain/diagnoses/peer_wait.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/formatting.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace halab::explain {

namespace {

std::optional<int> senderPosition(const RepeatedNotification& repeat, const SentNotification& notification)
{
    return repeat.cluster.position(
        notification.member, notification.logCheckedAt.value_or(notification.flushedAt.value_or(notification.at)));
}

/// Returns how long the receiver took to respond to `notification`, or std::nullopt if unknown. If the sending
/// Alertmanager did not wait for peers, the time from the flush to the notification serves as a fallback.
std::optional<Duration> responseTimeOf(const RepeatedNotification& repeat, const SentNotification& notification)
{
    if (notification.logCheckedAt)
        return notification.at - *notification.logCheckedAt;
    if (notification.responseTime || !notification.flushedAt)
        return notification.responseTime;
    return senderPosition(repeat, notification).value_or(0) == 0
        ? std::optional(notification.at - *notification.flushedAt)
        : std::nullopt;
}

/// Returns the receiver's response time for `notification`. Some logs do not separate the response time from the
/// sender's peer wait. The value is then borrowed from the closest notification with a known response time. Returns
/// std::nullopt if there is no such notification within flushRoundMax.
std::optional<Duration> estimateResponseTime(const RepeatedNotification& repeat, const SentNotification& notification)
{
    auto out = responseTimeOf(repeat, notification);
    auto distance = flushRoundMax;
    for (const auto& other : repeat.previousHistory.notifications)
        if (const auto gap = std::chrono::abs(other.at - notification.at);
            !responseTimeOf(repeat, notification) && gap < distance && responseTimeOf(repeat, other)) {
            out = responseTimeOf(repeat, other);
            distance = gap;
        }
    return out;
}

} // namespace

SenderOrder orderSenders(const RepeatedNotification& repeat)
{
    const auto previousPosition = senderPosition(repeat, repeat.previous);
    const auto currentPosition = senderPosition(repeat, repeat.current);
    const auto began = repeat.current.logCheckedAt ? repeat.current.logCheckedAt : repeat.current.flushedAt;
    const bool isReversed = previousPosition && currentPosition && *currentPosition < *previousPosition &&
        began <= repeat.previous.at + gossipDelayTolerance(repeat.current);
    const auto& first = isReversed ? repeat.current : repeat.previous;
    return {.first = first,
        .second = isReversed ? repeat.previous : repeat.current,
        .secondPosition = isReversed ? previousPosition : currentPosition,
        .firstResponseTime = estimateResponseTime(repeat, first)};
}

namespace {

bool isResolvedFlush(const HistoryEvent& flush)
{
    return flush.isAllResolved.value_or(
        !flush.alerts.empty() && std::ranges::none_of(flush.alerts, &AlertRef::isFiring));
}

} // namespace

const HistoryEvent* findPreviousFlush(const RepeatedNotification& repeat, const HistoryEvent& flush)
{
    const auto& events = repeat.history.events;
    const auto found = std::find_if(std::make_reverse_iterator(std::ranges::lower_bound(events, &flush)), events.rend(),
        [&](const HistoryEvent* event) {
            return event->kind == HistoryEventKind::Flushed && event->member == flush.member;
        });
    // A group's timer restarts after a reload, and after all its alerts were resolved.
    const auto* loaded = repeat.cluster.lastStartOrReload(flush.member, flush.at);
    return found == events.rend() || isResolvedFlush(**found) || (loaded != nullptr && loaded->at > (*found)->at)
        ? nullptr
        : *found;
}

bool hasSameSender(const RepeatedNotification& repeat)
{
    return !repeat.previous.member.empty() && repeat.previous.member == repeat.current.member;
}

Duration gossipDelayTolerance(const SentNotification& notification)
{
    return notification.logCheckedAt ? Duration(timingTolerance) / 2 : timingTolerance;
}

bool senderHadPreviousEntry(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    const auto checkedAt = current.logCheckedAt.value_or(current.at);
    const auto entryArrival = entryArrivalTime(repeat.history, repeat.previous, current.member);
    // A gossiped entry with the same timestamp as the check is too late. After a pause, a member checks its
    // notification log before it reads gossip.
    return entryArrival && (*entryArrival < checkedAt || (*entryArrival == checkedAt && hasSameSender(repeat))) &&
        !repeat.cluster.wasStarted(current.member, *entryArrival, checkedAt);
}

std::optional<Time> entryArrivalTime(
    const GroupHistory& history, const SentNotification& notification, const std::string& member)
{
    if (!member.empty() && member == notification.member)
        return notification.isAwaitingResponse || notification.senderError ? std::nullopt
                                                                           : std::optional(notification.at);
    const auto begin =
        std::ranges::lower_bound(history.events, notification.at - timingTolerance, {}, &HistoryEvent::at);
    for (auto it = begin; it != history.events.end() && (*it)->at < notification.at + flushRoundMax; ++it)
        if ((*it)->kind == HistoryEventKind::EntryReceived && (*it)->member == member && (*it)->entry &&
            notification.entry && (*it)->entry->at == notification.entry->at)
            return (*it)->at;
    return std::nullopt;
}

std::string PeerWaitEstimate::qualifierText() const
{
    if (precision == Precision::Exact)
        return {};
    return precision == Precision::Approximate ? I18n::tr("about ", "a time") : I18n::tr("less than ", "a time");
}

PeerWaitEstimate estimatePeerWait(const SenderOrder& order, Time arrived)
{
    using Precision = PeerWaitEstimate::Precision;
    const auto& second = order.second;
    if (second.logCheckedAt)
        return {.duration = second.peerWait.value_or(Duration{}),
            .logCheckedAt = *second.logCheckedAt,
            .precision = Precision::Exact,
            .evidence = I18n::tr("recorded as an event")};
    const auto inferred = [&](Duration duration, Precision precision, std::string evidence) {
        return PeerWaitEstimate{.duration = duration,
            .logCheckedAt = *second.flushedAt + duration,
            .precision = precision,
            .evidence = std::move(evidence)};
    };
    const auto total = second.at - *second.flushedAt;
    if (second.responseTime)
        return inferred(std::max(total - *second.responseTime, Duration{}), Precision::Exact,
            formatText(I18n::tr("from its flush to its notification, minus %1 for the receiver's answer"),
                {formatHumanDuration(*second.responseTime)}));
    if (const auto& responseTime = order.firstResponseTime; responseTime && *responseTime <= total)
        return inferred(total - *responseTime, Precision::Approximate,
            formatText(
                I18n::tr("%1 from its flush to its notification, minus %2 for the receiver's answer to the other one"),
                {formatHumanDuration(total), formatHumanDuration(*responseTime)}));
    return inferred(std::min(arrived, second.at) - *second.flushedAt, Precision::UpperBound,
        I18n::tr("its notification was already on its way when the entry arrived"));
}

InferredEvent makeMissedEntryEvent(const SenderOrder& order, const PeerWaitEstimate& wait)
{
    return {.at = wait.logCheckedAt,
        .member = order.second.member,
        .description = formatText(I18n::tr("%1waited %2%3, found no log entry"),
            {(order.secondPosition ? formatText(I18n::tr("position %1: "), {std::to_string(*order.secondPosition)})
                                   : std::string()),
                wait.qualifierText(), formatHumanDuration(wait.duration)}),
        .evidence = wait.evidence,
        .isObserved = order.second.logCheckedAt.has_value()};
}

bool wasFirstSenderPaused(const RepeatedNotification& repeat, const SenderOrder& order)
{
    static constexpr Duration delayMin = std::chrono::seconds{2};
    const auto& first = order.first;
    const auto& second = order.second;
    const auto from = std::min(first.flushedAt.value_or(first.at), second.flushedAt.value_or(second.at));
    if (second.logCheckedAt) // a trace records pauses directly
        return first.at > *second.logCheckedAt &&
            repeat.cluster.findPause(first.member, *second.logCheckedAt, *second.logCheckedAt) != nullptr;
    const auto missed = repeat.cluster.countUnresponsive(first.member, from, first.at);
    // A pause of the sender inflates the logged duration of a request in flight.
    const auto responseTime = missed > 1 ? Duration{} : first.responseTime.value_or(Duration{});
    // A paused member suspects its peers only after resuming, whereas partitioned members suspect each other
    // throughout.
    return !first.member.empty() && first.at - from - responseTime > delayMin && missed > 0 &&
        !repeat.cluster.wasUnresponsive(second.member, from, first.at - timingTolerance);
}

} // namespace halab::explain
