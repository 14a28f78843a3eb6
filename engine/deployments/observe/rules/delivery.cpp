// Live rules about alert delivery: from every Prometheus to every Alertmanager, and from there to the receivers.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/heartbeats.h"
#include "lint/rule_table.h"
#include "observe/connection_health.h"
#include "observe/rules/live_rule.h"
#include "promql/engine.h"

#include <algorithm>

namespace halab::observe {

namespace {

/// Returns whether at least 1% of the notifications failed. A single failure therefore counts if there were few
/// notifications, but not if there were many.
bool losesNotifications(const NotificationCounters& notifications)
{
    constexpr double minRatio = 0.01;
    return notifications.failed > 0 && notifications.failed >= notifications.started * minRatio;
}

/// Returns whether Prometheus dropped more alerts than is normal during its startup. Until it has discovered its
/// Alertmanagers, Prometheus drops each firing alert once per send.
bool exceedsStartupDrops(const PrometheusFacts& facts, double dropped)
{
    constexpr double minRatio = 0.01;
    double sent = 0;
    for (const auto& [address, count] : facts.requests)
        sent += count.total;
    const auto sendsDuringStartup =
        2 + discoveryTime / std::max<Duration>(resendDelayOf(facts), std::chrono::seconds{1});
    return dropped > static_cast<double>(sendsDuringStartup) * static_cast<double>(facts.alerts.size()) + 2 &&
        dropped >= sent * minRatio;
}

/// Returns the drop count of the Alertmanager that missed the fewest alerts, or 0 if drops are not counted per
/// Alertmanager.
double minDroppedPerAlertmanager(const PrometheusFacts& facts)
{
    const auto fewest =
        std::ranges::min_element(facts.requests, {}, [](const auto& entry) { return entry.second.failed; });
    return facts.hasPerAlertmanagerQueues && fewest != facts.requests.end() ? fewest->second.failed : 0;
}

/// Returns whether the service discovery of a Prometheus still finds no Alertmanager after the startup phase. Such a
/// Prometheus drops every alert, but since 3.10 its metrics do not count these drops.
bool discoversNoAlertmanager(const LiveServer& member)
{
    const auto& facts = *member.facts.prometheus;
    const auto& setup = member.server->prometheus;
    const auto usesDiscovery = [](const deploy::AlertmanagerTargets& config) {
        return !config.targets.discoveryKeys.empty();
    };
    return facts.areAlertmanagersKnown && facts.alertmanagers.empty() && member.facts.startedAt &&
        !startedWithin(member, discoveryTime) && setup && std::ranges::any_of(setup->alertmanagers, usesDiscovery);
}

/// Returns whether any Alertmanager's notification counters show that `integration` is failing or losing notifications.
/// Such a problem already has its own finding.
bool hasCounterFinding(const LiveCluster& cluster, const std::string& integration)
{
    return std::ranges::any_of(cluster.alertmanagers, [&](const LiveServer& member) {
        const auto& facts = *member.facts.alertmanager;
        const auto counters = facts.notifications.find(integration);
        return counters != facts.notifications.end() &&
            (losesNotifications(counters->second) ||
                assessIntegration(facts, integration) != IntegrationHealth::Healthy);
    });
}

/// Reports failed notification attempts that a Prometheus recorded in the last 10 minutes. Recent failures barely show
/// in the total counters of a long-running Alertmanager. Adds at most one finding.
void checkRecentNotifyFailures(const LiveCluster& cluster, RuleReporter& report)
{
    constexpr double threshold = 1.5; // Means more than one failure, allowing for the extrapolation of increase().
    for (const LiveServer& member : cluster.prometheus)
        for (const RecentNotifyFailures& failures : member.facts.prometheus->recentFailures)
            if (failures.count > threshold && !hasCounterFinding(cluster, failures.integration)) {
                report
                    .add(member.pageLocation(),
                        formatMessage(
                            I18n::tr("About %1 attempts of %2 to notify by %3 failed in the last 10 minutes, as %4 "
                                     "has recorded."),
                            formatCount(failures.count), asSubject(failures.instance), failures.integration,
                            asSubject(member.name())))
                    .severity = Severity::Warning;
                return;
            }
}

} // namespace

void checkFailedNotifications(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.alertmanagers)
        for (const auto& [integration, count] : member.facts.alertmanager->notifications)
            if (losesNotifications(count)) {
                report.add(member.pageLocation(),
                    formatMessage(I18n::tr("%1 could not deliver %2 notifications by %3 since it started."),
                        asSubject(member.name()), formatFailureRatio({.total = count.started, .failed = count.failed}),
                        integration));
                break;
            }
}

void checkFailingReceivers(const LiveCluster& cluster, RuleReporter& report)
{
    // Only the first finding per server is retained.
    for (const IntegrationHealth health : {IntegrationHealth::Failing, IntegrationHealth::PossiblyFailing})
        for (const LiveServer& member : cluster.alertmanagers)
            for (const auto& [integration, count] : member.facts.alertmanager->notifications) {
                if (assessIntegration(*member.facts.alertmanager, integration) != health)
                    continue;
                const bool isCertain = health == IntegrationHealth::Failing;
                const auto text = isCertain
                    ? I18n::tr(
                          "%1 has a notification by %2 that it cannot deliver. %3 attempts failed since it started.")
                    : I18n::tr("%1 may have a notification by %2 that it cannot deliver. %3 attempts failed since it "
                               "started.");
                report
                    .add(member.pageLocation(),
                        formatMessage(text, asSubject(member.name()), integration, formatFailureRatio(*count.attempts)))
                    .severity = isCertain ? Severity::Error : Severity::Warning;
            }
    checkRecentNotifyFailures(cluster, report);
}

void checkUnreachableAlertmanagers(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.prometheus)
        for (const auto& [address, count] : member.facts.prometheus->requests)
            if (failsToSendAlertsTo(*member.facts.prometheus, address)) {
                report.add(member.pageLocation("/status"),
                    formatMessage(I18n::tr("%1 could not send its alerts to %2: %3 attempts failed since it started."),
                        asSubject(member.name()), asSubject(address), formatFailureRatio(count)));
                break;
            }
}

void checkDroppedAlerts(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.prometheus) {
        const auto& facts = *member.facts.prometheus;
        if (discoversNoAlertmanager(member))
            report.add(member.pageLocation(),
                formatMessage(I18n::tr("The service discovery of %1 finds no Alertmanager, so it drops every alert."),
                    asSubject(member.name())));
        else if (exceedsStartupDrops(facts, facts.dropped)) // Startup drops are estimated from the alerts of its rules.
            report
                .add(member.pageLocation(),
                    formatMessage(
                        I18n::tr("%1 dropped alerts %2 times since it started, because no Alertmanager took them."),
                        asSubject(member.name()), formatCount(facts.dropped)))
                .severity = facts.areRulesKnown ? Severity::Error : Severity::Warning;
        else if (exceedsStartupDrops(facts, minDroppedPerAlertmanager(facts)))
            report
                .add(member.pageLocation(),
                    formatMessage(
                        I18n::tr("%1 dropped at least %2 alerts for each of its Alertmanagers since it started. The "
                                 "counters do not say whether these were the same alerts."),
                        asSubject(member.name()), formatCount(minDroppedPerAlertmanager(facts))))
                .severity = Severity::Warning;
    }
}

void checkSendsToAllAlertmanagers(const LiveCluster& cluster, RuleReporter& report)
{
    const auto members = cluster.alertmanagers.size();
    for (const LiveServer& member : cluster.prometheus) {
        const auto& activeUrls = member.facts.prometheus->alertmanagers;
        const bool isStillDiscovering = activeUrls.empty() && startedWithin(member, discoveryTime);
        if (!member.facts.prometheus->areAlertmanagersKnown || isStillDiscovering || activeUrls.size() >= members)
            continue;
        const auto isMissing = [&](const LiveServer& candidate) {
            return !std::ranges::contains(activeUrls, candidate.observed->address.text());
        };
        // An Alertmanager that seems to be missing may receive alerts under another name or port.
        const auto missing = std::ranges::count_if(cluster.alertmanagers, isMissing);
        const auto first = std::ranges::find_if(cluster.alertmanagers, isMissing);
        const bool isUnambiguous =
            missing + static_cast<std::ptrdiff_t>(activeUrls.size()) == static_cast<std::ptrdiff_t>(members);
        report.add(member.pageLocation("/status"),
            isUnambiguous
                ? formatMessage(I18n::tr("%1 sends no alerts to %2. If the other Alertmanagers fail, %3 cannot notify "
                                         "anyone."),
                      asSubject(member.name()), asSubject(first->name()), asSubject(first->name()))
                : formatMessage(I18n::tr("%1 sends its alerts to %2 of %3 Alertmanagers."), asSubject(member.name()),
                      std::to_string(activeUrls.size()), std::to_string(members)));
    }
}

void checkLostHeartbeat(const LiveCluster& cluster, RuleReporter& report)
{
    const Duration gracePeriod = alertResendWindow(cluster);
    const deploy::PrometheusSetup unknownSetup;
    for (const LiveServer& member : cluster.prometheus)
        for (const AlertFact& alert : member.facts.prometheus->alerts) {
            const bool isNew = serverTimeAtPoll(member) - alert.startsAt < gracePeriod;
            const auto& setup = member.server->prometheus;
            if (alert.state != "firing" || isNew ||
                !lint::isHeartbeatOf(setup ? *setup : unknownSetup, promql::parseOfAnyRelease(alert.expression).get()))
                continue;
            const auto mayHaveHeartbeat = [&](const LiveServer& candidate) {
                const auto& alerts = candidate.facts.alertmanager->alerts;
                return !alerts || startedWithin(candidate, gracePeriod) ||
                    std::ranges::any_of(*alerts, [&](const auto& entry) {
                        return entry.second.labels.get("alertname") == alert.labels.get("alertname");
                    });
            };
            const auto missingOn = std::ranges::find_if_not(cluster.alertmanagers, mayHaveHeartbeat);
            if (missingOn != cluster.alertmanagers.end())
                report.add(missingOn->pageLocation("/#/alerts"),
                    formatMessage(I18n::tr("The heartbeat alert %1 fires on %2, but it does not arrive at %3."),
                        std::string(alert.labels.get("alertname")), asSubject(member.name()),
                        asSubject(missingOn->name())));
        }
}

const LintRule notificationsFail{
    .id = "notifications-fail",
    .severity = Severity::Error,
    .description = "At least 1% of the notifications of an Alertmanager failed since it started.",
    .consequence =
        "A notification that failed after all retries is lost, until the group changes or repeat_interval is over.",
    .fix =
        I18n::trNoop("Look for \"Notify for alerts failed\" in the log of the Alertmanager. Usual causes are a wrong "
                     "address, an expired token, and a firewall."),
    .evidence = "https://github.com/prometheus/alertmanager/tree/main/doc/alertmanager-mixin",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "counters")}),
};

const LintRule receiverFails{
    .id = "receiver-fails",
    .severity = Severity::Error,
    .description =
        "An Alertmanager has a notification that is neither delivered nor given up, and at least 5% of its "
        "attempts have failed. If the counters leave a doubt, this is a warning. So are several failed attempts "
        "that a Prometheus has recorded in the last 10 minutes.",
    .consequence =
        "Nobody is notified until the receiver answers again. Alertmanager counts the notification as failed "
        "only when group_interval is over.",
    .fix = I18n::trNoop("Look for \"Notify attempt failed\" in the log of the Alertmanager. It names the receiver and "
                        "the error."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "counters attempts")}),
};

const LintRule alertmanagerNotReached{
    .id = "alertmanager-not-reached",
    .severity = Severity::Error,
    .description = "Since a Prometheus started, at least 5% of its requests to an Alertmanager have failed.",
    .consequence =
        "The Alertmanager misses alerts, or resolves them too early. If it is the only one that is left, nobody is "
        "notified.",
    .fix =
        I18n::trNoop("Check the name, the port and the path of the Alertmanager, and whether Prometheus can reach it. "
                     "If it was only down for a while, accept this finding until the next restart."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
    .requirements = RuleRequirements({needs::prometheus(ServerAspect::State, "counters alertmanagers")}),
};

const LintRule alertsDropped{
    .id = "alerts-dropped",
    .severity = Severity::Error,
    .description =
        "A Prometheus dropped alerts, because no Alertmanager took them or its queue was full. The few that it drops "
        "at its start do not count.",
    .consequence = "Nobody is notified of a dropped alert, unless Prometheus sends it again later.",
    .fix = I18n::trNoop("Check that Prometheus reaches its Alertmanagers. Its log has a line for each failed attempt."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
    .requirements = RuleRequirements({needs::prometheus(ServerAspect::State, "counters alertmanagers start")}),
};

const LintRule heartbeatLost{
    .id = "heartbeat-lost",
    .severity = Severity::Error,
    .description = "The alert Watchdog fires on a Prometheus, but an Alertmanager does not have it.",
    .consequence = "Alerts of this Prometheus do not arrive there. Other alerts take the same way.",
    .fix =
        I18n::trNoop("Check that Prometheus reaches this Alertmanager, and that alert_relabel_configs do not drop the "
                     "alert."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "alerts"), needs::ruleFiles}),
};

} // namespace halab::observe
