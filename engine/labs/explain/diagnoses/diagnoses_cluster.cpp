// Diagnoses repeats whose sender could not know about the previous notification.

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/logged_problems.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"
#include "explain/send_error.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>

namespace halab::explain::diagnoses {

namespace {

/// Returns true if every Alertmanager restarted between the original notification and its repeat. No peer was then left
/// to pass on the notification log entry.
bool haveAllRestarted(const RepeatedNotification& repeat)
{
    return std::ranges::all_of(repeat.clusterHistory.members, [&](const auto& entry) {
        return entry.second.hasLog && repeat.cluster.wasStarted(entry.first, repeat.previous.at, repeat.current.at);
    });
}

/// Returns true if the Alertmanager appears to have crashed before the start event `start`. That is the case if it had
/// neither a clean stop nor a disk wipe since the previous notification. A crash loses recent notification log entries
/// even with a persistent disk, because that log is saved only periodically and at shutdown.
bool hasCrashed(const RepeatedNotification& repeat, const HistoryEvent& start)
{
    const auto happened = [&](HistoryEventKind kind) {
        return repeat.cluster.firstLifecycleEvent(kind, start.member, repeat.previous.at, start.at + Duration{1}) !=
            nullptr;
    };
    return !happened(HistoryEventKind::Stopping) && !happened(HistoryEventKind::Wiped);
}

std::string crashExplanation()
{
    return I18n::tr("An Alertmanager saves its notification log only when it is stopped, and by default every 15 "
                    "minutes. So it had lost the latest entries.");
}

std::string restartAdvice(const RepeatedNotification& repeat, const HistoryEvent& start)
{
    const auto failedToSave = [&](const HistoryEvent& event) {
        return event.kind == HistoryEventKind::SaveFailed && event.member == start.member &&
            event.at >= repeat.previous.at && event.at <= start.at;
    };
    if (std::ranges::any_of(repeat.clusterHistory.events, failedToSave))
        return saveAdvice();
    return hasCrashed(repeat, start)
        ? formatText(
              I18n::tr("Find out what ended %1, such as the memory limit of its container. In a cluster, the other "
                       "Alertmanagers keep the notification log."),
              {start.member})
        : I18n::tr("Keep --storage.path on a disk that survives a restart of the process or its container.");
}

std::string noGossipExplanation()
{
    return I18n::tr("Without gossip, an Alertmanager does not know what the others have sent. So each one notifies "
                    "every receiver.");
}

/// Returns the copy of `repeat.previous` that the sender of `repeat.current` sent itself, or nullptr. There is one if
/// several Alertmanagers notified in the same round, as in a split cluster.
const SentNotification* findOwnCopy(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    if (hasSameSender(repeat) || repeat.current.member.empty())
        return nullptr;
    for (const auto* later = &previous; later != repeat.history.notifications.data(); --later) {
        const auto& copy = *std::prev(later);
        if (copy.member == previous.member || previous.at - copy.at > flushRoundMax || copy.alerts != previous.alerts ||
            copy.isAllResolved != previous.isAllResolved || copy.reason != previous.reason)
            break;
        if (copy.member == repeat.current.member)
            return &copy;
    }
    return nullptr;
}

/// Checks whether the notification log entry of `repeat.previous` was lost in a restart.
Diagnosis checkEntryLost(const RepeatedNotification& repeat)
{
    const auto& member = repeat.current.member;
    const auto checkedAt = repeat.current.logCheckedAt.value_or(repeat.current.at);
    const auto entryKnownAt = entryArrivalTime(repeat.history, repeat.previous, member);
    const auto* start = repeat.cluster.firstLifecycleEvent(
        HistoryEventKind::Started, member, entryKnownAt.value_or(repeat.previous.at), checkedAt);
    if (start == nullptr)
        return hasSameSender(repeat) ? inconclusive(formatText(I18n::tr("why %1 sent it again"), {member}))
                                     : ruledOut();
    if (!entryKnownAt) // the sender never had the entry, so check how its writer lost it
        start = repeat.cluster.firstLifecycleEvent(
            HistoryEventKind::Started, repeat.previous.member, repeat.previous.at, checkedAt);
    if (start == nullptr)
        return ruledOut();
    const bool isCrash = hasCrashed(repeat, *start);
    // In a trace, the sender's reason shows whether it had no entry at all.
    if (repeat.current.logCheckedAt && !isCrash && repeat.current.reason != reason::firstNotification &&
        repeat.cluster.firstLifecycleEvent(HistoryEventKind::Wiped, start->member, repeat.previous.at, checkedAt) ==
            nullptr)
        return ruledOut();
    if (repeat.clusterHistory.members.size() > 1 && haveAllRestarted(repeat))
        return {.applies = Certainty::Yes,
            .summary =
                formatText(I18n::tr("%1 came because all Alertmanagers had restarted without their notification logs."),
                    {notificationSubject(repeat)}),
            .details = isCrash ? crashExplanation() : I18n::tr("None of them knew what had already been sent."),
            .advice = restartAdvice(repeat, *start)};
    if (!entryKnownAt)
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary = formatText(isCrash ? I18n::tr("%1 came because %2 had crashed or was killed, and started again.")
                                      : I18n::tr("%1 came because %2 had restarted without its notification log."),
            {notificationSubject(repeat), member}),
        .details = isCrash ? crashExplanation()
                           : I18n::tr("It no longer knew what had been sent, and no peer told it in time."),
        .advice = restartAdvice(repeat, *start)};
}

} // namespace

Diagnosis checkUnconfirmed(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    if (!previous.senderError)
        return ruledOut();
    const auto& error = *previous.senderError;
    auto summary = I18n::tr("%1 came because the one before it had failed for %2, although it arrived: %3");
    if (error.empty())
        summary = I18n::tr("%1 came because %2 was killed before it got the answer to the one before.");
    else if (isCancellation(error))
        summary = I18n::tr("%1 came because %2 was stopped or reloaded before it got the answer to the one before.");
    return {.applies = Certainty::Yes,
        .summary = formatText(summary, {notificationSubject(repeat), previous.member, error}),
        .details = I18n::tr("An Alertmanager only notes a notification in its log once the receiver has confirmed it. "
                            "Without this entry, the notification is sent again."),
        .advice = expectDuplicatesAdvice()};
}

Diagnosis checkClocksDiffer(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    if (!previous.sent || !previous.sent->isEntryAhead || previous.alerts != repeat.current.alerts ||
        previous.isAllResolved != repeat.current.isAllResolved)
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary = formatText(
            I18n::tr("%1 came because an Alertmanager has or had a wrong clock."), {notificationSubject(repeat)}),
        .details =
            formatText(I18n::tr("The notification log of %1 has an entry that is dated in the future. That entry stays "
                                "the newest, so %1 cannot log what it sends. It notifies again at every flush."),
                {previous.member}),
        .advice = I18n::tr("Synchronize the clocks of all servers, for example with NTP.")};
}

Diagnosis checkNflogLost(const RepeatedNotification& repeat)
{
    auto out = checkEntryLost(repeat);
    const auto* own = out.applies == Certainty::Yes ? nullptr : findOwnCopy(repeat);
    const auto& member = repeat.current.member;
    if (own == nullptr || !repeat.cluster.wasStarted(member, repeat.previous.at, repeat.current.at))
        return out;
    auto lost = checkEntryLost({.clusterHistory = repeat.clusterHistory,
        .cluster = repeat.cluster,
        .receivedAlerts = repeat.receivedAlerts,
        .history = repeat.history,
        .previousHistory = repeat.history,
        .previous = *own,
        .current = repeat.current,
        .number = repeat.number});
    if (lost.applies != Certainty::Yes)
        return out;
    lost.details = formatText(I18n::tr("%1 had already sent this notification itself."), {member}) + " " + lost.details;
    for (const auto* event : {own->flush, own->sent})
        if (event != nullptr)
            lost.events.push_back(event);
    return lost;
}

Diagnosis checkNotConnected(const RepeatedNotification& repeat)
{
    if (hasSameSender(repeat))
        return ruledOut();
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    if (const auto entryArrival = entryArrivalTime(repeat.history, previous, current.member);
        entryArrival && *entryArrival <= current.at)
        return ruledOut(I18n::tr("Both still listed each other as peers"));
    const auto flushed = current.flushedAt.value_or(current.at);
    const auto sawPrevious = repeat.cluster.sawPeer(current.member, previous.member, flushed);
    if (sawPrevious == Certainty::No && repeat.cluster.wasDown(previous.member, flushed))
        return {.applies = Certainty::Yes,
            .summary =
                formatText(I18n::tr("%1 came because %2 was no longer running, and its log entry had not reached %3."),
                    {notificationSubject(repeat), previous.member, current.member}),
            .details = I18n::tr("Only a running Alertmanager can pass on what it has sent.")};
    // The previous sender's view is irrelevant if the current sender started later.
    const auto sawCurrent = repeat.cluster.wasStarted(current.member, previous.flushedAt.value_or(previous.at), flushed)
        ? Certainty::Unknown
        : repeat.cluster.sawPeer(previous.member, current.member, previous.flushedAt.value_or(previous.at));
    if (sawPrevious != Certainty::No && sawCurrent != Certainty::No) {
        const auto size = repeat.cluster.size(current.member, current.at);
        return sawPrevious == Certainty::Yes || sawCurrent == Certainty::Yes
            ? ruledOut(size ? formatText(I18n::tr("Both still listed each other as peers, in a cluster of %1"),
                                  {std::to_string(*size)})
                            : I18n::tr("The two saw each other"))
            : inconclusive(I18n::tr("whether the Alertmanagers saw each other"));
    }
    const auto& observer = sawPrevious == Certainty::No ? current : previous;
    const auto& unseen = sawPrevious == Certainty::No ? previous : current;
    const auto began = observer.flushedAt.value_or(observer.at);
    if (const auto* link = repeat.cluster.findFaultyLink(previous.member, current.member, began, began);
        link != nullptr && link->isCut)
        return {.applies = Certainty::Yes,
            .summary = formatText(I18n::tr("%1 came because the link from %2 to %3 was cut."),
                {notificationSubject(repeat), previous.member, current.member}),
            .details = noGossipExplanation(),
            .brief = I18n::tr("The link between them was cut."),
            .advice = networkAdvice()};
    if (const auto lost = repeat.cluster.lostSince(observer.member, unseen.member, began))
        return {.applies = Certainty::Yes,
            .summary = formatText(I18n::tr("%1 came because %2 had lost contact with %3 %4 earlier."),
                {notificationSubject(repeat), observer.member, unseen.member, formatHumanDuration(began - *lost)}),
            .details = noGossipExplanation(),
            .advice = networkAdvice()};
    const auto* failure = repeat.cluster.findJoinFailure(observer.member, began);
    if (failure == nullptr)
        failure = repeat.cluster.findJoinFailure(unseen.member, began);
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 came because %2 did not see %3 in its cluster."),
            {notificationSubject(repeat), memberDisplayName(observer.member), memberDisplayName(unseen.member)}),
        .details = noGossipExplanation(),
        .advice = failure != nullptr
            ? joinAdvice(*failure)
            : I18n::tr("List all Alertmanagers in --cluster.peer on each of them. Open the cluster port (9094 by "
                       "default) between them for TCP and UDP.")};
}

} // namespace halab::explain::diagnoses
