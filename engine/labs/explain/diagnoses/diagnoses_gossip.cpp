// Diagnoses repeats caused by a notification log entry that gossip did not deliver in time.

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"

#include <chrono>
#include <optional>

namespace halab::explain::diagnoses {

namespace {

/// A notification log entry that was not gossiped in time. A second Alertmanager checked its notification log without
/// having the entry, and sent a duplicate.
struct MissedEntry {
    SenderOrder order;
    PeerWaitEstimate wait;
    /// The time from the original notification until the sender of the duplicate checked its notification log.
    Duration entryAge{};
};

/// Returns true if the Alertmanager that sent `second` would write a log line on receiving the gossiped nflog entry for
/// `first`. That requires debug logging. The entry must also fit in one packet, which is assumed for up to 40 alerts.
bool wouldLogEntry(const RepeatedNotification& repeat, const SentNotification& first, const SentNotification& second)
{
    static constexpr std::size_t alertsMax = 40;
    const auto member = repeat.clusterHistory.members.find(second.member);
    return member != repeat.clusterHistory.members.end() && member->second.hasDebugLog &&
        first.alerts.size() <= alertsMax;
}

std::optional<MissedEntry> findMissedEntry(const RepeatedNotification& repeat)
{
    if (hasSameSender(repeat) || repeat.current.at - repeat.previous.at > flushRoundMax)
        return std::nullopt;
    const auto order = orderSenders(repeat);
    const auto& first = order.first;
    const auto& second = order.second;
    if (first.member.empty() || second.member.empty() || !second.flushedAt || !wouldLogEntry(repeat, first, second) ||
        repeat.cluster.wasStarted(second.member, first.at, second.at))
        return std::nullopt;
    const auto entryArrival = entryArrivalTime(repeat.history, first, second.member);
    auto wait = estimatePeerWait(order, entryArrival.value_or(second.at));
    const auto checkedAt = wait.logCheckedAt;
    const bool isHeldUp = repeat.cluster.findFaultyLink(first.member, second.member, first.at, checkedAt) != nullptr ||
        repeat.cluster.wasDown(first.member, checkedAt);
    if (first.senderError ||
        first.at + (isHeldUp && second.logCheckedAt ? Duration{} : gossipDelayTolerance(second)) >= checkedAt ||
        (entryArrival && (second.logCheckedAt ? *entryArrival < checkedAt : *entryArrival <= checkedAt)))
        return std::nullopt;
    return MissedEntry{.order = order, .wait = std::move(wait), .entryAge = checkedAt - first.at};
}

/// Returns true if either of the two notifying Alertmanagers logged that UDP to the other is blocked. Searches from
/// five minutes before the first notification to five minutes after the second. That margin is enough because the
/// warning recurs.
bool isUdpBlocked(const RepeatedNotification& repeat)
{
    static constexpr Duration window = std::chrono::minutes{5};
    return repeat.cluster.wasUdpBlocked(
        repeat.previous.member, repeat.current.member, repeat.previous.at - window, repeat.current.at + window);
}

/// Returns true if a lab's trace shows that UDP was blocked while the entry should have travelled. Unlike a log, a
/// trace tells when a block begins and ends, so no margin is needed.
bool isUdpBlockedInTrace(const RepeatedNotification& repeat, const MissedEntry& missed)
{
    const auto& writer = missed.order.first.member;
    const auto& reader = missed.order.second.member;
    const auto written = missed.order.first.at, checkedAt = missed.wait.logCheckedAt;
    if (const auto* link = repeat.cluster.findFaultyLink(writer, reader, written, checkedAt))
        return !link->isCut && repeat.cluster.wasUdpBlocked(writer, reader, link->at, link->at);
    return repeat.cluster.wasUdpBlocked(writer, reader, written, checkedAt);
}

/// Adds to `diagnosis` why a gossiped notification log entry arrived late, if the cause is known. Also adds matching
/// advice.
void explainGossipDelay(const RepeatedNotification& repeat, const MissedEntry& missed, Diagnosis& diagnosis)
{
    const auto& cluster = repeat.cluster;
    const auto& writer = missed.order.first.member;
    const auto& reader = missed.order.second.member;
    const auto written = missed.order.first.at, checkedAt = missed.wait.logCheckedAt;
    const auto* pause = cluster.findPause(writer, written, checkedAt);
    if (pause == nullptr)
        pause = cluster.findPause(reader, written, checkedAt);
    if (const auto* link = cluster.findFaultyLink(writer, reader, written, checkedAt)) {
        diagnosis.details = formatText(link->isCut ? I18n::tr("The link from %1 to %2 was cut.")
                                                   : I18n::tr("The link from %1 to %2 was degraded."),
            {writer, reader});
        diagnosis.brief = link->isCut ? I18n::tr("The link between them was cut.") : diagnosis.details;
        diagnosis.advice = link->isCut ? networkAdvice() : std::string();
    } else if (pause != nullptr) {
        diagnosis.details = formatText(I18n::tr("%1 was suspended in that time."), {pause->member});
        diagnosis.brief = diagnosis.details;
        diagnosis.events = {pause};
    } else if (cluster.wasDown(writer, checkedAt)) {
        diagnosis.details = formatText(I18n::tr("%1 was stopped or killed in that time."), {writer});
    } else {
        const auto until = missed.order.second.at;
        diagnosis.details =
            cluster.wasUnresponsive(writer, written, until) || cluster.wasUnresponsive(reader, written, until)
            ? I18n::tr("At that time they had lost contact: the network between them was down, or one of them was "
                       "suspended.")
            : repeat.current.source.traceEventId != 0
            ? I18n::tr("Gossip usually takes less than a second. No event shows what held it up. This page does not "
                       "see faults that an exercise has set up.")
            : I18n::tr("Gossip usually takes less than a second. HA Lab does not know what held it up.");
        diagnosis.advice = networkAdvice();
    }
}

} // namespace

Diagnosis checkUdpBlocked(const RepeatedNotification& repeat)
{
    const auto missed = findMissedEntry(repeat);
    const bool isFromTrace = repeat.current.source.traceEventId != 0;
    if (!missed || !(isFromTrace ? isUdpBlockedInTrace(repeat, *missed) : isUdpBlocked(repeat)))
        return ruledOut();
    const auto& first = missed->order.first.member;
    const auto& second = missed->order.second.member;
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 came because gossip over UDP does not get through between %2 and %3."),
            {notificationSubject(repeat), first, second}),
        .details =
            formatText(I18n::tr("They see each other over TCP, but notification logs travel over UDP. %1 checked %2 "
                                "after %3 had notified, and the log entry of %3 had not arrived."),
                {second, formatHumanDuration(missed->entryAge), first}),
        .brief = I18n::tr("UDP between them was blocked."),
        .advice = I18n::tr("Open the cluster port (9094 by default) between all Alertmanagers for UDP, not only for "
                           "TCP."),
        .inferredEvents = {makeMissedEntryEvent(missed->order, missed->wait)}};
}

Diagnosis checkGossipLost(const RepeatedNotification& repeat)
{
    const auto missed = findMissedEntry(repeat);
    if (!missed)
        return ruledOut();
    const auto& first = missed->order.first;
    const auto& second = missed->order.second;
    Diagnosis out{.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("%1 came because the log entry of %2 had not reached %3 when %3 checked, %4 later."),
                {notificationSubject(repeat), first.member, second.member, formatHumanDuration(missed->entryAge)}),
        .inferredEvents = {makeMissedEntryEvent(missed->order, missed->wait)}};
    explainGossipDelay(repeat, *missed, out);
    return out;
}

} // namespace halab::explain::diagnoses
