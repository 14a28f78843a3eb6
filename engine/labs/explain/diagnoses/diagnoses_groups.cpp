// Diagnoses notifications that Alertmanager never deduplicates, because their groups or integrations differ.

#include "base/i18n.h"
#include "base/text.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/formatting.h"
#include "explain/shared_advice.h"
#include "tracking/group_key.h"

#include <algorithm>

namespace halab::explain::diagnoses {

namespace {

/// Returns true if the Alertmanager `member` had the alert group of `history` in its configuration at time `at`. This
/// is inferred from a flush of the group while that same configuration was loaded.
bool hasGroup(const RepeatedNotification& repeat, const GroupHistory& history, const std::string& member, Time at)
{
    const auto* loaded = repeat.cluster.lastStartOrReload(member, at);
    const auto from = loaded == nullptr ? Time::min() : loaded->at;
    const auto first = std::find_if(std::ranges::lower_bound(history.events, from, {}, &HistoryEvent::at),
        history.events.end(),
        [&](const HistoryEvent* event) { return event->kind == HistoryEventKind::Flushed && event->member == member; });
    return first != history.events.end() && repeat.cluster.lastStartOrReload(member, (*first)->at) == loaded;
}

bool hasBothGroups(const RepeatedNotification& repeat, const SentNotification& notification)
{
    return hasGroup(repeat, repeat.previousHistory, notification.member, notification.at) &&
        hasGroup(repeat, repeat.history, notification.member, notification.at);
}

std::string labelDropAdvice(const std::string& names)
{
    return formatText(I18n::tr("If %1 only says which Prometheus sent the alert, remove it in Prometheus: "
                               "alert_relabel_configs with action labeldrop."),
        {names});
}

} // namespace

Diagnosis checkNewReceiver(const RepeatedNotification& repeat)
{
    const auto& previousReceiver = repeat.previousHistory.target.receiver;
    const auto& currentReceiver = repeat.history.target.receiver;
    const auto& current = repeat.current;
    const auto* loaded = repeat.cluster.lastStartOrReload(current.member, current.at);
    if (currentReceiver == previousReceiver || loaded == nullptr || loaded->at <= repeat.previous.at ||
        current.alerts.empty() || current.alerts != repeat.previous.alerts)
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("The alerts were sent again because %1 loaded a configuration in which their route "
                                "leads to %2. Before, they had been sent to %3."),
                {current.member, currentReceiver, previousReceiver}),
        .details = I18n::tr("The notification log knows a receiver by its name, so a renamed receiver is a new one."),
        .advice = I18n::tr("Rename a receiver when few alerts are firing."),
        .events = {loaded}};
}

Diagnosis checkTwoIntegrations(const RepeatedNotification& repeat)
{
    const auto& first = repeat.previousHistory.target;
    const auto& second = repeat.history.target;
    if (first.integration == second.integration)
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("Two notifications came because the receiver %1 has two integrations that both send "
                                "to %2: %3 and %4."),
                {second.receiver, repeat.current.receiverNode, std::min(first.integration, second.integration),
                    std::max(first.integration, second.integration)}),
        .details = I18n::tr("Each integration of a receiver sends its own notification."),
        .advice = I18n::tr(advice::mergeIntegrations)};
}

/// Checks whether a notification was repeated because the two sending Alertmanagers have different configurations. The
/// evidence is that they put the same alert into different groups. A route puts an alert into exactly one group, so
/// equal configurations would give equal groups.
Diagnosis checkConfigsDiffer(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    if (previous.member == current.member || !shareAnAlert(previous, current) || hasBothGroups(repeat, previous) ||
        hasBothGroups(repeat, current) || !hasGroup(repeat, repeat.previousHistory, previous.member, current.at))
        return ruledOut();
    const auto& previousGroup = repeat.previousHistory.target.group;
    const auto& currentGroup = repeat.history.target.group;
    return {.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("Two notifications came because %1 and %2 have different configurations: %1 puts "
                                "the alert into the group %3, %2 into the group %4."),
                {previous.member, current.member, formatGroup(previousGroup, currentGroup),
                    formatGroup(currentGroup, previousGroup)}),
        .details = I18n::tr("Alertmanagers recognise what the others have sent by the route and the labels of the "
                            "group."),
        .advice = I18n::tr("Give all Alertmanagers the same configuration file, and reload each of them.")};
}

Diagnosis checkRegrouped(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    const auto* loaded = repeat.cluster.lastStartOrReload(current.member, current.at);
    const auto isEarlierFlush = [&](const HistoryEvent* event) {
        return event->kind == HistoryEventKind::Flushed && event->member == current.member && event < loaded;
    };
    if (loaded == nullptr || !shareAnAlert(repeat.previous, current) || hasBothGroups(repeat, repeat.previous) ||
        hasBothGroups(repeat, current) || std::ranges::none_of(repeat.previousHistory.events, isEarlierFlush))
        return ruledOut();
    const auto& previousGroup = repeat.previousHistory.target.group;
    const auto& currentGroup = repeat.history.target.group;
    return {.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("%1 came because %2 loaded a configuration that puts the alert into another group: "
                                "%3 instead of %4."),
                {notificationSubject(repeat), current.member, formatGroup(currentGroup, previousGroup),
                    formatGroup(previousGroup, currentGroup)}),
        .details = I18n::tr("The notification log knows a group by its route and its labels. It had no entry for "
                            "this notification under the new ones."),
        .advice = I18n::tr("Change group_by and the matchers of routes when few alerts are firing."),
        .events = {loaded}};
}

Diagnosis checkLabelsDiffer(const RepeatedNotification& repeat)
{
    const auto currentGroup = tracking::parseGroupKey(repeat.history.target.group);
    if (&repeat.history == &repeat.previousHistory)
        return ruledOut(formatText(I18n::tr("Not two alerts: both notifications are about %1"), {currentGroup.labels}));
    const auto previousGroup = tracking::parseGroupKey(repeat.previousHistory.target.group);
    if (currentGroup.route != previousGroup.route || shareAnAlert(repeat.previous, repeat.current))
        return ruledOut();
    const auto lacksFingerprints = [](const SentNotification& notification) {
        return notification.alerts.empty() || notification.alerts.front().fingerprint.empty();
    };
    if (repeat.previous.member != repeat.current.member && currentGroup.values.size() != previousGroup.values.size() &&
        (lacksFingerprints(repeat.previous) || lacksFingerprints(repeat.current)))
        return inconclusive(I18n::tr("whether these are two alerts, or the Alertmanagers differ in group_by"));
    const auto differing = differingLabels(previousGroup, currentGroup);
    const auto names = joined(differing);
    return {.applies = Certainty::Yes,
        .summary =
            formatText(I18n::tr("Two notifications came because there are two alerts, which differ in %1: %2 and %3."),
                {names, previousGroup.labels, currentGroup.labels}),
        .details = I18n::tr("For Alertmanager, alerts with different labels are different alerts, and group_by puts "
                            "them into different groups."),
        .advice = labelDropAdvice(names),
        .isExpected = !std::ranges::all_of(differing, isReplicaLabel)};
}

Diagnosis checkAlertCopies(const ReceivedAlertIndex& receivedAlerts, const std::vector<NotificationRef>& notifications)
{
    std::vector<std::pair<const HistoryEvent*, AlertRef>> flushedAlerts;
    for (const auto& [history, notification] : notifications)
        for (const AlertRef& alert : notification->alerts)
            if (notification->flush != nullptr && alert.isFiring)
                flushedAlerts.emplace_back(notification->flush, alert);
    const auto labelsOf = [](const HistoryEvent* update) { return tracking::parseGroupKey(":" + update->text); };
    std::map<std::string, const HistoryEvent*> firstUpdates; // By alert name, job and instance.
    for (const auto& [flush, alert] : flushedAlerts) {
        const auto received = receivedAlerts.updatesBefore(*flush, alert);
        const auto hasSameSender = [&](const HistoryEvent* update) {
            return !update->peer.empty() && update->peer == received.front()->peer;
        };
        if (received.empty() || !std::ranges::all_of(received, hasSameSender))
            continue;
        const HistoryEvent* update = received.front();
        auto labels = labelsOf(update).values;
        const HistoryEvent* other =
            firstUpdates.try_emplace(alert.name + "\n" + labels["job"] + "\n" + labels["instance"], update)
                .first->second;
        if (other->peer == update->peer || other->text == update->text)
            continue;
        const auto names = joined(differingLabels(labelsOf(other), labelsOf(update)));
        return {.applies = Certainty::Yes,
            .summary = formatText(
                I18n::tr("%1 and %2 send the alert with different values of %3. For Alertmanager these are two "
                         "alerts, which begin and end separately."),
                {std::min(other->peer, update->peer), std::max(other->peer, update->peer), names}),
            .details = I18n::tr("Both are in the same group, so its notifications report the alert twice."),
            .advice = labelDropAdvice(names),
            .events = {other, update}};
    }
    return ruledOut();
}

Diagnosis checkTwoRoutes(const RepeatedNotification& repeat)
{
    const auto currentRoute = tracking::routeOfGroup(repeat.history.target.group);
    if (&repeat.history == &repeat.previousHistory)
        return ruledOut(formatText(I18n::tr("Both came through the same route, %1"), {currentRoute}));
    const auto previousRoute = tracking::routeOfGroup(repeat.previousHistory.target.group);
    if (currentRoute == previousRoute ||
        (!hasBothGroups(repeat, repeat.previous) && !hasBothGroups(repeat, repeat.current)))
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("Two notifications came because two routes lead to %1: %2 and %3."),
            {repeat.history.target.receiver, previousRoute, currentRoute}),
        .details = I18n::tr(
            "Both routes match the alert. Each route has its own groups and notifies its receiver separately."),
        .advice = I18n::tr("`continue: true` in the first route also passes its alerts to the second one. Remove it, "
                           "or make the matchers of one route stricter.")};
}

} // namespace halab::explain::diagnoses
