// Diagnoses legitimate repeats: updates and reminders. The sender's own reason counts only if it knew of the previous
// notification, because each half of a split cluster has a valid reason of its own.

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "explain/contents.h"
#include "explain/notification_kind.h"
#include "explain/rulings.h"
#include "explain/turns.h"
#include "explain/words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>
#include <iterator>

namespace halab::explain::rulings {

namespace content_detail {

/// Counts the elements of `current` that are not in `previous`. Both must be sorted.
std::size_t more(const std::vector<std::string>& now, const std::vector<std::string>& before)
{
    std::vector<std::string> out;
    std::set_difference(now.begin(), now.end(), before.begin(), before.end(), std::back_inserter(out));
    return out.size();
}

Ruling tellsOf(const Repeat& repeat, const std::string& what)
{
    return {.is = Answer::Yes, .answer = theMessage(repeat) + " " + what, .isExpected = true};
}

std::string allResolved() { return Words::tr("says that all alerts of the group are resolved."); }
std::string firingAgainWords(std::size_t alerts)
{
    return filled(Words::tr("reports %1 firing again after “resolved”."), {countWords(alerts, "alert")});
}

/// Describes what is new in `current`, or returns an empty string.
std::string newsIn(const Content& before, const Content& again)
{
    const auto firing = more(again.firing, before.firing);
    const auto resolved = more(again.resolved, before.resolved);
    if (firing > 0)
        return again.firing.size() - more(again.firing, before.resolved) == firing
            ? firingAgainWords(firing)
            : filled(Words::tr("reports %1 in the group."), {countWords(firing, "more alert")});
    if (resolved == 0)
        return {};
    return again.firing.empty()
        ? allResolved()
        : filled(Words::tr("reports that some alerts of the group are resolved: %1."), {countWords(resolved, "alert")});
}

/// Describes the change between notifications whose alerts are not fully known, or returns an empty string.
std::string newsInStatus(const Repeat& repeat)
{
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    if (const auto alerts = firingAgain(repeat); !alerts.empty())
        return firingAgainWords(alerts.size());
    if (!before.isOver || !again.isOver || before.isOver == again.isOver)
        return {};
    return *again.isOver ? allResolved() : Words::tr("reports new alerts in the group.");
}

std::string newsInReason(const std::string& why)
{
    if (why == reason::allResolved)
        return allResolved();
    if (why == reason::newResolved)
        return Words::tr("says that some alerts of the group are resolved.");
    return why == reason::newAlerts ? Words::tr("reports new alerts in the group.") : std::string();
}

Duration sinceSameSender(const Repeat& repeat)
{
    const auto& again = repeat.again;
    const auto* own = &again;
    while (own != repeat.history.messages.data() && (own == &again || own->member != again.member || own->failure))
        --own;
    return again.cameAt() - own->cameAt();
}

} // namespace content_detail

Ruling news(const Repeat& repeat)
{
    using namespace content_detail;
    const auto [before, again] = contentsOf(repeat);
    const bool areKnown = !before.isEmpty() && !again.isEmpty();
    auto what = areKnown ? newsIn(before, again) : newsInStatus(repeat);
    // The same alerts count as new if they ended in between and the receiver has send_resolved off.
    if (what.empty() && (!areKnown || repeat.before.isOver != true) && knewOfTheEarlier(repeat))
        what = newsInReason(repeat.again.reason);
    if (!what.empty())
        return tellsOf(repeat, what);
    if (!areKnown)
        return unknown(Words::tr("whether both notifications say the same"));
    return no(before == again ? filled(Words::tr("Both notifications say the same: %1"),
                                    {countWords(again.firing.size() + again.resolved.size(), "alert")})
                              : Words::tr("The later notification has nothing new"));
}

Ruling reminder(const Repeat& repeat)
{
    using namespace content_detail;
    const auto& again = repeat.again;
    const auto gap = again.cameAt() - repeat.before.cameAt();
    const auto interval = repeat.history.repeatInterval;
    const bool knew = knewOfTheEarlier(repeat);
    // An unconfirmed notification has no recorded reason. Only a reminder repeats content that the sender knows was
    // sent.
    const bool isRepeated = again.looked && again.reason.empty() && knew && again.isOver == false &&
        !again.alerts.empty() && again.alerts == repeat.before.alerts;
    const NotificationKind classified = classify({.repeatsPrevious = true,
        .senderSaysReminder = again.reason == reason::repeatInterval || isRepeated,
        .senderKnewPrevious = knew,
        .sincePrevious = gap,
        .sinceSameSender = sinceSameSender(repeat),
        .repeatInterval = interval});
    if (classified == NotificationKind::Reminder) {
        return tellsOf(repeat,
            filled(Words::tr("is a reminder: the alerts were still firing after repeat_interval%1."),
                {(interval ? ", " + formatDuration(*interval) : std::string())}));
    }
    if (interval)
        return no(filled(Words::tr("Not a reminder: repeat_interval is %1"), {formatDuration(*interval)}));
    if (again.looked) // a trace would have shown a reminder
        return no();
    static constexpr Duration shortest = std::chrono::seconds{30};
    return gap < shortest
        ? no(filled(Words::tr("Not a reminder: the second came %1 after the first"), {formatHumanDuration(gap)}))
        : unknown(Words::tr("whether repeat_interval had passed"));
}

} // namespace halab::explain::rulings
