// Diagnoses repeats caused by a notification log entry that gossip did not deliver in time.

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/turns.h"
#include "explain/words.h"

#include <chrono>
#include <optional>

namespace halab::explain::rulings {

namespace gossip_detail {

/// A notification log entry that had not reached the second member when it checked its log.
struct Lost {
    Turns turns;
    Wait wait;
    Duration late{}; ///< Time from the first notification to the second member's check.
};

/// Returns true if the second sender's log would show the entry's arrival. This needs debug level and an entry that
/// fits in one packet.
bool wouldTell(const Repeat& repeat, const Message& first, const Message& second)
{
    static constexpr std::size_t alertsMax = 40;
    const auto member = repeat.record.members.find(second.member);
    return member != repeat.record.members.end() && member->second.tellsAll && first.alerts.size() <= alertsMax;
}

std::optional<Lost> lostEntry(const Repeat& repeat)
{
    if (isOneMember(repeat) || repeat.again.at - repeat.before.at > oneRound)
        return std::nullopt;
    const auto turns = turnsOf(repeat);
    const auto& first = turns.first;
    const auto& second = turns.second;
    if (first.member.empty() || second.member.empty() || !second.flushed || !wouldTell(repeat, first, second) ||
        repeat.cluster.wasStarted(second.member, first.at, second.at))
        return std::nullopt;
    const auto came = entryArrived(repeat.history, first, second.member);
    auto wait = waitOf(turns, came.value_or(second.at));
    const auto looked = wait.looked;
    const bool isHeldUp = repeat.cluster.badLink(first.member, second.member, first.at, looked) != nullptr ||
        repeat.cluster.wasDown(first.member, looked);
    if (first.failure || first.at + (isHeldUp && second.looked ? Duration{} : gossipTime(second)) >= looked ||
        (came && (second.looked ? *came < looked : *came <= looked)))
        return std::nullopt;
    return Lost{.turns = turns, .wait = std::move(wait), .late = looked - first.at};
}

/// Returns true if either sender warned of blocked UDP around that time. The warning recurs, so a five-minute margin is
/// enough.
bool isUdpBlocked(const Repeat& repeat)
{
    static constexpr Duration nearby = std::chrono::minutes{5};
    return repeat.cluster.wasUdpBlocked(
        repeat.before.member, repeat.again.member, repeat.before.at - nearby, repeat.again.at + nearby);
}

/// Adds the known cause of the entry's delay, and matching advice, to `diagnosis`.
void explainDelay(const Repeat& repeat, const Lost& lost, Ruling& ruling)
{
    const auto& cluster = repeat.cluster;
    const auto& writer = lost.turns.first.member;
    const auto& reader = lost.turns.second.member;
    const auto written = lost.turns.first.at, looked = lost.wait.looked;
    const auto* pause = cluster.pause(writer, written, looked);
    if (pause == nullptr)
        pause = cluster.pause(reader, written, looked);
    if (const auto* link = cluster.badLink(writer, reader, written, looked)) {
        ruling.because = filled(link->isCut ? Words::tr("The link from %1 to %2 was cut.")
                                            : Words::tr("The link from %1 to %2 was degraded."),
            {writer, reader});
        ruling.brief = link->isCut ? Words::tr("The link between them was cut.") : ruling.because;
        ruling.advice = link->isCut ? networkAdvice() : std::string();
    } else if (pause != nullptr) {
        ruling.because = filled(Words::tr("%1 was suspended in that time."), {pause->member});
        ruling.brief = ruling.because;
        ruling.facts = {pause};
    } else if (cluster.wasDown(writer, looked)) {
        ruling.because = filled(Words::tr("%1 was stopped or killed in that time."), {writer});
    } else {
        const auto until = lost.turns.second.at;
        ruling.because = cluster.slept(writer, written, until) || cluster.slept(reader, written, until)
            ? Words::tr("At that time they had lost contact: the network between them was down, or one of them was "
                        "suspended.")
            : Words::tr("Gossip usually takes less than a second. HA Lab does not know what held it up.");
        ruling.advice = networkAdvice();
    }
}

} // namespace gossip_detail

Ruling udpBlocked(const Repeat& repeat)
{
    const auto lost = gossip_detail::isUdpBlocked(repeat) ? gossip_detail::lostEntry(repeat) : std::nullopt;
    if (!lost)
        return no();
    const auto& first = lost->turns.first.member;
    const auto& second = lost->turns.second.member;
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("%1 came because gossip over UDP does not get through between %2 and %3."),
            {theMessage(repeat), first, second}),
        .because =
            filled(Words::tr("They see each other over TCP, but notification logs travel over UDP. %1 checked %2 "
                             "after %3 had notified, and the log entry of %3 had not arrived."),
                {second, formatHumanDuration(lost->late), first}),
        .advice = Words::tr("Open the cluster port (9094 by default) between all Alertmanagers for UDP, not only for "
                            "TCP."),
        .conclusions = {lookedInVain(lost->turns, lost->wait)}};
}

Ruling gossipLost(const Repeat& repeat)
{
    const auto lost = gossip_detail::lostEntry(repeat);
    if (!lost)
        return no();
    const auto& first = lost->turns.first;
    const auto& second = lost->turns.second;
    Ruling out{.is = Answer::Yes,
        .answer = filled(Words::tr("%1 came because the log entry of %2 had not reached %3 when %3 checked, %4 later."),
            {theMessage(repeat), first.member, second.member, formatHumanDuration(lost->late)}),
        .conclusions = {lookedInVain(lost->turns, lost->wait)}};
    gossip_detail::explainDelay(repeat, *lost, out);
    return out;
}

} // namespace halab::explain::rulings
