#include "cluster/design/forms/receiver_routing.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

using RoutingMode = ReceiverRouting::Mode;

constexpr char droppingReceiver[] = "unlinked";

edit::YamlPath topRoutesPath() { return {"route", "routes"}; }

const std::vector<yaml::Node>& topRoutesOf(const edit::YamlEditor& file)
{
    return itemsOf(file.at({"route"}), "routes");
}

std::string rootReceiverOf(const edit::YamlEditor& file) { return memberText(file.at({"route"}), "receiver"); }

/// Returns the number of top-level routes before the fallback route.
std::size_t countOwnRoutes(const edit::YamlEditor& file)
{
    return topRoutesOf(file).size() - (hasFallbackRoute(file) ? 1 : 0);
}

Status removeReceiverIfUnused(edit::YamlEditor& file, const std::string& name)
{
    const auto receiver = findReceiverIn(file, name);
    return receiver && !readRootRoute(file).namesReceiver(name) ? removeYamlItem(file, receiver->path) : Status();
}

Status addDroppingReceiver(edit::YamlEditor& file)
{
    return findReceiverIn(file, droppingReceiver)
        ? Status()
        : appendListItem(file, {"receivers"}, "- name: " + std::string(droppingReceiver) + "\n");
}

Status setRootReceiver(edit::YamlEditor& file, const std::string& receiver)
{
    const std::string former = rootReceiverOf(file);
    const bool wasDropping = dropsUnroutedAlerts(file);
    if (hasFallbackRoute(file))
        HALAB_TRY(setYamlText(file, topRoutesPath() / countOwnRoutes(file), "receiver", receiver));
    HALAB_TRY(setYamlText(file, {"route"}, "receiver", receiver));
    if (!wasDropping)
        return {};
    if (std::ranges::any_of(readRootRoute(file).routes, &deploy::DeployedRoute::continues))
        HALAB_TRY(addFallbackRoute(file));
    return removeReceiverIfUnused(file, former);
}

/// Removes a top-level route, and the fallback route if nothing else is left.
Status removeTopRoute(edit::YamlEditor& file, const edit::YamlPath& route)
{
    HALAB_TRY(removeYamlItem(file, route));
    const bool isPointless =
        countOwnRoutes(file) == 0 && (topRoutesOf(file).empty() || !topRoutesOf(file)[0].find("routes"));
    return isPointless ? removeYamlKey(file, {"route"}, "routes") : Status();
}

std::vector<std::string> splitMatchers(const std::string& text)
{
    std::vector<std::string> out;
    if (const auto matchers = text.empty() ? std::vector<model::Matcher>() : alertmanager::parseMatchers(text))
        std::ranges::transform(*matchers, std::back_inserter(out), &model::Matcher::toString);
    return out;
}

std::string formatOtherRouteSettings(const yaml::Node& route)
{
    constexpr std::array<std::string_view, 5> ownKeys{"receiver", "matchers", "match", "match_re", "continue"};
    std::string out;
    for (const auto& [key, value] : route.members)
        if (!std::ranges::contains(ownKeys, key.scalar))
            out += "  " + key.scalar + ": " + formatFlowYaml(value) + "\n";
    return out;
}

Status replaceMatchers(edit::YamlEditor& file, const edit::YamlPath& route, const std::vector<std::string>& matchers)
{
    HALAB_TRY(matchers.empty() ? removeYamlKey(file, route, "matchers")
                               : setYamlSource(file, route, "matchers", yaml::formatFlowList(matchers)));
    HALAB_TRY(removeYamlKey(file, route, "match"));
    return removeYamlKey(file, route, "match_re");
}

/// Heartbeats come first, then the routes that copy alerts, and then those that take them.
Status insertTopRoute(edit::YamlEditor& file, const std::string& block, const ReceiverRouting& routing,
    const HeartbeatRouteTest& isHeartbeatRoute)
{
    const auto routes = readRootRoute(file).routes;
    const bool isHeartbeat =
        isHeartbeatRoute(alertmanager::parseMatchers(routing.matchers).value_or(std::vector<model::Matcher>()));
    std::size_t index = 0;
    while (!isHeartbeat && index < std::min(countOwnRoutes(file), routes.size()) &&
        (routes[index].continues || isHeartbeatRoute(routes[index].matchers)))
        ++index;
    if (routing.mode == RoutingMode::AsWell && !dropsUnroutedAlerts(file))
        return insertCopyRoute(file, index, block);
    return routes.empty() ? appendListItem(file, topRoutesPath(), block)
                          : file.insertItem(topRoutesPath(), index, block, {});
}

} // namespace

bool dropsUnroutedAlerts(const edit::YamlEditor& file)
{
    const auto root = findReceiverIn(file, rootReceiverOf(file));
    return !root || root->integrations.empty();
}

ReceiverRouting readReceiverRouting(const edit::YamlEditor& file, const std::string& receiver)
{
    auto routes = readRootRoute(file).routes;
    const bool isRoot = rootReceiverOf(file) == receiver;
    if (isRoot && hasFallbackRoute(file) && !routes.empty())
        routes.pop_back();
    std::erase_if(routes, [&](const deploy::DeployedRoute& route) { return !route.namesReceiver(receiver); });
    if (isRoot)
        return {.mode = routes.empty() ? RoutingMode::Rest : RoutingMode::Other};
    if (routes.size() != 1 || !routes.front().routes.empty() || !file.at(routes.front().path))
        return {};
    return {.mode = routes.front().continues ? RoutingMode::AsWell : RoutingMode::Instead,
        .matchers = joined(routes.front().writtenMatchers(), ", ", &model::Matcher::toString),
        .route = routes.front().path};
}

Status writeReceiverRouting(edit::YamlEditor& file, const std::string& receiver, const ReceiverRouting& routing,
    const HeartbeatRouteTest& isHeartbeatRoute)
{
    const ReceiverRouting stored = readReceiverRouting(file, receiver);
    const RoutingMode former = stored.mode;
    if (routing.mode == RoutingMode::Other || (routing.mode == RoutingMode::Rest && former == RoutingMode::Rest))
        return {};
    const auto matchers = splitMatchers(routing.matchers);
    std::string settings = routing.routeSettings;
    if (former == RoutingMode::Instead || former == RoutingMode::AsWell) {
        if (routing.mode == former && settings.empty())
            return replaceMatchers(file, stored.route, matchers);
        if (settings.empty())
            settings = formatOtherRouteSettings(*file.at(stored.route));
        HALAB_TRY(removeTopRoute(file, stored.route));
    }
    if (routing.mode == RoutingMode::Rest)
        return setRootReceiver(file, receiver);
    if (former == RoutingMode::Rest) {
        HALAB_TRY(addDroppingReceiver(file));
        HALAB_TRY(setRootReceiver(file, droppingReceiver));
    }
    return insertTopRoute(file,
        "- receiver: " + yaml::quoteScalar(receiver) + "\n" +
            (matchers.empty() ? "" : "  matchers: " + yaml::formatFlowList(matchers) + "\n") + settings +
            (routing.mode == RoutingMode::AsWell ? "  continue: true\n" : ""),
        routing, isHeartbeatRoute);
}

Status removeReceiverWithRoutes(edit::YamlEditor& file, const std::string& receiver)
{
    const ReceiverRouting stored = readReceiverRouting(file, receiver);
    if (!stored.route.empty())
        HALAB_TRY(removeTopRoute(file, stored.route));
    if (stored.mode == RoutingMode::Rest) {
        HALAB_TRY(addDroppingReceiver(file));
        HALAB_TRY(setRootReceiver(file, droppingReceiver));
    }
    HALAB_TRY(removeReceiverIfUnused(file, receiver));
    if (const auto left = findReceiverIn(file, receiver))
        for (const deploy::DeployedIntegration& integration : left->integrations)
            HALAB_TRY(removeYamlKey(file, left->path, integration.type + "_configs"));
    return {};
}

} // namespace halab::lab
