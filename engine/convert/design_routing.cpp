#include "convert/design_routing.h"

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"
#include "convert/design_alerts.h"
#include "convert/design_deployment.h"
#include "export/plan.h"

#include <algorithm>
#include <map>
#include <memory>

namespace halab::convert {

namespace {

/// The routing tree of one Alertmanager, and its rows in the table.
class DesignRouter {
public:
    DesignRouter(const deploy::DeployedServer& server, const alertmanager::Config& config, DesignRouting& out)
        : m_root(alertmanager::Route::build(config.route))
        , m_routes(server.alertmanager->route.flattened())
        , m_rows(m_routes.size())
    {
        std::set<std::string> notifying;
        for (const alertmanager::ReceiverConfig& receiver : config.receivers)
            if (!receiver.integrations.empty())
                notifying.insert(receiver.name);
        const auto addRow = [&](const alertmanager::Route& route, const std::string& number) {
            const std::string& receiver = route.options().receiver;
            m_rows.at(std::size_t(route.index())) = out.rows.size();
            out.rows.push_back({.server = server.name,
                .number = number,
                .matchers = m_routes.at(std::size_t(route.index()))->writtenMatchers(),
                .receiver = receiver,
                .notifies = notifying.contains(receiver),
                .continues = route.continues()});
        };
        const alertmanager::Route* fallback = findFallbackRoute();
        std::map<const alertmanager::Route*, std::string> numbers;
        m_root->walk([&](const alertmanager::Route& route) {
            const std::string number = numbers[&route];
            for (std::size_t i = 0; i < route.children().size(); ++i)
                numbers[route.children()[i].get()] = (number.empty() ? "" : number + ".") + std::to_string(i + 1);
            if (&route != m_root.get() && &route != fallback)
                addRow(route, number);
            for (const model::Matcher& matcher : route.matchers())
                m_matchedNames.insert(matcher.name());
        });
        addRow(*m_root, {});
        if (fallback != nullptr)
            m_rows.back() = m_rows.front();
        out.receivers.merge(notifying);
    }

    void route(RoutedAlert& alert)
    {
        model::Labels key;
        for (const auto& [name, value] : alert.labels)
            if (m_matchedNames.contains(name))
                key.set(name, value);
        const auto [entry, isNew] = m_routesByLabels.try_emplace(key);
        if (isNew)
            entry->second = m_root->match(key);
        for (const alertmanager::Route* route : entry->second) {
            alert.rows.push_back(m_rows[std::size_t(route->index())]);
            m_reached.insert(route);
        }
    }

    /// Sets RouteRow::obstacle. Call it after all alerts have been routed.
    void explainUnreachedRoutes(bool areLabelsKnown, DesignRouting& out) const
    {
        m_root->walk([&](const alertmanager::Route& route) {
            bool isReached = false;
            route.walk([&](const alertmanager::Route& below) { isReached = isReached || m_reached.contains(&below); });
            if (RouteRow& row = out.rows[m_rows[std::size_t(route.index())]]; !isReached && !row.number.empty())
                row.obstacle = findObstacle(row, areLabelsKnown, out);
        });
    }

private:
    /// Returns the last route if it only repeats the root route, or nullptr. The forms add it after `continue: true`.
    const alertmanager::Route* findFallbackRoute() const
    {
        const auto* last = m_root->children().empty() ? nullptr : m_root->children().back().get();
        return last != nullptr && last->matchers().empty() && last->children().empty() &&
                last->options().receiver == m_root->options().receiver
            ? last
            : nullptr;
    }

    RouteRow::Obstacle findObstacle(const RouteRow& row, bool areLabelsKnown, const DesignRouting& routing) const
    {
        using enum RouteRow::Obstacle;
        if (std::ranges::any_of(
                m_routesByLabels, [&](const auto& entry) { return model::matchesAll(row.matchers, entry.first); }))
            return EarlierRoute;
        const auto namesUnknownJob = [&](const model::Matcher& matcher) {
            return matcher.name() == "job" &&
                std::ranges::none_of(routing.targets,
                    [&](const deploy::TargetClass& targets) { return matcher.matches(targets.labels); });
        };
        if (!areLabelsKnown)
            return MissingData;
        return std::ranges::any_of(row.matchers, namesUnknownJob) ? UnknownJob : OtherLabels;
    }

    std::unique_ptr<alertmanager::Route> m_root;
    std::vector<const deploy::DeployedRoute*> m_routes; ///< By Route::index().
    std::vector<std::size_t> m_rows; ///< By Route::index().
    std::set<std::string, std::less<>> m_matchedNames;
    std::map<model::Labels, std::vector<const alertmanager::Route*>> m_routesByLabels;
    std::set<const alertmanager::Route*> m_reached;
};

/// Returns the design with one node for each distinct set of files.
lab::ClusterDesign withoutEqualReplicas(const lab::ClusterDesign& design)
{
    lab::ClusterDesign out{.title = design.title, .site = design.site, .nodes = {}, .origin = design.origin};
    for (const lab::NodeSpec& node : design.nodes)
        if (!node.files.empty() && std::ranges::count(out.nodes, node.files, &lab::NodeSpec::files) == 0)
            out.nodes.push_back(node);
    return out;
}

} // namespace

std::set<std::string> DesignRouting::receiversOf(const RoutedAlert& alert) const
{
    std::set<std::string> out;
    for (const std::size_t row : alert.rows)
        if (rows[row].notifies)
            out.insert(rows[row].receiver);
    return out;
}

DesignRouting evaluateRouting(const lab::ClusterDesign& design)
{
    const deploy::Deployment deployment = makeDesignDeployment(withoutEqualReplicas(design), "/design");
    DesignRouting out;
    std::vector<DesignRouter> routers;
    bool areLabelsKnown = true;
    for (const deploy::DeployedServer& server : deployment.servers) {
        areLabelsKnown = areLabelsKnown && (!server.prometheus || deploy::areTargetLabelsKnown(*server.prometheus));
        const deploy::ServerFile* file = server.alertmanager ? exports::mainConfigFile(server) : nullptr;
        if (file == nullptr)
            continue;
        if (const auto config = alertmanager::loadConfig(file->document.text, {}, server.alertmanagerRelease())) {
            std::size_t count = 0; // merge keys can make the two readers disagree
            alertmanager::Route::build(config->route)->walk([&](const alertmanager::Route& /*route*/) { ++count; });
            if (count == server.alertmanager->route.flattened().size())
                routers.emplace_back(server, *config, out);
        }
    }
    predictDesignAlerts(design, deployment, out);
    for (DesignRouter& router : routers) {
        for (RoutedRule& rule : out.rules)
            for (RoutedAlert& alert : rule.alerts)
                router.route(alert);
        router.explainUnreachedRoutes(areLabelsKnown, out);
    }
    return out;
}

} // namespace halab::convert
