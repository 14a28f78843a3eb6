#include "export/configuration/heartbeat_routes.h"

#include "lint/heartbeats.h"
#include "promql/engine.h"
#include "settings/route_index.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

namespace halab::exports {

namespace {

using AlertLabelMap = std::map<std::string, std::string>;
using RouteSet = std::set<const deploy::DeployedRoute*>;

/// The routes at which the alerts of a deployment arrive.
struct RouteUsage {
    RouteSet heartbeat = {}; ///< Those of the heartbeat alert.
    RouteSet renamedHeartbeat = {}; ///< Those that it would take under another name.
    RouteSet anyHeartbeat = {}, ordinary = {};
    bool isHeartbeatAdded = true;
};

RouteUsage routeAllAlerts(
    const deploy::AlertmanagerSetup& setup, const deploy::PrometheusSetup& sender, const std::string& heartbeatAlert)
{
    const deploy::RouteIndex index(setup.route);
    const auto send = [&](const std::string& name, AlertLabelMap labels, RouteSet& routes) {
        labels["alertname"] = name;
        for (const auto& [label, value] : sender.externalLabels)
            labels.try_emplace(label, value.value);
        for (const deploy::DeployedRoute* route : index.match(model::Labels::from({labels.begin(), labels.end()})))
            routes.insert(route);
    };
    const std::string unknownName = "_";
    RouteUsage out{.ordinary = {&setup.route}};
    AlertLabelMap heartbeatLabels{{"severity", "none"}}; // as in ha_rules.cpp
    for (const deploy::AlertRule& alert : sender.alerts) {
        const bool isHeartbeat = lint::isHeartbeatOf(sender, promql::parseOfAnyRelease(alert.expression.value).get());
        send(alert.name.value, alert.labels, isHeartbeat ? out.anyHeartbeat : out.ordinary);
        if (alert.name.value == heartbeatAlert) {
            heartbeatLabels = alert.labels;
            out.isHeartbeatAdded = false;
        }
    }
    send(heartbeatAlert, heartbeatLabels, out.heartbeat);
    send(unknownName, heartbeatLabels, out.renamedHeartbeat);
    out.anyHeartbeat.insert(out.heartbeat.begin(), out.heartbeat.end());
    if (out.isHeartbeatAdded) // The user cannot have meant labels that the export chooses.
        out.ordinary.insert(out.renamedHeartbeat.begin(), out.renamedHeartbeat.end());
    return out;
}

bool leadsToAny(const deploy::DeployedRoute& route, const RouteSet& ends)
{
    return ends.contains(&route) ||
        std::ranges::any_of(route.routes, [&](const deploy::DeployedRoute& child) { return leadsToAny(child, ends); });
}

void collectHeartbeatPaths(const deploy::DeployedRoute& route, const deploy::YamlPath& path, const RouteUsage& usage,
    std::set<deploy::YamlPath>& out)
{
    if (!leadsToAny(route, usage.anyHeartbeat))
        return;
    if (!leadsToAny(route, usage.ordinary))
        out.insert(path);
    for (std::size_t i = 0; i < route.routes.size(); ++i)
        collectHeartbeatPaths(route.routes[i], path / "routes" / i, usage, out);
}

} // namespace

const deploy::PrometheusSetup& firstPrometheusSetup(const ExportPlan& plan)
{
    static const deploy::PrometheusSetup empty;
    const deploy::DeployedServer* server = plan.prometheus.empty() ? nullptr : plan.prometheus.members.front().server;
    return server != nullptr && server->prometheus ? *server->prometheus : empty;
}

HeartbeatRouting findHeartbeatRouting(
    const yaml::Node& configuration, const deploy::PrometheusSetup& sender, const std::string& heartbeatAlert)
{
    const auto setup = deploy::readAlertmanagerSetup(
        {.text = {}, .location = {}, .root = std::make_shared<const yaml::Node>(configuration)});
    const RouteUsage usage = routeAllAlerts(setup, sender, heartbeatAlert);
    const auto discards = [&](const deploy::DeployedRoute* route) {
        const deploy::DeployedReceiver* receiver = setup.receiver(route->receiver.value);
        return receiver != nullptr && receiver->integrations.empty();
    };
    const auto isMeantForIt = [&](const deploy::DeployedRoute* route) {
        return route != &setup.route && (!usage.ordinary.contains(route) || !usage.renamedHeartbeat.contains(route));
    };
    const auto pagesSomebody = [&](const deploy::DeployedRoute* route) {
        return usage.ordinary.contains(route) && !discards(route);
    };
    HeartbeatRouting out;
    out.hasOwnRoute = std::ranges::any_of(usage.heartbeat, isMeantForIt) &&
        (!usage.isHeartbeatAdded || std::ranges::none_of(usage.heartbeat, pagesSomebody));
    if (usage.heartbeat.empty()) // A matcher has a variable. A new first route could take the user's heartbeat away.
        out.hasOwnRoute = !usage.isHeartbeatAdded;
    out.isDiscarded = !usage.heartbeat.empty() && std::ranges::all_of(usage.heartbeat, discards);
    for (const deploy::DeployedRoute* route : usage.heartbeat)
        out.receivers.insert(route->receiver.value);
    for (const deploy::DeployedRoute* route : usage.ordinary)
        out.receivers.erase(route->receiver.value);
    collectHeartbeatPaths(setup.route, {"route"}, usage, out.routes);
    return out;
}

} // namespace halab::exports
