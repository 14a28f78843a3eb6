// Live rules about alert delivery: from every Prometheus to every Alertmanager, and from there to the receivers.

#include "base/words.h"
#include "check/families.h"
#include "model/heartbeat.h"
#include "running/rules/live_rule.h"
#include "running/signs.h"

#include <algorithm>

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

namespace delivery_detail {

/// Returns whether at least 1% of the notifications failed. This tolerates a rare failure among many, but none among
/// few.
bool areLost(const Notifications& notifications)
{
    constexpr double share = 0.01;
    return notifications.failed > 0 && notifications.failed >= notifications.begun * share;
}

/// Returns whether `dropped` is more than a startup explains. Until it has discovered its Alertmanagers, Prometheus
/// drops each firing alert once per send.
bool isMoreThanAtItsStart(const PrometheusFacts& facts, double dropped)
{
    constexpr double share = 0.01;
    double sent = 0;
    for (const auto& [address, count] : facts.requests)
        sent += count.all;
    const auto times = 2 + discoveryTime / std::max<Duration>(resendDelayOf(facts), std::chrono::seconds{1});
    return dropped > static_cast<double>(times) * static_cast<double>(facts.alerts.size()) + 2 &&
        dropped >= sent * share;
}

/// Returns the drop count of the Alertmanager that missed the fewest alerts, or 0 if drops are not counted per
/// Alertmanager.
double droppedForEach(const PrometheusFacts& facts)
{
    const auto fewest = std::ranges::min_element(facts.requests, {}, [](const auto& one) { return one.second.failed; });
    return facts.isCountedForEach && fewest != facts.requests.end() ? fewest->second.failed : 0;
}

/// Returns whether the service discovery of a Prometheus finds no Alertmanager after startup. Since 3.10, the resulting
/// drops are not counted.
bool hasFoundNobody(const Member& member)
{
    const auto& facts = *member.facts.prometheus;
    const auto& setup = member.server->prometheus;
    const auto asksSomebody = [](const deploy::AlertmanagerTargets& one) { return !one.targets.discovered.empty(); };
    return facts.areAlertmanagersKnown && facts.alertmanagers.empty() && member.facts.startedAt &&
        !isFresh(member, discoveryTime) && setup && std::ranges::any_of(setup->alertmanagers, asksSomebody);
}

/// Returns whether an Alertmanager's own counters already cause a finding for `integration`.
bool isReported(const Cluster& cluster, const std::string& integration)
{
    return std::ranges::any_of(cluster.alertmanagers, [&](const Member& member) {
        const auto& facts = *member.facts.alertmanager;
        const auto its = facts.notifications.find(integration);
        return its != facts.notifications.end() &&
            (areLost(its->second) || failingOf(facts, integration) != Failing::No);
    });
}

/// Reports failed notification attempts that a Prometheus recorded in the last 10 minutes. The totals of a long-running
/// Alertmanager hide them.
void lookForRecentFailures(const Cluster& cluster, Report& report)
{
    constexpr double few = 1.5; // Means more than one failure, allowing for the extrapolation of increase().
    for (const Member& member : cluster.prometheus)
        for (const RecentFailures& one : member.facts.prometheus->recentFailures)
            if (one.count > few && !isReported(cluster, one.integration)) {
                report
                    .add(member.page(),
                        filled(Words::tr("About %1 attempts of %2 to notify by %3 failed in the last 10 minutes, as %4 "
                                         "has recorded."),
                            {countText(one.count), one.instance, one.integration, member.name()}))
                    .severity = Severity::Warning;
                return;
            }
}

} // namespace delivery_detail

void lookForFailedNotifications(const Cluster& cluster, Report& report)
{
    for (const Member& member : cluster.alertmanagers)
        for (const auto& [integration, count] : member.facts.alertmanager->notifications)
            if (delivery_detail::areLost(count)) {
                report.add(member.page(),
                    filled(Words::tr("%1 could not deliver %2 notifications by %3 since it started."),
                        {member.name(), shareText({.all = count.begun, .failed = count.failed}), integration}));
                break;
            }
}

void lookForFailingReceivers(const Cluster& cluster, Report& report)
{
    for (const Failing wanted : {Failing::Yes, Failing::Perhaps}) // Only the first finding per server is retained.
        for (const Member& member : cluster.alertmanagers)
            for (const auto& [integration, count] : member.facts.alertmanager->notifications) {
                if (failingOf(*member.facts.alertmanager, integration) != wanted)
                    continue;
                const bool isSure = wanted == Failing::Yes;
                const auto text = isSure
                    ? Words::tr(
                          "%1 has a notification by %2 that it cannot deliver. %3 attempts failed since it started.")
                    : Words::tr("%1 may have a notification by %2 that it cannot deliver. %3 attempts failed since it "
                                "started.");
                report.add(member.page(), filled(text, {member.name(), integration, shareText(*count.attempts)}))
                    .severity = isSure ? Severity::Error : Severity::Warning;
            }
    delivery_detail::lookForRecentFailures(cluster, report);
}

void lookForUnreached(const Cluster& cluster, Report& report)
{
    for (const Member& member : cluster.prometheus)
        for (const auto& [address, count] : member.facts.prometheus->requests)
            if (doRequestsFail(*member.facts.prometheus, address)) {
                report.add(member.page("/status"),
                    filled(Words::tr("%1 could not send its alerts to %2: %3 attempts failed since it started."),
                        {member.name(), address, shareText(count)}));
                break;
            }
}

void lookForDroppedAlerts(const Cluster& cluster, Report& report)
{
    using namespace delivery_detail;
    for (const Member& member : cluster.prometheus) {
        const auto& facts = *member.facts.prometheus;
        if (hasFoundNobody(member))
            report.add(member.page(),
                filled(Words::tr("The service discovery of %1 finds no Alertmanager, so it drops every alert."),
                    {member.name()}));
        // Startup drops are estimated from the alerts of its rules.
        else if (isMoreThanAtItsStart(facts, facts.dropped))
            report
                .add(member.page(),
                    filled(Words::tr("%1 dropped alerts %2 times since it started, because no Alertmanager took them."),
                        {member.name(), countText(facts.dropped)}))
                .severity = facts.areRulesKnown ? Severity::Error : Severity::Warning;
        else if (isMoreThanAtItsStart(facts, droppedForEach(facts)))
            report
                .add(member.page(),
                    filled(
                        Words::tr("%1 dropped at least %2 alerts for each of its Alertmanagers since it started. The "
                                  "counters do not say whether these were the same alerts."),
                        {member.name(), countText(droppedForEach(facts))}))
                .severity = Severity::Warning;
    }
}

void lookForNotTold(const Cluster& cluster, Report& report)
{
    const auto members = cluster.alertmanagers.size();
    for (const Member& member : cluster.prometheus) {
        const auto& told = member.facts.prometheus->alertmanagers;
        const bool isStillLooking = told.empty() && isFresh(member, discoveryTime);
        if (!member.facts.prometheus->areAlertmanagersKnown || isStillLooking || told.size() >= members)
            continue;
        const auto isMissing = [&](const Member& one) {
            return std::ranges::find(told, one.seen->address.text()) == told.end();
        };
        // An Alertmanager that seems to be missing may receive alerts under another name or port.
        const auto missing = std::ranges::count_if(cluster.alertmanagers, isMissing);
        const auto first = std::ranges::find_if(cluster.alertmanagers, isMissing);
        const bool isClear = missing + static_cast<std::ptrdiff_t>(told.size()) == static_cast<std::ptrdiff_t>(members);
        report.add(member.page("/status"),
            isClear ? filled(Words::tr("%1 sends no alerts to %2. If the other Alertmanagers fail, %3 cannot notify "
                                       "anyone."),
                          {member.name(), first->name(), first->name()})
                    : filled(Words::tr("%1 sends its alerts to %2 of %3 Alertmanagers."),
                          {member.name(), std::to_string(told.size()), std::to_string(members)}));
    }
}

void lookForLostHeartbeat(const Cluster& cluster, Report& report)
{
    const Duration patience = resendTime(cluster);
    for (const Member& member : cluster.prometheus)
        for (const AlertFact& alert : member.facts.prometheus->alerts) {
            const bool isNew = nowOf(member) - alert.startsAt < patience;
            if (alert.state != "firing" || isNew || !model::isHeartbeatName(alert.labels.get("alertname")))
                continue;
            const auto has = [&](const Member& one) {
                const auto& alerts = one.facts.alertmanager->alerts;
                return !alerts || isFresh(one, patience) || std::ranges::any_of(*alerts, [&](const auto& entry) {
                    return entry.second.labels.get("alertname") == alert.labels.get("alertname");
                });
            };
            const auto lost = std::ranges::find_if_not(cluster.alertmanagers, has);
            if (lost != cluster.alertmanagers.end())
                report.add(lost->page("/#/alerts"),
                    filled(Words::tr("The heartbeat alert %1 fires on %2, but it does not arrive at %3."),
                        {alert.labels.get("alertname"), member.name(), lost->name()}));
        }
}

const Rule notificationsFail{
    .id = "notifications-fail",
    .severity = Severity::Error,
    .found = "At least 1% of the notifications of an Alertmanager failed since it started.",
    .happens =
        "A notification that failed after all retries is lost, until the group changes or repeat_interval is over.",
    .fix =
        Words::marked("Look for \"Notify for alerts failed\" in the log of the Alertmanager. Usual causes are a wrong "
                      "address, an expired token, and a firewall."),
    .evidence = "https://github.com/prometheus/alertmanager/tree/main/doc/alertmanager-mixin",
};

const Rule receiverFails{
    .id = "receiver-fails",
    .severity = Severity::Error,
    .found = "An Alertmanager has a notification that is neither delivered nor given up, and at least 5% of its "
             "attempts have failed. If the counters leave a doubt, this is a warning. So are several failed attempts "
             "that a Prometheus has recorded in the last 10 minutes.",
    .happens = "Nobody is notified until the receiver answers again. Alertmanager counts the notification as failed "
               "only when group_interval is over.",
    .fix = Words::marked("Look for \"Notify attempt failed\" in the log of the Alertmanager. It names the receiver and "
                         "the error."),
    .evidence = "",
};

const Rule alertmanagerNotReached{
    .id = "alertmanager-not-reached",
    .severity = Severity::Error,
    .found = "Since a Prometheus started, at least 5% of its requests to an Alertmanager have failed.",
    .happens =
        "The Alertmanager misses alerts, or resolves them too early. If it is the only one that is left, nobody is "
        "notified.",
    .fix =
        Words::marked("Check the name, the port and the path of the Alertmanager, and whether Prometheus can reach it. "
                      "If it was only down for a while, accept this finding until the next restart."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
};

const Rule alertsDropped{
    .id = "alerts-dropped",
    .severity = Severity::Error,
    .found =
        "A Prometheus dropped alerts, because no Alertmanager took them or its queue was full. The few that it drops "
        "at its start do not count.",
    .happens = "Nobody is notified of a dropped alert, unless Prometheus sends it again later.",
    .fix =
        Words::marked("Check that Prometheus reaches its Alertmanagers. Its log has a line for each failed attempt."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
};

const Rule heartbeatLost{
    .id = "heartbeat-lost",
    .severity = Severity::Error,
    .found = "The alert Watchdog fires on a Prometheus, but an Alertmanager does not have it.",
    .happens = "Alerts of this Prometheus do not arrive there. Other alerts take the same way.",
    .fix =
        Words::marked("Check that Prometheus reaches this Alertmanager, and that alert_relabel_configs do not drop the "
                      "alert."),
    .evidence = "",
};

} // namespace halab::running
