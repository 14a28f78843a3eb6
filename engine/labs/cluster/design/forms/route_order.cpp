#include "cluster/design/forms/route_order.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"

#include <algorithm>
#include <charconv>

namespace halab::lab {

namespace {

/// Returns the place of the route with a number such as "2.1", or an empty path.
edit::YamlPath findNumberedRoute(const deploy::DeployedRoute& root, const std::string& number)
{
    const deploy::DeployedRoute* route = &root;
    for (const std::string& step : splitAt(number, '.')) {
        std::size_t position = 0;
        std::from_chars(step.data(), step.data() + step.size(), position);
        if (position == 0 || position > route->routes.size())
            return {};
        route = &route->routes[position - 1];
    }
    return route == &root ? edit::YamlPath() : route->path;
}

std::string canonicalRoutesOf(const NodeSpec& server)
{
    const auto config = loadMainConfig(server).value_or(yaml::Node());
    const auto* routes = memberAt(&config, "route.routes");
    return routes ? canonicalYaml(*routes) : std::string();
}

} // namespace

Status moveDesignRoute(ClusterDesign& design, const DesignEdit& change)
{
    const auto chosen = std::ranges::find_if(design.nodes, [&](const NodeSpec& node) {
        return node.kind == NodeKind::Alertmanager && (change.onlyNode.empty() || node.name == change.onlyNode);
    });
    if (chosen == design.nodes.end())
        return fail(ErrorKind::NotFound, formatText(I18n::tr("No server has “%1”."), {change.name}));
    const auto move = [&](edit::YamlEditor& file) -> Status {
        const auto root = readRootRoute(file);
        const auto from = findNumberedRoute(root, change.name), to = findNumberedRoute(root, change.to);
        if (from.empty() || to.empty() || !file.at(from) ||
            !std::equal(from.begin(), from.end() - 1, to.begin(), to.end() - 1))
            return fail(ErrorKind::InvalidInput, I18n::tr("A route can move only among the routes of its own list."));
        return moveYamlItem(file, from, to);
    };
    const std::string routes = canonicalRoutesOf(*chosen);
    for (NodeSpec& node : design.nodes)
        if (node.kind == NodeKind::Alertmanager && canonicalRoutesOf(node) == routes)
            HALAB_TRY(editNodeConfig(node, move));
    return {};
}

} // namespace halab::lab
