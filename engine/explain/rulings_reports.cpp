// Diagnoses changes between "firing" and "resolved" that come from how Prometheus reported the alert, not from its
// condition.

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/turns.h"
#include "explain/words.h"

#include <algorithm>

namespace halab::explain::rulings {

namespace reports_detail {

/// An alert that is firing in one of two notifications and resolved in the other.
struct Change {
    AlertMark alert; ///< With its state in the later notification.
    const Fact& flush; ///< The flush that led to the "resolved" notification.
    const Fact& believed; ///< The last update of the alert before `flush`.
    const Fact& latest; ///< The last update before the flush of the later notification.
};

/// Newer releases log the alerts of a flush without their state. The gossiped log entry shows if all were resolved.
std::vector<AlertMark> alertsOf(const Message& message)
{
    auto alerts = message.alerts;
    if (message.entry && message.entry->firing.empty() && !message.entry->resolved.empty())
        for (AlertMark& alert : alerts)
            alert.isFiring = false;
    return alerts;
}

/// Returns the alerts whose state differs between the two notifications. If `needsSenders`, includes only those whose
/// Prometheus is known, which logs do not show.
std::vector<Change> changesOf(const Repeat& repeat, bool needsSenders)
{
    std::vector<Change> out;
    if (repeat.before.flush == nullptr || repeat.again.flush == nullptr)
        return out;
    const auto before = alertsOf(repeat.before);
    for (const auto& alert : alertsOf(repeat.again)) {
        const AlertMark opposite{.name = alert.name, .id = alert.id, .isFiring = !alert.isFiring};
        if (!std::ranges::binary_search(before, opposite))
            continue;
        const auto& flush = alert.isFiring ? *repeat.before.flush : *repeat.again.flush;
        const auto* believed = repeat.reports.last(flush, alert);
        const auto* latest = repeat.reports.last(*repeat.again.flush, alert);
        if (believed == nullptr || latest == nullptr)
            continue;
        if ((!needsSenders && believed->source.event == 0) || (!believed->peer.empty() && !latest->peer.empty()))
            out.push_back({.alert = alert, .flush = flush, .believed = *believed, .latest = *latest});
    }
    return out;
}

bool wasFiringAt(const Fact& report, Time at)
{
    return saysFiring(report) && report.began <= at && (!report.took || report.at + *report.took > at);
}

/// Returns an update showing that the alert was firing on another Prometheus at the flush, or nullptr. Servers resolve
/// an alert at slightly different times, so the update must follow the first server's "resolved".
const Fact* objection(const Repeat& repeat, const Change& change)
{
    const auto& server = change.believed.peer;
    const auto isOthers = [&](const Fact* report) { return !report->peer.empty() && report->peer != server; };
    const auto later = repeat.reports.after(change.flush, change.alert);
    if (const auto next = std::ranges::find_if(later, isOthers); next != later.end())
        return wasFiringAt(**next, change.flush.at) ? *next : nullptr;
    const auto earlier = repeat.reports.before(change.flush, change.alert);
    const auto last = std::find_if(earlier.rbegin(), earlier.rend(), isOthers);
    const auto own = std::find_if(last, earlier.rend(), [&](const Fact* report) { return report->peer == server; });
    return own != earlier.rend() && !saysFiring(**own) && wasFiringAt(**last, change.flush.at) ? *last : nullptr;
}

/// Returns true if an update logged as active may really have been resolved. This happens if the Prometheus clock is
/// slightly ahead; the resend a minute later is then logged correctly.
bool mayHaveEnded(const Repeat& repeat, const Change& change)
{
    constexpr Duration twoResends = std::chrono::minutes{2};
    const auto later = repeat.reports.after(change.flush, change.alert);
    return change.believed.source.event == 0 && !later.empty() && !saysFiring(*later.front()) &&
        later.front()->at - change.believed.at <= twoResends;
}

} // namespace reports_detail

Ruling serversDisagree(const Repeat& repeat)
{
    using namespace reports_detail;
    for (const auto& change : changesOf(repeat, true)) {
        const auto* firing = saysFiring(change.believed) ? nullptr : objection(repeat, change);
        if (firing == nullptr ||
            (change.alert.isFiring &&
                (change.latest.peer != firing->peer || !wasFiringAt(change.latest, change.flush.at))))
            continue;
        return {.is = Answer::Yes,
            .answer = filled(change.alert.isFiring
                    ? Words::tr("%1 says that %2 is firing again, because two Prometheus servers disagree: %3 "
                                "reported it as resolved, %4 as firing.")
                    : Words::tr("%1 says that %2 is resolved, because two Prometheus servers disagree: %3 reported it "
                                "as resolved, %4 as firing."),
                {theMessage(repeat), change.alert.name, change.believed.peer, firing->peer}),
            .because = filled(Words::tr("Both send the alert with the same labels, and an Alertmanager believes the "
                                        "latest report. When %1 flushed the group, that was the report of %2."),
                {repeat.again.member, change.latest.peer}),
            .advice = Words::tr("Find out why the two servers see different things. Compare their targets, and run the "
                                "expression of the alert on both."),
            .facts = {&change.believed, &change.latest, firing}};
    }
    return no();
}

Ruling ranOut(const Repeat& repeat)
{
    using namespace reports_detail;
    for (const auto& change : changesOf(repeat, false)) {
        const auto& last = change.believed;
        const auto sender = last.peer.empty() ? std::string("Prometheus") : last.peer;
        const bool wasRenewed = change.latest.at > last.at && repeat.again.at - repeat.before.at <= oneRound;
        if (!saysFiring(last) || (change.alert.isFiring && !wasRenewed) || mayHaveEnded(repeat, change))
            continue;
        Ruling out{.is = Answer::Yes,
            .answer = filled(change.alert.isFiring
                    ? Words::tr("%1 says that %2 is firing again. The “resolved” before it only meant that the alert "
                                "had run out on %3.")
                    : Words::tr("%1 says that %2 is resolved, but the alert only ran out: the last report that %3 had "
                                "got said “firing”."),
                {theMessage(repeat), change.alert.name, last.member}),
            .because = filled(Words::tr("An alert counts as resolved when it is not sent again in time. %1 last "
                                        "received it %2 before its flush, from %3."),
                {last.member, formatHumanDuration(change.flush.at - last.at), sender}),
            .facts = {&last, &change.latest}};
        if (const auto* pause = repeat.cluster.pause(last.member, last.at, change.flush.at)) {
            out.because += " " + filled(Words::tr("%1 was suspended in that time."), {last.member});
            out.facts.push_back(pause);
        } else {
            out.advice = filled(Words::tr("Find out why %1 stopped sending the alert to %2. Check whether it was down, "
                                          "had restarted, or could not reach %2."),
                {sender, last.member});
        }
        return out;
    }
    return no();
}

} // namespace halab::explain::rulings
