// Diagnoses repeats whose sender could not know about the previous notification.

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/troubles.h"
#include "explain/turns.h"
#include "explain/words.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::explain::rulings {

namespace cluster_detail {

/// Returns true if every member restarted between the two notifications, so that none could pass on the entry.
bool haveAllForgotten(const Repeat& repeat)
{
    return std::ranges::all_of(repeat.record.members, [&](const auto& one) {
        return one.second.hasLog && repeat.cluster.wasStarted(one.first, repeat.before.at, repeat.again.at);
    });
}

/// Returns true if no clean stop or disk wipe preceded `start`. The notification log is saved only periodically and at
/// shutdown, so a crash loses recent entries even with a persistent disk.
bool hasCrashed(const Repeat& repeat, const Fact& start)
{
    const auto happened = [&](What what) {
        return repeat.cluster.first(what, start.member, repeat.before.at, start.at + Duration{1}) != nullptr;
    };
    return !happened(What::Stopping) && !happened(What::Wiped);
}

std::string crashWords()
{
    return Words::tr("An Alertmanager saves its notification log only every 15 minutes and when it is stopped. So it "
                     "had lost the latest entries.");
}

std::string restartAdvice(const Repeat& repeat, const Fact& start)
{
    const auto failedToSave = [&](const Fact& fact) {
        return fact.what == What::SaveFailed && fact.member == start.member && fact.at >= repeat.before.at &&
            fact.at <= start.at;
    };
    if (std::ranges::any_of(repeat.record.facts, failedToSave))
        return saveAdvice();
    return hasCrashed(repeat, start)
        ? filled(Words::tr("Find out what ended %1, such as the memory limit of its container. In a cluster, the other "
                           "Alertmanagers keep the notification log."),
              {start.member})
        : Words::tr("Keep --storage.path on a disk that survives a restart of the process or its container.");
}

std::string withoutGossip()
{
    return Words::tr("Without gossip, an Alertmanager does not know what the others have sent. So each one notifies "
                     "every receiver.");
}

} // namespace cluster_detail

Ruling unconfirmed(const Repeat& repeat)
{
    const auto& before = repeat.before;
    if (!before.failure)
        return no();
    const auto& error = *before.failure;
    auto answer = Words::tr("%1 came because the one before it had failed for %2, although it arrived: %3");
    if (error.empty())
        answer = Words::tr("%1 came because %2 was killed before it got the answer to the one before.");
    else if (error.ends_with("context canceled"))
        answer = Words::tr("%1 came because %2 was stopped or reloaded before it got the answer to the one before.");
    return {.is = Answer::Yes,
        .answer = filled(answer, {theMessage(repeat), before.member, error}),
        .because = Words::tr("An Alertmanager only notes a notification in its log once the receiver has confirmed it. "
                             "Without this entry, the notification is sent again."),
        .advice = expectDuplicates()};
}

Ruling forgotten(const Repeat& repeat)
{
    using namespace cluster_detail;
    const auto& member = repeat.again.member;
    const auto looked = repeat.again.looked.value_or(repeat.again.at);
    const auto knew = entryArrived(repeat.history, repeat.before, member);
    const auto* start = repeat.cluster.first(What::Started, member, knew.value_or(repeat.before.at), looked);
    if (start == nullptr)
        return isOneMember(repeat) ? unknown(filled(Words::tr("why %1 sent it again"), {member})) : no();
    if (!knew) // the sender never had the entry, so check how its writer lost it
        start = repeat.cluster.first(What::Started, repeat.before.member, repeat.before.at, looked);
    if (start == nullptr)
        return no();
    const bool isCrash = hasCrashed(repeat, *start);
    // In a trace, the sender's reason shows whether it had no entry at all.
    if (repeat.again.looked && !isCrash && repeat.again.reason != reason::firstNotification &&
        repeat.cluster.first(What::Wiped, start->member, repeat.before.at, looked) == nullptr)
        return no();
    if (repeat.record.members.size() > 1 && haveAllForgotten(repeat))
        return {.is = Answer::Yes,
            .answer =
                filled(Words::tr("%1 came because all Alertmanagers had restarted without their notification logs."),
                    {theMessage(repeat)}),
            .because = isCrash ? crashWords() : Words::tr("None of them knew what had already been sent."),
            .advice = restartAdvice(repeat, *start)};
    if (!knew)
        return no();
    return {.is = Answer::Yes,
        .answer = filled(isCrash ? Words::tr("%1 came because %2 had crashed or was killed, and started again.")
                                 : Words::tr("%1 came because %2 had restarted without its notification log."),
            {theMessage(repeat), member}),
        .because =
            isCrash ? crashWords() : Words::tr("It no longer knew what had been sent, and no peer told it in time."),
        .advice = restartAdvice(repeat, *start)};
}

Ruling apart(const Repeat& repeat)
{
    using namespace cluster_detail;
    if (isOneMember(repeat))
        return no();
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    if (const auto came = entryArrived(repeat.history, before, again.member); came && *came <= again.at)
        return no(Words::tr("The two saw each other"));
    const auto flushed = again.flushed.value_or(again.at);
    const auto there = repeat.cluster.saw(again.member, before.member, flushed);
    if (there == Answer::No && repeat.cluster.wasDown(before.member, flushed))
        return {.is = Answer::Yes,
            .answer =
                filled(Words::tr("%1 came because %2 was no longer running, and its log entry had not reached %3."),
                    {theMessage(repeat), before.member, again.member}),
            .because = Words::tr("Only a running Alertmanager can pass on what it has sent.")};
    // The previous sender's view is irrelevant if the current sender started later.
    const auto back = repeat.cluster.wasStarted(again.member, before.flushed.value_or(before.at), flushed)
        ? Answer::Unknown
        : repeat.cluster.saw(before.member, again.member, before.flushed.value_or(before.at));
    if (there != Answer::No && back != Answer::No) {
        const auto size = repeat.cluster.size(again.member, again.at);
        return there == Answer::Yes || back == Answer::Yes
            ? no(size ? filled(Words::tr("The two saw each other, in a cluster of %1"), {std::to_string(*size)})
                      : Words::tr("The two saw each other"))
            : unknown(Words::tr("whether the Alertmanagers saw each other"));
    }
    const auto& blind = there == Answer::No ? again : before;
    const auto& unseen = there == Answer::No ? before : again;
    const auto began = blind.flushed.value_or(blind.at);
    if (const auto* link = repeat.cluster.badLink(before.member, again.member, began, began);
        link != nullptr && link->isCut)
        return {.is = Answer::Yes,
            .answer = filled(Words::tr("%1 came because the link from %2 to %3 was cut."),
                {theMessage(repeat), before.member, again.member}),
            .because = withoutGossip(),
            .brief = Words::tr("The link between them was cut."),
            .advice = networkAdvice()};
    if (const auto lost = repeat.cluster.lostSince(blind.member, unseen.member, began))
        return {.is = Answer::Yes,
            .answer = filled(Words::tr("%1 came because %2 had lost contact with %3 %4 earlier."),
                {theMessage(repeat), blind.member, unseen.member, formatHumanDuration(began - *lost)}),
            .because = withoutGossip(),
            .advice = networkAdvice()};
    const auto* failure = repeat.cluster.joinFailure(blind.member, began);
    if (failure == nullptr)
        failure = repeat.cluster.joinFailure(unseen.member, began);
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("%1 came because %2 did not see %3 in its cluster."),
            {theMessage(repeat), memberWords(blind.member), memberWords(unseen.member)}),
        .because = withoutGossip(),
        .advice = failure != nullptr
            ? joinAdvice(*failure)
            : Words::tr("List all Alertmanagers in --cluster.peer on each of them, and open port 9094 between them "
                        "for TCP and UDP.")};
}

} // namespace halab::explain::rulings
