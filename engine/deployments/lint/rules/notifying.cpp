// Lint rules for notification deduplication. Alertmanagers recognize each other's notifications by route and receiver,
// and wait for each other for a fixed peer timeout.

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "explain/shared_advice.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>

namespace halab::lint {

namespace {

std::string sortedMatchersText(const deploy::DeployedRoute& route)
{
    auto matchers = route.matchers;
    alertmanager::sortMatchers(matchers);
    return alertmanager::matchersText(matchers);
}

std::vector<std::string> sorted(std::vector<std::string> texts)
{
    std::ranges::sort(texts);
    return texts;
}

/// Returns the sorted integration types of the route's receiver. An integration's type and index are part of the
/// notification log keys that Alertmanagers exchange.
std::vector<std::string> integrationTypesOf(const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route)
{
    std::vector<std::string> out;
    if (const deploy::DeployedReceiver* receiver = setup.receiver(route.receiver.value))
        for (const deploy::DeployedIntegration& integration : receiver->integrations)
            out.push_back(integration.type);
    return sorted(std::move(out));
}

/// Compares two route trees in the settings that determine notification log keys. Returns the location of the first
/// differing route in `b`, or nullptr if no route differs. Timings are not compared. Clears `isKnown` if a compared
/// value is unknown.
const SourceLocation* findRouteDifference(const deploy::AlertmanagerSetup& a, const deploy::DeployedRoute& routeA,
    const deploy::AlertmanagerSetup& b, const deploy::DeployedRoute& routeB, bool& isKnown)
{
    isKnown =
        isKnown && routeA.areMatchersKnown && routeB.areMatchersKnown && routeA.receiver.known && routeB.receiver.known;
    const bool areEqual = routeA.receiver.value == routeB.receiver.value &&
        sortedMatchersText(routeA) == sortedMatchersText(routeB) && sorted(routeA.groupBy) == sorted(routeB.groupBy) &&
        routeA.continues == routeB.continues && routeA.routes.size() == routeB.routes.size() &&
        integrationTypesOf(a, routeA) == integrationTypesOf(b, routeB);
    if (!areEqual)
        return &routeB.location;
    for (std::size_t i = 0; i < routeA.routes.size(); ++i)
        if (const SourceLocation* location = findRouteDifference(a, routeA.routes[i], b, routeB.routes[i], isKnown))
            return location;
    return nullptr;
}

/// A route timing setting, such as group_wait, that differs between two Alertmanagers for the same route.
struct RouteTimingDifference {
    std::string_view key;
    Duration valueA{}, valueB{};
    SourceLocation location; ///< where one of the differing values is set
};

std::optional<RouteTimingDifference> findRouteTimingDifference(
    const deploy::DeployedRoute& routeA, const deploy::DeployedRoute& routeB)
{
    struct TimingField {
        std::string_view key;
        Duration deploy::DeployedRoute::*value;
        SourceLocation deploy::DeployedRoute::*location;
    };
    static constexpr std::array<TimingField, 3> timingFields{{{"group_wait", &deploy::DeployedRoute::groupWait,
                                                                  &deploy::DeployedRoute::groupWaitLocation},
        {"group_interval", &deploy::DeployedRoute::groupInterval, &deploy::DeployedRoute::groupIntervalLocation},
        {"repeat_interval", &deploy::DeployedRoute::repeatInterval, &deploy::DeployedRoute::repeatIntervalLocation}}};
    for (const auto& [key, value, location] : timingFields)
        if (routeA.*value != routeB.*value)
            return RouteTimingDifference{.key = key,
                .valueA = routeA.*value,
                .valueB = routeB.*value,
                .location = routeB.*location == routeB.location && routeA.*location != routeA.location
                    ? routeA.*location
                    : routeB.*location};
    for (std::size_t i = 0; i < std::min(routeA.routes.size(), routeB.routes.size()); ++i)
        if (auto found = findRouteTimingDifference(routeA.routes[i], routeB.routes[i]))
            return found;
    return std::nullopt;
}

/// Reports a warning and returns true if the two Alertmanagers differ in a route timing, such as group_wait. Such
/// Alertmanagers still deduplicate, but send at different times.
bool reportRouteTimingDifference(
    const deploy::DeployedServer& first, const deploy::DeployedServer& other, RuleReporter& report)
{
    const auto time = findRouteTimingDifference(first.alertmanager->route, other.alertmanager->route);
    if (!time)
        return false;
    report
        .add(time->location,
            formatMessage(
                I18n::tr("%1 is %2 on %3 but %4 on %5. The time of a notification depends on which of them sends it."),
                std::string(time->key), formatDuration(time->valueA), asSubject(first.name),
                formatDuration(time->valueB), asSubject(other.name)))
        .severity = Severity::Warning;
    return true;
}

void checkAlertmanagerConfigsDiffer(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        const auto first = std::ranges::find_if(
            group.servers, [](const deploy::DeployedServer* server) { return server->alertmanager.has_value(); });
        for (auto other = first; other != group.servers.end(); ++other) {
            if (!(*other)->alertmanager || (*other)->alertmanager->location == (*first)->alertmanager->location)
                continue;
            bool isKnown = true;
            const deploy::AlertmanagerSetup& a = *(*first)->alertmanager;
            const deploy::AlertmanagerSetup& b = *(*other)->alertmanager;
            const SourceLocation* location = findRouteDifference(a, a.route, b, b.route, isKnown);
            if (isKnown && location == nullptr && reportRouteTimingDifference(**first, **other, report))
                break;
            if (location == nullptr || !isKnown)
                continue;
            report.add({*first, *other}, *location,
                formatMessage(
                    I18n::tr("%1 and %2 have different routes or receivers, so both send the same notifications."),
                    asSubject((*first)->name), asSubject((*other)->name)));
            break;
        }
    }
}

/// Calls `visit` with every route of the tree and its parent, which is nullptr for the root.
void forEachRoute(const deploy::DeployedRoute& route, const deploy::DeployedRoute* parent,
    const std::function<void(const deploy::DeployedRoute&, const deploy::DeployedRoute*)>& visit)
{
    visit(route, parent);
    for (const deploy::DeployedRoute& child : route.routes)
        forEachRoute(child, &route, visit);
}

void checkRepeatBeyondRetention(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const auto retention = durationOfFlag(server, "data.retention", alertmanager::defaultRetention);
        if (!server.alertmanager || !retention)
            continue;
        forEachRoute(server.alertmanager->route, nullptr,
            [&](const deploy::DeployedRoute& route, const deploy::DeployedRoute* parent) {
                if (route.repeatInterval <= *retention ||
                    (parent != nullptr && parent->repeatInterval == route.repeatInterval))
                    return;
                const auto retained = formatDuration(*retention);
                report.add(route.repeatIntervalLocation,
                    formatText(
                        I18n::tr("The repeat_interval is %1, but the notification repeats after %2. Alertmanager only "
                                 "remembers it that long."),
                        {formatDuration(route.repeatInterval), retained}));
            });
    }
}

void checkLongGroupWait(const DeploymentView& view, RuleReporter& report)
{
    constexpr Duration longWait = std::chrono::minutes{10};
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.alertmanager)
            forEachRoute(server.alertmanager->route, nullptr,
                [&](const deploy::DeployedRoute& route, const deploy::DeployedRoute* parent) {
                    if (route.groupWait >= longWait && (parent == nullptr || parent->groupWait != route.groupWait))
                        report.add({&server}, route.groupWaitLocation,
                            formatText(
                                I18n::tr("group_wait delays the first notification of each group by %1. An alert "
                                         "that ends sooner is never notified."),
                                {formatDuration(route.groupWait)}));
                });
}

/// Returns the integration with the longest timeout, or nullptr if no integration has a timeout.
const deploy::DeployedIntegration* integrationWithLongestTimeout(const deploy::AlertmanagerSetup& setup)
{
    const deploy::DeployedIntegration* out = nullptr;
    for (const deploy::DeployedReceiver& receiver : setup.receivers)
        for (const deploy::DeployedIntegration& integration : receiver.integrations)
            if (integration.timeout && (out == nullptr || *integration.timeout > *out->timeout))
                out = &integration;
    return out;
}

void checkPeerTimeoutTooShort(const DeploymentView& view, RuleReporter& report)
{
    constexpr Duration peerTimeoutMin = std::chrono::seconds{10};
    for (const ReplicaGroup& group : view.groups())
        for (const deploy::DeployedServer* member : group.servers) {
            const bool isInCluster = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            const auto timeout = durationOfFlag(*member, "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
            if (member->kind != deploy::ServerKind::Alertmanager || !isInCluster || !timeout || isGossipOff(*member))
                continue;
            const deploy::SourceValue* timeoutFlag = member->flag("cluster.peer-timeout");
            const deploy::DeployedIntegration* slow =
                member->alertmanager ? integrationWithLongestTimeout(*member->alertmanager) : nullptr;
            const bool isSlower = slow != nullptr && *slow->timeout > *timeout;
            const SourceLocation* location = timeoutFlag != nullptr ? &timeoutFlag->location
                : slow != nullptr                                   ? &slow->location
                                                                    : nullptr;
            if (location == nullptr || (!isSlower && *timeout >= peerTimeoutMin))
                continue;
            CheckFinding& finding = report.add(*location,
                formatText(I18n::tr("A receiver that takes longer than %1 to answer gets the notification twice."),
                    {formatDuration(*timeout)}));
            const auto outlastsDefaultWait = [&](const deploy::DeployedRoute* route) {
                return route->groupInterval > alertmanager::defaultPeerTimeout * (std::ssize(group.servers) - 1);
            };
            if (member->alertmanager &&
                !std::ranges::all_of(member->alertmanager->route.flattened(), outlastsDefaultWait))
                finding.fix =
                    I18n::tr("For a longer --cluster.peer-timeout, first make group_interval longer than that.");
            else if (timeoutFlag != nullptr && !isSlower)
                finding.repair = view.files().replace(timeoutFlag->location,
                    "--cluster.peer-timeout=" + timeoutFlag->value, "--cluster.peer-timeout=15s");
        }
}

void checkPeerWaitExceedsGroupInterval(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups())
        for (const deploy::DeployedServer* member : group.servers) {
            const auto timeout = durationOfFlag(*member, "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
            if (!member->alertmanager || !group.isSizeKnown || !timeout || group.servers.size() < 2)
                continue;
            const auto count = group.servers.size();
            const Duration wait = *timeout * static_cast<std::int64_t>(count - 1);
            forEachRoute(member->alertmanager->route, nullptr,
                [&](const deploy::DeployedRoute& route, const deploy::DeployedRoute* parent) {
                    if (wait < route.groupInterval ||
                        (parent != nullptr && parent->groupInterval == route.groupInterval))
                        return;
                    const std::string interval = formatDuration(route.groupInterval);
                    CheckFinding& finding = report.add(route.groupIntervalLocation,
                        formatText(
                            I18n::tr("The last of %1 Alertmanagers waits %2, but group_interval is %3. Notifications "
                                     "may arrive twice or in the wrong order."),
                            {std::to_string(count), formatDuration(wait), interval}));
                    if (wait < std::chrono::minutes{5})
                        finding.repair = view.files().replace(route.groupIntervalLocation, interval, "5m");
                });
        }
}

} // namespace

const LintRule alertmanagerConfigsDiffer{
    .id = "alertmanager-configs-differ",
    .severity = Severity::Error,
    .description =
        "The Alertmanagers of a cluster have different routes or receivers. The rule compares the names of receivers, "
        "the positions of integrations, the matchers of routes, and group_by. Different timings are only a warning.",
    .consequence =
        "A renamed receiver, one more route or one more label in group_by was enough. Every Alertmanager sent "
        "the notification, one peer timeout apart. The cluster looked healthy all the time.",
    .isMeasured = true,
    .fix = I18n::trNoop("Use the same file for all Alertmanagers, and reload all of them after a change. This query "
                        "detects differences: count(count_values(\"h\", alertmanager_config_hash)) > 1."),
    .evidence = "AM#4727 https://prometheus.io/docs/alerting/latest/high_availability/ "
                "https://github.com/prometheus/alertmanager/tree/main/doc/alertmanager-mixin",
    .requirements = RuleRequirements({needs::alertmanagerCluster,
        needs::complete(needs::alertmanager(deploy::ServerAspect::Configuration, "matchers"))}),
    .check = checkAlertmanagerConfigsDiffer,
};

const LintRule repeatBeyondRetention{
    .id = "repeat-beyond-retention",
    .severity = Severity::Warning,
    .description = "A repeat_interval is longer than Alertmanager keeps its data. The default of --data.retention is "
                   "120h.",
    .consequence =
        "Alertmanager deletes the notification from its log first and then sends it again, by default every five days.",
    .fix = I18n::trNoop("Use a shorter repeat_interval or a longer --data.retention."),
    .evidence = "AM#1806 AM#2096 AM#2934 AM#3473 https://github.com/grafana/grafana/issues/72308",
    .requirements =
        RuleRequirements({needs::alertmanagerYml, needs::alertmanager(deploy::ServerAspect::Flags, "data.retention")}),
    .check = checkRepeatBeyondRetention,
    .untriedImpact = deploy::AlertingImpact::Timing,
};

const LintRule longGroupWait{
    .id = "long-group-wait",
    .severity = Severity::Hint,
    .description = "A route has a group_wait of 10 minutes or more.",
    .consequence = "The first notification of each group comes that much later. An alert that ends during the wait "
                   "notifies nobody.",
    .fix =
        I18n::trNoop("Unless you want a digest, use a group_wait of a minute or less. repeat_interval sets how often "
                     "a notification is repeated."),
    .evidence = "https://prometheus.io/docs/alerting/latest/configuration/#route",
    .requirements = RuleRequirements({needs::alertmanagerYml}),
    .check = checkLongGroupWait,
};

const LintRule peerTimeoutTooShort{
    .id = "peer-timeout-too-short",
    .severity = Severity::Warning,
    .description = "The peer timeout is under 10s, or shorter than the longest timeout of a receiver. The flag is "
                   "--cluster.peer-timeout.",
    .consequence =
        "With 1s and a webhook that took 4 s to answer, two notifications arrived. The second Alertmanager "
        "checked the notification log before the first one had finished. The same happens if an alert reaches "
        "the Alertmanagers further apart than the timeout.",
    .isMeasured = true,
    .fix = I18n::trNoop("Keep --cluster.peer-timeout at 15s, or increase it for slow receivers. Receivers should "
                        "accept duplicates: if one fails for longer, every Alertmanager notifies it."),
    .evidence = "AM#3865 AM#4108 AM#1718 AM#2222",
    .requirements = RuleRequirements(
        {needs::alertmanagerYml, needs::alertmanager(deploy::ServerAspect::Flags, "cluster.peer-timeout")}),
    .check = checkPeerTimeoutTooShort,
};

const LintRule peerWaitExceedsGroupInterval{
    .id = "flush-before-last-in-line",
    .severity = Severity::Warning,
    .description =
        "The last Alertmanager of a cluster waits as long as the group_interval of a route, or longer. It waits "
        "one peer timeout for each Alertmanager before it.",
    .consequence =
        "The first Alertmanager flushes the group again while the last one is still waiting. Both can "
        "then send a reminder at the same moment, and a firing notification can arrive after the resolved one.",
    .fix = explain::advice::lengthenGroupInterval,
    .evidence = "AM#2033 AM#3283 AM#4008 https://github.com/grafana/alerting/pull/417",
    .requirements = RuleRequirements({needs::alertmanagerCluster, needs::alertmanagerYml,
        needs::alertmanager(deploy::ServerAspect::Flags, "cluster.peer-timeout")}),
    .check = checkPeerWaitExceedsGroupInterval,
};

} // namespace halab::lint
