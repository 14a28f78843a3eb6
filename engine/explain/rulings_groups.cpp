// Diagnoses notifications that Alertmanager never deduplicates, because their groups or integrations differ.

#include "base/text.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/words.h"

#include <algorithm>

namespace halab::explain::rulings {

namespace groups_detail {

/// Returns true if `member` flushes the group under the configuration that it has at `at`.
bool hasGroup(const Repeat& repeat, const GroupHistory& history, const std::string& member, Time at)
{
    const auto* loaded = repeat.cluster.lastLoad(member, at);
    const auto from = loaded == nullptr ? Time::min() : loaded->at;
    const auto first = std::find_if(std::ranges::lower_bound(history.facts, from, {}, &Fact::at), history.facts.end(),
        [&](const Fact* fact) { return fact->what == What::Flushed && fact->member == member; });
    return first != history.facts.end() && repeat.cluster.lastLoad(member, (*first)->at) == loaded;
}

bool hasBothGroups(const Repeat& repeat, const Message& message)
{
    return hasGroup(repeat, repeat.earlier, message.member, message.at) &&
        hasGroup(repeat, repeat.history, message.member, message.at);
}

std::string labelDropAdvice(const std::string& names)
{
    return filled(Words::tr("If %1 only says which Prometheus sent the alert, remove it in Prometheus: "
                            "alert_relabel_configs with action labeldrop."),
        {names});
}

} // namespace groups_detail

Ruling newReceiver(const Repeat& repeat)
{
    const auto& then = repeat.earlier.target.receiver;
    const auto& now = repeat.history.target.receiver;
    const auto& again = repeat.again;
    const auto* loaded = repeat.cluster.lastLoad(again.member, again.at);
    if (now == then || loaded == nullptr || loaded->at <= repeat.before.at || again.alerts.empty() ||
        again.alerts != repeat.before.alerts)
        return no();
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("The alerts were sent again because %1 loaded a configuration in which their route "
                                   "leads to %2. Before, they had been sent to %3."),
            {again.member, now, then}),
        .because = Words::tr("The notification log knows a receiver by its name, so a renamed receiver is a new one."),
        .advice = Words::tr("Rename a receiver when few alerts are firing."),
        .facts = {loaded}};
}

Ruling twoIntegrations(const Repeat& repeat)
{
    const auto& first = repeat.earlier.target;
    const auto& second = repeat.history.target;
    if (first.integration == second.integration)
        return no();
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("Two notifications came because the receiver %1 has two integrations that both send "
                                   "to %2: %3 and %4."),
            {second.receiver, repeat.again.to, std::min(first.integration, second.integration),
                std::max(first.integration, second.integration)}),
        .because = Words::tr("Each integration of a receiver sends its own notification."),
        .advice = filled(
            Words::tr("If both reach the same people, remove one of them from the receiver %1."), {second.receiver})};
}

/// A route puts an alert into one group, and members with one configuration have the same groups.
Ruling twoConfigurations(const Repeat& repeat)
{
    using namespace groups_detail;
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    if (before.member == again.member || !shareAnAlert(before, again) || hasBothGroups(repeat, before) ||
        hasBothGroups(repeat, again) || !hasGroup(repeat, repeat.earlier, before.member, again.at))
        return no();
    const auto& then = repeat.earlier.target.group;
    const auto& now = repeat.history.target.group;
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("Two notifications came because %1 and %2 have different configurations: %1 puts "
                                   "the alert into the group %3, %2 into the group %4."),
            {before.member, again.member, groupWords(then, now), groupWords(now, then)}),
        .because = Words::tr("Alertmanagers recognise what the others have sent by the route and the labels of the "
                             "group."),
        .advice = Words::tr("Give all Alertmanagers the same configuration file, and reload each of them.")};
}

Ruling regrouped(const Repeat& repeat)
{
    using namespace groups_detail;
    const auto& again = repeat.again;
    const auto* loaded = repeat.cluster.lastLoad(again.member, again.at);
    const auto isEarlierFlush = [&](const Fact* fact) {
        return fact->what == What::Flushed && fact->member == again.member && fact < loaded;
    };
    if (loaded == nullptr || !shareAnAlert(repeat.before, again) || hasBothGroups(repeat, repeat.before) ||
        hasBothGroups(repeat, again) || std::ranges::none_of(repeat.earlier.facts, isEarlierFlush))
        return no();
    const auto& then = repeat.earlier.target.group;
    const auto& now = repeat.history.target.group;
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("%1 came because %2 loaded a configuration that puts the alert into another group: "
                                   "%3 instead of %4."),
            {theMessage(repeat), again.member, groupWords(now, then), groupWords(then, now)}),
        .because = Words::tr("The notification log knows a group by its route and its labels. It had no entry for "
                             "this notification under the new ones."),
        .advice = Words::tr("Change group_by and the matchers of routes when few alerts are firing."),
        .facts = {loaded}};
}

Ruling twoAlerts(const Repeat& repeat)
{
    const auto now = readGroupKey(repeat.history.target.group);
    if (&repeat.history == &repeat.earlier)
        return no(filled(Words::tr("Not two alerts: both notifications are about %1"), {now.labels}));
    const auto then = readGroupKey(repeat.earlier.target.group);
    if (now.route != then.route || shareAnAlert(repeat.before, repeat.again))
        return no();
    const auto differ = differingLabels(then, now);
    const auto names = joined(differ);
    return {.is = Answer::Yes,
        .answer =
            filled(Words::tr("Two notifications came because there are two alerts, which differ in %1: %2 and %3."),
                {names, then.labels, now.labels}),
        .because = Words::tr("For Alertmanager, alerts with different labels are different alerts, and group_by puts "
                             "them into different groups."),
        .advice = groups_detail::labelDropAdvice(names),
        .isExpected = !std::ranges::all_of(differ, namesItsSender)};
}

Ruling alertCopies(const Reports& reports, const Message& message)
{
    if (message.flush == nullptr || message.alerts.size() < 2)
        return no();
    const auto labelsOf = [](const Fact* report) { return readGroupKey(":" + report->text); };
    std::map<std::string, const Fact*> firstReports; // By alert name, job and instance.
    for (const AlertMark& alert : message.alerts) {
        const auto received = reports.before(*message.flush, alert);
        const auto hasSameSender = [&](const Fact* report) {
            return !report->peer.empty() && report->peer == received.front()->peer;
        };
        if (!alert.isFiring || received.empty() || !std::ranges::all_of(received, hasSameSender))
            continue;
        const Fact* report = received.front();
        auto labels = labelsOf(report).values;
        const Fact* other =
            firstReports.try_emplace(alert.name + "\n" + labels["job"] + "\n" + labels["instance"], report)
                .first->second;
        if (other->peer == report->peer)
            continue;
        const auto names = joined(differingLabels(labelsOf(other), labelsOf(report)));
        return {.is = Answer::Yes,
            .answer =
                filled(Words::tr("%1 and %2 send the alert with different values of %3. For Alertmanager these are two "
                                 "alerts, which begin and end separately."),
                    {std::min(other->peer, report->peer), std::max(other->peer, report->peer), names}),
            .because = Words::tr("Both are in the same group, so one notification lists the alert twice."),
            .advice = groups_detail::labelDropAdvice(names),
            .facts = {other, report}};
    }
    return no();
}

Ruling twoRoutes(const Repeat& repeat)
{
    using namespace groups_detail;
    const auto now = routeOfGroup(repeat.history.target.group);
    if (&repeat.history == &repeat.earlier)
        return no(filled(Words::tr("Both came through the same route, %1"), {now}));
    const auto then = routeOfGroup(repeat.earlier.target.group);
    if (now == then || (!hasBothGroups(repeat, repeat.before) && !hasBothGroups(repeat, repeat.again)))
        return no();
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("Two notifications came because two routes lead to %1: %2 and %3."),
            {repeat.history.target.receiver, then, now}),
        .because = Words::tr(
            "Both routes match the alert. Each route has its own groups and notifies its receiver separately."),
        .advice = Words::tr("`continue: true` in the first route also passes its alerts to the second one. Remove it, "
                            "or make the matchers of one route stricter.")};
}

} // namespace halab::explain::rulings
