#include "explain/turns.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/words.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace halab::explain {

namespace turns_detail {

std::optional<int> positionOf(const Repeat& repeat, const Message& message)
{
    return repeat.cluster.position(message.member, message.looked.value_or(message.flushed.value_or(message.at)));
}

/// Returns the receiver's response time, if known. For a sender without a peer wait, it is the time since the flush.
std::optional<Duration> answerTo(const Repeat& repeat, const Message& message)
{
    if (message.looked)
        return message.at - *message.looked;
    if (message.answered || !message.flushed)
        return message.answered;
    return positionOf(repeat, message).value_or(0) == 0 ? std::optional(message.at - *message.flushed) : std::nullopt;
}

/// Returns the response time or, if a peer wait hides it, that of the nearest notification for which it is known.
std::optional<Duration> answerNear(const Repeat& repeat, const Message& message)
{
    auto out = answerTo(repeat, message);
    auto distance = oneRound;
    for (const auto& other : repeat.earlier.messages)
        if (const auto apart = std::chrono::abs(other.at - message.at);
            !answerTo(repeat, message) && apart < distance && answerTo(repeat, other)) {
            out = answerTo(repeat, other);
            distance = apart;
        }
    return out;
}

} // namespace turns_detail

Turns turnsOf(const Repeat& repeat)
{
    using namespace turns_detail;
    const auto before = positionOf(repeat, repeat.before);
    const auto again = positionOf(repeat, repeat.again);
    const auto began = repeat.again.looked ? repeat.again.looked : repeat.again.flushed;
    const bool isTurned = before && again && *again < *before && began <= repeat.before.at + gossipTime(repeat.again);
    const auto& first = isTurned ? repeat.again : repeat.before;
    return {.first = first,
        .second = isTurned ? repeat.before : repeat.again,
        .position = isTurned ? before : again,
        .answer = answerNear(repeat, first)};
}

bool isOneMember(const Repeat& repeat)
{
    return !repeat.before.member.empty() && repeat.before.member == repeat.again.member;
}

Duration gossipTime(const Message& looking) { return looking.looked ? Duration(slack) / 2 : slack; }

bool knewOfTheEarlier(const Repeat& repeat)
{
    const auto& again = repeat.again;
    const auto looked = again.looked.value_or(again.at);
    const auto came = entryArrived(repeat.history, repeat.before, again.member);
    // A member that resumes after a pause checks its log before it reads gossip with the same timestamp.
    return came && (*came < looked || (*came == looked && isOneMember(repeat))) &&
        !repeat.cluster.wasStarted(again.member, *came, looked);
}

std::optional<Time> entryArrived(const GroupHistory& history, const Message& message, const std::string& member)
{
    if (!member.empty() && member == message.member)
        return message.isOpen || message.failure ? std::nullopt : std::optional(message.at);
    const auto begin = std::lower_bound(history.facts.begin(), history.facts.end(), message.at - slack,
        [](const Fact* fact, Time at) { return fact->at < at; });
    for (auto it = begin; it != history.facts.end() && (*it)->at < message.at + oneRound; ++it)
        if ((*it)->what == What::EntryCame && (*it)->member == member && (*it)->entry && message.entry &&
            (*it)->entry->at == message.entry->at)
            return (*it)->at;
    return std::nullopt;
}

Wait waitOf(const Turns& turns, Time arrived)
{
    const auto& second = turns.second;
    if (second.looked)
        return {.span = second.waited.value_or(Duration{}),
            .looked = *second.looked,
            .nearly = {},
            .how = Words::tr("recorded as an event")};
    const auto concluded = [&](Duration span, std::string nearly, std::string how) {
        return Wait{.span = span, .looked = *second.flushed + span, .nearly = std::move(nearly), .how = std::move(how)};
    };
    const auto all = second.at - *second.flushed;
    if (second.answered)
        return concluded(std::max(all - *second.answered, Duration{}), {},
            filled(Words::tr("from its flush to its notification, minus %1 for the receiver's answer"),
                {formatHumanDuration(*second.answered)}));
    if (const auto& answer = turns.answer; answer && *answer <= all)
        return concluded(all - *answer, Words::tr("about ", "a time"),
            filled(
                Words::tr("%1 from its flush to its notification, minus %2 for the receiver's answer to the other one"),
                {formatHumanDuration(all), formatHumanDuration(*answer)}));
    return concluded(std::min(arrived, second.at) - *second.flushed, Words::tr("less than ", "a time"),
        Words::tr("its notification was already on its way when the entry arrived"));
}

Conclusion lookedInVain(const Turns& turns, const Wait& wait)
{
    return {.at = wait.looked,
        .member = turns.second.member,
        .what = filled(Words::tr("%1waited %2%3, found no log entry"),
            {(turns.position ? filled(Words::tr("position %1: "), {std::to_string(*turns.position)}) : std::string()),
                wait.nearly, formatHumanDuration(wait.span)}),
        .how = wait.how,
        .isObserved = turns.second.looked.has_value()};
}

bool hasSlept(const Repeat& repeat, const Turns& turns)
{
    static constexpr Duration late = std::chrono::seconds{2};
    const auto& first = turns.first;
    const auto& second = turns.second;
    const auto from = std::min(first.flushed.value_or(first.at), second.flushed.value_or(second.at));
    if (second.looked) // a trace records pauses directly
        return first.at > *second.looked &&
            repeat.cluster.pause(first.member, *second.looked, *second.looked) != nullptr;
    const auto missed = repeat.cluster.timesMissed(first.member, from, first.at);
    // A pause of the sender inflates the logged duration of a request in flight.
    const auto answered = missed > 1 ? Duration{} : first.answered.value_or(Duration{});
    // A paused member suspects its peers only after resuming, whereas partitioned members suspect each other
    // throughout.
    return !first.member.empty() && first.at - from - answered > late && missed > 0 &&
        !repeat.cluster.slept(second.member, from, first.at - slack);
}

} // namespace halab::explain
