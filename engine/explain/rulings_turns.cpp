// Diagnoses duplicates sent because one member's peer wait ended before the other had finished notifying.

#include "alertmanager/defaults.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/turns.h"
#include "explain/words.h"

#include <algorithm>
#include <chrono>

namespace halab::explain::rulings {

namespace short_turn_detail {

using std::chrono::seconds;

/// Returns true if failed attempts delayed the first sender. No peer timeout is then known to be long enough.
bool wasFailing(const Repeat& repeat, const Turns& turns)
{
    const auto& first = turns.first;
    const auto& facts = repeat.history.facts;
    const auto from = std::min(first.flushed.value_or(first.at), *turns.second.flushed);
    const auto begin = std::ranges::lower_bound(facts, from, {}, &Fact::at);
    return first.attempts > 1 || first.failure || std::any_of(begin, facts.end(), [&](const Fact* fact) {
        return fact->what == What::AttemptFailed && fact->member == first.member && fact->at <= first.at;
    });
}

std::string waitWords(const Wait& wait, const Turns& turns, bool isToBlame)
{
    if (turns.second.looked ? wait.span == Duration{} : turns.position == 0)
        return Words::tr("did not wait");
    const bool isShort = turns.position && wait.span + slack < alertmanager::defaultPeerTimeout * *turns.position;
    const bool isBound = wait.nearly == Words::tr("less than ", "a time");
    return filled(isToBlame && isShort && !isBound ? Words::tr("waited only %1%2 for its turn")
                                                   : Words::tr("waited %1%2 for its turn"),
        {wait.nearly, formatHumanDuration(wait.span)});
}

std::string failureWords(const std::string& receiver, const Turns& turns)
{
    const auto& first = turns.first;
    if (turns.answer && first.attempts > 1 && !first.failure)
        return filled(Words::tr("%1 accepted the notification of %2 only after %3, on attempt %4"),
            {receiver, memberWords(first.member), formatHumanDuration(*turns.answer), std::to_string(first.attempts)});
    return filled(Words::tr("an attempt of %1 to notify %2 failed"), {memberWords(first.member), receiver});
}

/// Describes what took longer than the second sender's peer wait.
std::string delayWords(const std::string& receiver, const Turns& turns, const Wait& wait)
{
    const auto& first = turns.first;
    const auto member = memberWords(first.member);
    const auto flushed = *turns.second.flushed;
    if (first.flushed > wait.looked)
        return filled(
            Words::tr("%1 flushed the group %2 later"), {member, formatHumanDuration(*first.flushed - flushed)});
    if (!turns.answer || first.isOpen)
        return filled(Words::tr("the notification of %1 was not delivered yet"), {member});
    if (*turns.answer >= wait.span && first.at > wait.looked)
        return filled(Words::tr("%1 took %2 to answer %3"), {receiver, formatHumanDuration(*turns.answer), member});
    if (first.at > wait.looked)
        return filled(Words::tr("%1 answered %2 only %3 after that flush"),
            {receiver, member, formatHumanDuration(first.at - flushed)});
    return filled(Words::tr("the log entry of %1 was still on its way"), {member});
}

/// Rounds to a positive multiple of `step`. Peer timeouts are whole or half seconds in practice, but logged times
/// include scheduling jitter.
Duration rounded(Duration span, Duration step) { return std::max(step, (span + step / 2) / step * step); }

Replay replayOf(const Repeat& repeat, const Turns& turns, Duration waited, Time arrived)
{
    const int position = std::max(turns.position.value_or(1), 1);
    const auto needed = (arrived - *turns.second.flushed) / position;
    const auto& alerts = repeat.again.alerts;
    return {.members = static_cast<std::size_t>(position) + 1,
        .turn = rounded(waited / position, std::chrono::milliseconds{500}),
        .better = needed < alertmanager::defaultPeerTimeout ? alertmanager::defaultPeerTimeout
                                                            : rounded(needed + seconds{5}, seconds{5}),
        .answer = rounded(turns.answer.value_or(seconds{3}), std::chrono::milliseconds{500}),
        .alert = alerts.empty() ? std::string() : alerts.front().name};
}

/// Returns advice on --cluster.peer-timeout using this notification's times. The entry is written when the receiver
/// responds.
std::string turnAdvice(const Turns& turns, const Wait& wait)
{
    static const std::string flag = "--cluster.peer-timeout";
    const auto& first = turns.first;
    const auto& second = turns.second;
    const auto due = *second.flushed + alertmanager::defaultPeerTimeout * turns.position.value_or(1);
    if (first.isOpen)
        return filled(Words::tr("Set %1 to more time than the receiver needs to answer."), {flag});
    if (first.at + slack < due && wait.looked + slack < due)
        return filled(Words::tr("Keep the default of %1, 15s, or use a longer time if your receivers are slow. %2 "
                                "would then have checked its log %3 after the entry was written."),
            {flag, second.member, formatHumanDuration(due - first.at)});
    return filled(Words::tr("Raise %1, so that %2 waits clearly longer than %3. The entry was written that long after "
                            "its flush."),
        {flag, second.member, formatHumanDuration(first.at - *second.flushed)});
}

} // namespace short_turn_detail

Ruling shortTurn(const Repeat& repeat)
{
    using namespace short_turn_detail;
    if (isOneMember(repeat) || repeat.again.at - repeat.before.at > oneRound)
        return no();
    const auto turns = turnsOf(repeat);
    const auto& first = turns.first;
    const auto& second = turns.second;
    if (second.member.empty() || !second.flushed)
        return unknown(filled(Words::tr("when %1 started to wait for its turn"), {memberWords(second.member)}));
    if (hasSlept(repeat, turns))
        return no();
    const auto came = entryArrived(repeat.history, first, second.member);
    const auto arrived = came.value_or(first.at); // a lower bound if the arrival is not logged
    if (repeat.cluster.wasStarted(second.member, first.at, *second.flushed))
        return no(); // the restart makes earlier gossip irrelevant
    const auto wait = waitOf(turns, arrived);
    if (came && (second.looked ? *came < wait.looked : *came + slack < wait.looked))
        return no(filled(
            Words::tr("The log entry of %1 had arrived when %2 checked"), {memberWords(first.member), second.member}));
    if (!came && !first.failure && wait.looked > first.at + gossipTime(second))
        return unknown(filled(
            Words::tr("whether the log entry of %1 had reached %2"), {memberWords(first.member), second.member}));
    const auto& receiver = repeat.history.target.receiver;
    const bool isFailing = wasFailing(repeat, turns);
    Ruling out{.is = Answer::Yes,
        .answer = filled(&second == &repeat.again ? Words::tr("%1 came because %2 %3, and %4.")
                                                  : Words::tr("Two notifications came because %2 %3, and %4."),
            {theMessage(repeat), second.member, waitWords(wait, turns, !isFailing),
                isFailing ? failureWords(receiver, turns) : delayWords(receiver, turns, wait)}),
        .because = filled(Words::tr("When %1 checked its notification log, the entry of %2 had not arrived yet. So %1 "
                                    "sent its own notification: two are better than none."),
            {second.member, memberWords(first.member)}),
        .conclusions = {lookedInVain(turns, wait)}};
    if (!first.to.empty() && (first.failure || first.at > wait.looked))
        out.brief = filled(Words::tr("%1 had not accepted any notification yet, so there was no entry."), {first.to});
    if (isFailing) {
        out.advice =
            Words::tr("A receiver can be down for longer than any --cluster.peer-timeout.") + " " + expectDuplicates();
    } else if (turns.position != 0) { // no flag makes position 0 wait
        out.advice = turnAdvice(turns, wait);
        if (first.isOpen || !turns.answer || *turns.answer >= wait.span) // only a slow receiver can be reproduced
            out.replay = replayOf(repeat, turns, wait.span, arrived);
    }
    return out;
}

Ruling slept(const Repeat& repeat)
{
    if (isOneMember(repeat))
        return no();
    const auto turns = turnsOf(repeat);
    const auto& first = turns.first;
    const auto& second = turns.second;
    if (!hasSlept(repeat, turns))
        return second.looked ? no() : unknown(Words::tr("whether one of them was suspended"));
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("Two notifications came because %1 was suspended or overloaded when it had to "
                                   "notify, and finished later."),
            {first.member}),
        .because = filled(Words::tr("Meanwhile, %1 found no log entry and notified the receiver, too."),
            {memberWords(second.member)}),
        .advice = filled(Words::tr("Find out what stopped %1 for so long. Common causes are a virtual machine that was "
                                   "moved or saved, an overloaded processor, and a disk that did not answer."),
            {first.member})};
}

} // namespace halab::explain::rulings
