// Lint rules for alerts that relabelling, routes, inhibitions or time intervals keep from their receivers.

#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "deploy/setups.h"
#include "explain/weekly_schedule.h"
#include "lint/rule_table.h"
#include "lint/sent_labels.h"
#include "lint/server_facts.h"
#include "settings/route_index.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <tuple>

namespace halab::lint {

namespace {

using alertmanager::Route;

/// An Alertmanager's configuration, and the alerts that it may receive.
struct RoutingSubject {
    const deploy::DeployedServer& server;
    const deploy::SourceDocument& document;
    const alertmanager::Config& config;
    const Route& root;
    deploy::RouteIndex index;
    std::vector<PredictedAlert> alerts = {};
    std::vector<const deploy::DeployedRoute*> routes = {}; ///< Indexed by Route::index().
};

std::set<std::string> collectMatchedLabels(const RoutingSubject& subject)
{
    std::set<std::string> out;
    const auto add = [&](const std::vector<model::Matcher>& matchers) {
        for (const model::Matcher& matcher : matchers)
            out.insert(matcher.name());
    };
    subject.root.walk([&](const Route& route) { add(route.matchers()); });
    for (const auto& rule : subject.config.inhibitRules) {
        add(rule.allSourceMatchers());
        add(rule.allTargetMatchers());
        out.insert(rule.equal.begin(), rule.equal.end());
    }
    return out;
}

/// Returns the alerts that the Prometheus servers may send to the subject's Alertmanager.
std::vector<PredictedAlert> predictReceivedAlerts(const DeploymentView& view, const RoutingSubject& subject)
{
    const auto names = collectMatchedLabels(subject);
    std::vector<PredictedAlert> out;
    for (const deploy::DeployedServer& sender : view.deployment().servers) {
        if (!sender.prometheus)
            continue;
        const auto mayReach = [&](const deploy::SourceValue& target) {
            const auto resolved = view.resolveAddress(sender, target, deploy::ServerKind::Alertmanager);
            return !resolved.isKnown || resolved.includes(subject.server);
        };
        for (const deploy::AlertmanagerTargets& entry : sender.prometheus->alertmanagers)
            if (!entry.targets.discoveryKeys.empty() || std::ranges::any_of(entry.targets.staticTargets, mayReach))
                std::ranges::move(predictAlerts(view, sender, entry, names), std::back_inserter(out));
    }
    std::erase_if(out, [](const PredictedAlert& alert) { return alert.isDropped; });
    return out;
}

/// Calls `visit` once for each Alertmanager configuration that is complete, loads, and has no placeholder in its
/// matchers.
void forEachRoutingSubject(const DeploymentView& view, const std::function<void(const RoutingSubject&)>& visit)
{
    std::set<SourceLocation> seen;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const deploy::ServerFile* file = server.alertmanager ? deploy::configurationFile(server) : nullptr;
        if (file == nullptr || !server.operatorGeneratedFiles.empty() || !seen.insert(file->document.location).second)
            continue;
        const auto config = alertmanager::loadConfig(file->document.text, {}, server.alertmanagerRelease());
        if (!config)
            continue;
        const auto root = Route::build(config->route);
        RoutingSubject subject{.server = server,
            .document = file->document,
            .config = *config,
            .root = *root,
            .index = deploy::RouteIndex(server.alertmanager->route)};
        subject.routes = server.alertmanager->route.flattened();
        std::size_t routeCount = 0;
        root->walk([&](const Route& /*route*/) { ++routeCount; });
        subject.alerts = predictReceivedAlerts(view, subject);
        if (routeCount == subject.routes.size() &&
            std::ranges::all_of(subject.routes, &deploy::DeployedRoute::areMatchersKnown))
            visit(subject);
    }
}

/// Appends the routes that may take `alert`, for any values of its unknown labels.
void collectPossibleRoutes(
    const RoutingSubject& subject, const Route& route, const PredictedAlert& alert, std::vector<const Route*>& out)
{
    const deploy::DeployedRoute& parent = *subject.routes[static_cast<std::size_t>(route.index())];
    const auto isKnown = [&](const std::string& name) { return alert.isKnown(name); };
    bool isTaken = false;
    for (const deploy::DeployedRoute* candidate : subject.index.findCandidates(parent, alert.labels, isKnown)) {
        const auto& child = route.children()[static_cast<std::size_t>(candidate - parent.routes.data())];
        const deploy::Tristate matches = alert.matches(child->matchers());
        if (matches != deploy::Tristate::No)
            collectPossibleRoutes(subject, *child, alert, out);
        isTaken = isTaken || matches == deploy::Tristate::Yes;
        if (matches == deploy::Tristate::Yes && !child->continues())
            break;
    }
    if (!isTaken)
        out.push_back(&route);
}

/// Returns the routes that may take one of the subject's alerts. The root route is a fallback, so it always counts.
std::set<const deploy::DeployedRoute*> findReachedRoutes(const RoutingSubject& subject)
{
    std::vector<const Route*> routes{&subject.root};
    for (const PredictedAlert& alert : subject.alerts)
        collectPossibleRoutes(subject, subject.root, alert, routes);
    std::set<const deploy::DeployedRoute*> out;
    for (const Route* route : routes)
        out.insert(subject.routes[static_cast<std::size_t>(route->index())]);
    return out;
}

/// Returns true if `receiver` belongs to a design, and notifies only nodes that run in the lab. Without a route, the
/// export leaves it out.
bool isLabReceiverOfDesign(const deploy::Deployment& deployment, const deploy::DeployedReceiver& receiver)
{
    const auto isAtLabNode = [&](const deploy::DeployedIntegration& integration) {
        const auto url = parseUrl(integration.url.value);
        return url &&
            std::ranges::any_of(deployment.serversOfKind(deploy::ServerKind::Other),
                [&](const deploy::DeployedServer* node) { return node->name == url->host; });
    };
    return deployment.hasRealIntervals && std::ranges::all_of(receiver.integrations, isAtLabNode);
}

void checkReceiverUnreached(const DeploymentView& view, RuleReporter& report)
{
    if (!wereAllRulesRead(view.deployment()))
        return;
    std::set<std::string> reached; // by name, because one Alertmanager of a cluster is enough
    std::vector<std::tuple<std::string, SourceLocation, std::string>> candidates;
    forEachRoutingSubject(view, [&](const RoutingSubject& subject) {
        if (std::ranges::all_of(subject.alerts, &PredictedAlert::isHeartbeat))
            return;
        for (const deploy::DeployedRoute* route : findReachedRoutes(subject))
            reached.insert(route->receiver.value);
        for (const deploy::DeployedReceiver& receiver : subject.server.alertmanager->receivers) {
            if (receiver.integrations.empty() || reached.contains(receiver.name.value))
                continue;
            const std::string& name = receiver.name.value;
            const auto route = std::ranges::find_if(subject.routes,
                [&](const deploy::DeployedRoute* candidate) { return candidate->receiver.value == name; });
            if (route != subject.routes.end())
                candidates.emplace_back(
                    name, (*route)->location, I18n::tr("No alerting rule in these files reaches the receiver %1."));
            else if (!isLabReceiverOfDesign(view.deployment(), receiver))
                candidates.emplace_back(name, receiver.name.location, I18n::tr("No route leads to the receiver %1."));
        }
    });
    for (const auto& [name, location, message] : candidates)
        if (!reached.contains(name))
            report.add(location, formatText(message, {name}));
}

void checkRouteUnreached(const DeploymentView& view, RuleReporter& report)
{
    if (!wereAllRulesRead(view.deployment()))
        return;
    forEachRoutingSubject(view, [&](const RoutingSubject& subject) {
        if (std::ranges::all_of(subject.alerts, &PredictedAlert::isHeartbeat))
            return;
        const auto reached = findReachedRoutes(subject);
        std::set<std::string> notified; // receiver-unreached reports the others
        for (const deploy::DeployedRoute* route : reached)
            notified.insert(route->receiver.value);
        for (const alertmanager::ReceiverConfig& receiver : subject.config.receivers)
            if (receiver.integrations.empty())
                notified.erase(receiver.name);
        for (const deploy::DeployedRoute* route : subject.routes)
            if (!reached.contains(route) && route->routes.empty() && !route->matchers.empty() &&
                notified.contains(route->receiver.value))
                report.add(route->location,
                    formatText(I18n::tr("No alerting rule in these files reaches the route for %1."),
                        {joined(route->writtenMatchers(), ", ", &model::Matcher::toString)}));
    });
}

bool alwaysInhibits(const alertmanager::InhibitRuleConfig& rule, const PredictedAlert& source,
    const PredictedAlert& target, const std::vector<model::Matcher>& sourceMatchers,
    const std::vector<model::Matcher>& targetMatchers)
{
    // Two alerts that both match both sides do not inhibit each other.
    return target.matches(targetMatchers) == deploy::Tristate::Yes &&
        (target.matches(sourceMatchers) == deploy::Tristate::No ||
            source.matches(targetMatchers) == deploy::Tristate::No) &&
        std::ranges::all_of(rule.equal, [&](const std::string& name) {
            return target.isKnown(name) && target.labels.get(name) == source.labels.get(name);
        });
}

void checkAlwaysInhibited(const DeploymentView& view, RuleReporter& report)
{
    forEachRoutingSubject(view, [&](const RoutingSubject& subject) {
        const auto& nodes = yaml::itemsOf(yaml::memberOf(subject.document.root.get(), "inhibit_rules"));
        for (std::size_t i = 0; i < std::min(nodes.size(), subject.config.inhibitRules.size()); ++i) {
            const auto& rule = subject.config.inhibitRules[i];
            const auto sourceMatchers = rule.allSourceMatchers(), targetMatchers = rule.allTargetMatchers();
            // Without a source, the rule is a way to mute the alerts that it names, as in kube-prometheus-stack.
            if (sourceMatchers.empty() && std::ranges::contains(targetMatchers, "alertname", &model::Matcher::name))
                continue;
            for (const PredictedAlert& source : subject.alerts) {
                if (!source.isHeartbeat || source.matches(sourceMatchers) != deploy::Tristate::Yes)
                    continue;
                const auto target = std::ranges::find_if(subject.alerts, [&](const PredictedAlert& alert) {
                    return alwaysInhibits(rule, source, alert, sourceMatchers, targetMatchers);
                });
                if (target != subject.alerts.end())
                    report.add(deploy::locationOf(nodes[i], subject.document.location.file),
                        formatText(I18n::tr("%1 always fires, so it always inhibits %2."),
                            {source.rule->name.value, target->rule->name.value}));
            }
        }
    });
}

void checkAlertMuted(const DeploymentView& view, RuleReporter& report)
{
    forEachRoutingSubject(view, [&](const RoutingSubject& subject) {
        if (subject.config.timeIntervals.empty() && subject.config.muteTimeIntervals.empty())
            return;
        std::map<const Route*, explain::WeeklySchedule> schedules;
        const auto locationOfRoute = [&](const Route* route) {
            return subject.routes[static_cast<std::size_t>(route->index())]->location;
        };
        for (const PredictedAlert& alert : subject.alerts) {
            std::vector<const Route*> routes;
            collectPossibleRoutes(subject, subject.root, alert, routes);
            std::erase_if(routes, [&](const Route* route) {
                return subject.config.receiver(route->options().receiver)->integrations.empty();
            });
            explain::WeeklySchedule muted;
            muted.minutes.set();
            for (const Route* route : routes) {
                const auto [active, isNew] = schedules.try_emplace(route);
                if (isNew)
                    active->second = explain::findActiveMinutes(subject.config, *route);
                if (isNew && active->second.minutes.none())
                    report.add(locationOfRoute(route),
                        formatText(
                            I18n::tr("The route to the receiver %1 is muted all week."), {route->options().receiver}));
                muted = {.minutes = muted.minutes & ~active->second.minutes, .zone = active->second.zone};
            }
            if (!routes.empty() && muted.minutes.any() && isPagingSeverity(alert.labels.get("severity")))
                report.add(locationOfRoute(routes.front()),
                    formatText(I18n::tr("Alerts with severity %1, such as %2, reach nobody on %3."),
                        {alert.labels.get("severity"), alert.rule->name.value, explain::formatSchedule(muted)}));
        }
    });
}

void checkAlertAlwaysDropped(const DeploymentView& view, RuleReporter& report)
{
    std::vector<PredictedAlert> alerts;
    for (const deploy::DeployedServer& server : view.deployment().servers)
        for (std::size_t i = 0; server.prometheus && i < server.prometheus->alertmanagers.size(); ++i)
            std::ranges::move(
                predictAlerts(view, server, server.prometheus->alertmanagers[i], {}), std::back_inserter(alerts));
    std::set<std::pair<std::string, std::string>> sent;
    for (const PredictedAlert& alert : alerts)
        if (!alert.isDropped)
            sent.emplace(alert.rule->name.value, alert.rule->expression.value);
    for (const PredictedAlert& alert : alerts) {
        if (sent.contains({alert.rule->name.value, alert.rule->expression.value}))
            continue;
        const deploy::ServerFile* file = deploy::configurationFile(*alert.server);
        const auto* list = file == nullptr
            ? nullptr
            : yaml::memberOf(yaml::memberOf(file->document.root.get(), "alerting"), "alert_relabel_configs");
        report.add(list != nullptr ? deploy::locationOf(*list, file->document.location.file)
                                   : alert.server->prometheus->location,
            formatText(I18n::tr("Alert relabelling always drops %1."), {alert.rule->name.value}));
    }
}

} // namespace

const LintRule receiverUnreached{
    .id = "receiver-unreached",
    .severity = Severity::Warning,
    .description =
        "A receiver has an integration, but no alerting rule can reach it. The receiver of the root route is exempt.",
    .consequence = "The receiver is never notified, while the others work as usual.",
    .fix = I18n::trNoop(
        "Compare the route's matchers and position with the labels of your rules, or remove the receiver."),
    .evidence = "",
    .requirements =
        RuleRequirements({needs::ruleFiles, needs::alertmanager(deploy::ServerAspect::Configuration, "matchers")}),
    .check = checkReceiverUnreached,
    .lossHeadline = I18n::trNoop("A receiver never gets an alert."),
};

const LintRule routeUnreached{
    .id = "route-unreached",
    .severity = Severity::Warning,
    .description = "No alerting rule can reach a route, whose receiver gets other alerts. A label that a metric or a "
                   "discovered target could bring counts as present.",
    .consequence = "The alerts that the route was meant for go to another receiver, or with other intervals.",
    .fix = I18n::trNoop(
        "Compare the route's matchers and position with the labels of your rules and jobs, or remove the route."),
    .evidence = "",
    .requirements =
        RuleRequirements({needs::ruleFiles, needs::alertmanager(deploy::ServerAspect::Configuration, "matchers")}),
    .check = checkRouteUnreached,
};

const LintRule alwaysInhibited{
    .id = "always-inhibited",
    .severity = Severity::Warning,
    .description = "An alert that always fires matches the source of an inhibition.",
    .consequence = "The alerts that match the target are never sent.",
    .fix = I18n::trNoop(
        "Exclude the heartbeat from source_matchers, or list a label in equal that tells the alerts apart."),
    .evidence = "",
    .requirements = RuleRequirements({needs::ruleFiles, needs::alertmanagerYml}),
    .check = checkAlwaysInhibited,
    .lossHeadline = I18n::trNoop("An alert is always inhibited."),
};

const LintRule alertMuted{
    .id = "alert-muted",
    .severity = Severity::Warning,
    .description = "Time intervals mute a route all week, or leave hours in which an alert with severity critical or "
                   "page reaches nobody.",
    .consequence = "Nobody is notified during these hours. A muted route does not pass the alert on to another route.",
    .fix = I18n::trNoop("Change the time intervals, or set continue: true and add a route for the other hours."),
    .evidence = "",
    .requirements =
        RuleRequirements({needs::ruleFiles, needs::alertmanager(deploy::ServerAspect::Configuration, "matchers")}),
    .check = checkAlertMuted,
    .lossHeadline = I18n::trNoop("Time intervals keep an alert from its receiver."),
};

const LintRule alertAlwaysDropped{
    .id = "always-dropped",
    .severity = Severity::Warning,
    .description = "alert_relabel_configs drops an alert on every server, whatever labels its series has.",
    .consequence = "The alert fires in Prometheus, and no Alertmanager receives it.",
    .fix = I18n::trNoop("Narrow the drop or keep rule in alert_relabel_configs, or remove the alerting rule."),
    .evidence = "",
    .requirements = RuleRequirements(
        {needs::ruleFiles, needs::prometheus(deploy::ServerAspect::Configuration, "alert_relabel_configs")}),
    .check = checkAlertAlwaysDropped,
    .lossHeadline = I18n::trNoop("An alert is never sent."),
};

} // namespace halab::lint
