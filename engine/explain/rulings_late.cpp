// Diagnoses outdated notifications, whose sender had stale alert state when it flushed.

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/contents.h"
#include "explain/rulings.h"
#include "explain/turns.h"
#include "explain/words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>
#include <iterator>

namespace halab::explain::rulings {

namespace late_detail {

/// Returns true if the previous sender received a resolved alert before the current sender flushed. Any alert counts,
/// because flushes are logged without fingerprints since 0.33.
bool endedBefore(const Repeat& repeat)
{
    const auto& before = repeat.before;
    const auto isEnd = [&](const Fact& fact) {
        return fact.what == What::AlertCame && fact.member == before.member && fact.at <= before.at &&
            std::ranges::any_of(fact.alerts, [](const AlertMark& alert) { return !alert.isFiring; });
    };
    const auto& facts = repeat.record.facts;
    const auto last = std::find_if(facts.rbegin(), facts.rend(), isEnd);
    return firingAgain(repeat).empty() && last != facts.rend() && last->at < repeat.again.flushed;
}

bool firesAfterResolved(const Repeat& repeat)
{
    const auto& again = repeat.again;
    const auto [then, now] = contentsOf(repeat);
    const bool firesAgain = then.isEmpty() || now.isEmpty()
        ? repeat.before.isOver == true && (again.isOver == false || again.reason == reason::newAlerts)
        : std::ranges::find_first_of(now.firing, then.resolved) != now.firing.end();
    return firesAgain && !endedBefore(repeat);
}

/// Returns true if the current notification reports an alert as resolved that its sender has received as firing since
/// the flush.
bool hasFiredSince(const Repeat& repeat)
{
    const auto& again = repeat.again;
    return std::ranges::any_of(again.alerts, [&](const AlertMark& alert) {
        const AlertMark firing{.name = alert.name, .id = alert.id, .isFiring = true};
        const auto* report = repeat.reports.last(*again.sent, alert);
        return !alert.isFiring && std::ranges::binary_search(repeat.before.alerts, firing) && report != nullptr &&
            report > again.flush && saysFiring(*report);
    });
}

/// Returns the sender's peer wait. Logs omit it, so it is derived from the start of the first attempt.
Duration waitedBy(const Repeat& repeat, const Message& message)
{
    if (message.looked)
        return message.waited.value_or(Duration{});
    const bool waits = message.attempts == 1 && repeat.cluster.position(message.member, *message.flushed) != 0;
    return waits ? message.at - message.answered.value_or(Duration{}) - *message.flushed : Duration{};
}

bool isOver(const Fact& flush)
{
    return flush.isOver.value_or(!flush.alerts.empty() && std::ranges::none_of(flush.alerts, &AlertMark::isFiring));
}

/// Returns the member's previous flush, at least one group_interval earlier, or nullptr if there is none or the timer
/// was reset since.
const Fact* flushBefore(const Repeat& repeat, const Fact& flush)
{
    const auto& facts = repeat.history.facts;
    const auto found = std::find_if(std::make_reverse_iterator(std::ranges::lower_bound(facts, &flush)), facts.rend(),
        [&](const Fact* fact) { return fact->what == What::Flushed && fact->member == flush.member; });
    // A group's timer restarts after a reload, and after all its alerts were resolved.
    const auto* loaded = repeat.cluster.lastLoad(flush.member, flush.at);
    return found == facts.rend() || isOver(**found) || (loaded != nullptr && loaded->at > (*found)->at) ? nullptr
                                                                                                        : *found;
}

/// Returns the latest start or reload of either sender shortly before its flush, or nullptr.
const Fact* lastRestart(const Repeat& repeat)
{
    const Fact* out = nullptr;
    for (const auto* message : {&repeat.before, &repeat.again}) {
        const auto* loaded = repeat.cluster.lastLoad(message->member, *message->flushed);
        if (loaded != nullptr && loaded > repeat.history.facts.front() && *message->flushed - loaded->at < oneRound &&
            (out == nullptr || loaded > out))
            out = loaded;
    }
    return out;
}

/// Adds to `diagnosis` why the previous sender could flush during the current sender's peer wait.
void explainWait(const Repeat& repeat, Duration wait, Ruling& ruling)
{
    static constexpr Duration atOnce = std::chrono::milliseconds{100};
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    if (const auto* last = flushBefore(repeat, *before.flush); last != nullptr && *before.flushed - last->at <= wait) {
        ruling.because = filled(Words::tr("%1 waited %2 for its turn, but %3 flushed the group again after %4."),
            {again.member, formatHumanDuration(wait), before.member, formatHumanDuration(*before.flushed - last->at)});
        ruling.advice = Words::tr("Make group_interval longer than the last Alertmanager waits. It waits one "
                                  "--cluster.peer-timeout for each Alertmanager before it.");
        ruling.facts = {last};
        return;
    }
    const auto apart = *before.flushed - *again.flushed;
    if (apart < atOnce) {
        ruling.because = Words::tr("The two flushed almost at the same moment, and the alert changed just then.");
        return;
    }
    ruling.because = filled(Words::tr("The two do not flush at the same time: %1 flushed %2 after %3, which waited %4 "
                                      "for its turn."),
        {before.member, formatHumanDuration(apart), again.member, formatHumanDuration(wait)});
    if (const auto* restart = lastRestart(repeat)) {
        ruling.because += " " +
            filled(Words::tr("Before that, %1 had loaded its configuration, which restarts the timers of its groups."),
                {restart->member});
        ruling.advice = Words::tr("Reload all Alertmanagers at the same moment, so that their timers stay together.");
        ruling.facts = {restart};
    }
}

} // namespace late_detail

Ruling resolvedMissed(const Repeat& repeat)
{
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    const auto member = repeat.record.members.find(again.member);
    if (isOneMember(repeat) || again.sent == nullptr || member == repeat.record.members.end() ||
        !member->second.tellsAll)
        return no();
    for (const auto& alert : firingAgain(repeat)) {
        const auto* heard = before.flush == nullptr ? nullptr : repeat.reports.lastChange(*before.flush, alert);
        if (before.flush != nullptr && (heard == nullptr || saysFiring(*heard)))
            continue; // the alert expired on the previous sender
        const auto* own = repeat.reports.last(*again.sent, alert);
        if (own != nullptr && (!saysFiring(*own) || own->at > (heard == nullptr ? before.at : heard->at)))
            continue; // the sender received the resolution, or the alert fired again
        const auto later = repeat.reports.after(*again.sent, alert);
        const bool hearsLater = !later.empty() && !saysFiring(*later.front());
        return {.is = Answer::Yes,
            .answer = filled(hearsLater
                    ? Words::tr("%1 says that %2 is firing, because %3 had not yet received that it was resolved.")
                    : Words::tr("%1 says that %2 is firing, because %3 never received that it was resolved."),
                {theMessage(repeat), alert.name, again.member}),
            .because = filled(Words::tr("%1 had received it, and sent “resolved”. Alertmanagers tell each other what "
                                        "they have sent, but not which alerts they have received."),
                {memberWords(before.member)}),
            .advice = Words::tr("Every Prometheus must reach all Alertmanagers. List each of them under "
                                "alerting.alertmanagers, without a load balancer in between, and check the network.")};
    }
    return no();
}

Ruling overtaken(const Repeat& repeat)
{
    using namespace late_detail;
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    const bool areTwo = !before.member.empty() && !again.member.empty() && before.member != again.member;
    if (!areTwo || !again.flushed || *again.flushed >= before.flushed.value_or(before.at))
        return no();
    const bool isOldEnd = hasFiredSince(repeat);
    if (!isOldEnd && !firesAfterResolved(repeat))
        return no();
    const auto wait = waitedBy(repeat, again);
    const bool wasWaiting = before.flushed && *again.flushed + wait >= *before.flushed;
    auto meanwhile = Words::tr("Before its notification arrived, %1 sent “%2”.");
    if (wasWaiting)
        meanwhile = Words::tr("While it waited for its turn, %1 sent “%2”.");
    else if (again.attempts > 1)
        meanwhile = Words::tr("While it was still trying to notify, %1 sent “%2”.");
    const auto flushed = isOldEnd
        ? Words::tr("%1 is out of date. %2 had flushed the group %3 earlier, before the alerts fired again.")
        : Words::tr("%1 is out of date. %2 had flushed the group %3 earlier, when the alerts were still firing.");
    Ruling out{.is = Answer::Yes,
        .answer =
            filled(flushed, {theMessage(repeat), again.member, formatHumanDuration(again.cameAt() - *again.flushed)}) +
            " " + filled(meanwhile, {before.member, isOldEnd ? "firing" : "resolved"}),
        .because = Words::tr("A notification says what was true at its flush, however late it arrives.")};
    if (wasWaiting)
        explainWait(repeat, wait, out);
    return out;
}

} // namespace halab::explain::rulings
