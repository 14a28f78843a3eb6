#include "cluster/design/forms/receiver_routing.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/ranges.h"
#include "base/text.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "cluster/nodes/route_text.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

using RoutingMode = ReceiverRouting::Mode;

constexpr char droppingReceiver[] = "unlinked";

edit::YamlPath topRoutesPath() { return {"route", "routes"}; }

const std::vector<yaml::Node>& topRoutesOf(const edit::YamlEditor& file)
{
    return itemsAtKey(*file.at({"route"}), "routes");
}

std::string rootReceiverOf(const edit::YamlEditor& file) { return scalarAtKey(*file.at({"route"}), "receiver"); }

/// Returns the number of top-level routes before the fallback route.
std::size_t countOwnRoutes(const edit::YamlEditor& file)
{
    return topRoutesOf(file).size() - (hasFallbackRoute(file) ? 1 : 0);
}

Status removeReceiverIfUnused(edit::YamlEditor& file, const std::string& name)
{
    const auto index = findItemWith(file.at({"receivers"}), "name", name);
    return index && !usesReceiver(*file.at({"route"}), name) ? removeYamlItem(file, {"receivers"}, *index) : Status();
}

Status addDroppingReceiver(edit::YamlEditor& file)
{
    return findItemWith(file.at({"receivers"}), "name", droppingReceiver)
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
    if (std::ranges::any_of(topRoutesOf(file), continuesAfterMatch))
        HALAB_TRY(addFallbackRoute(file));
    return removeReceiverIfUnused(file, former);
}

/// Removes a top-level route, and the fallback route if nothing else is left.
Status removeTopRoute(edit::YamlEditor& file, std::size_t index)
{
    HALAB_TRY(removeYamlItem(file, topRoutesPath(), index));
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
        if (!containsValue(ownKeys, key.scalar))
            out += "  " + key.scalar + ": " + formatFlowYaml(value) + "\n";
    return out;
}

Status replaceMatchers(edit::YamlEditor& file, const edit::YamlPath& route, const std::vector<std::string>& matchers)
{
    HALAB_TRY(matchers.empty() ? removeYamlKey(file, route, "matchers")
                               : setYamlSource(file, route, "matchers", formatFlowList(matchers)));
    HALAB_TRY(removeYamlKey(file, route, "match"));
    return removeYamlKey(file, route, "match_re");
}

/// Heartbeats come first, then the routes that copy alerts, and then those that take them.
Status insertTopRoute(edit::YamlEditor& file, const std::string& block, const HeartbeatRouteTest& isHeartbeatRoute)
{
    const auto parsed = yaml::load(block, {}, yaml::Dialect::GoV2);
    HALAB_TRY(parsed);
    const yaml::Node& route = parsed->items.front();
    const auto& routes = topRoutesOf(file);
    std::size_t index = 0;
    while (!isHeartbeatRoute(route) && index < countOwnRoutes(file) &&
        (isHeartbeatRoute(routes[index]) || continuesAfterMatch(routes[index])))
        ++index;
    if (continuesAfterMatch(route) && !dropsUnroutedAlerts(file))
        return insertCopyRoute(file, index, block);
    return routes.empty() ? appendListItem(file, topRoutesPath(), block)
                          : file.insertItem(topRoutesPath(), index, block, {});
}

} // namespace

bool dropsUnroutedAlerts(const edit::YamlEditor& file)
{
    const auto* receivers = file.at({"receivers"});
    const auto root = findItemWith(receivers, "name", rootReceiverOf(file));
    return !root || !hasIntegrations(receivers->items[*root]);
}

ReceiverRouting readReceiverRouting(const edit::YamlEditor& file, const std::string& receiver)
{
    std::vector<const yaml::Node*> leading;
    const auto& routes = topRoutesOf(file);
    const bool isRoot = rootReceiverOf(file) == receiver;
    for (std::size_t i = 0; i < (isRoot ? countOwnRoutes(file) : routes.size()); ++i)
        if (usesReceiver(routes[i], receiver))
            leading.push_back(&routes[i]);
    if (isRoot)
        return {.mode = leading.empty() ? RoutingMode::Rest : RoutingMode::Other};
    if (leading.size() != 1 || leading.front()->find("routes"))
        return {};
    return {.mode = continuesAfterMatch(*leading.front()) ? RoutingMode::AsWell : RoutingMode::Instead,
        .matchers = joined(matchersOfRoute(*leading.front()), ", ", &model::Matcher::toString)};
}

Status writeReceiverRouting(edit::YamlEditor& file, const std::string& receiver, const ReceiverRouting& routing,
    const HeartbeatRouteTest& isHeartbeatRoute)
{
    const RoutingMode former = readReceiverRouting(file, receiver).mode;
    if (routing.mode == RoutingMode::Other || (routing.mode == RoutingMode::Rest && former == RoutingMode::Rest))
        return {};
    const auto matchers = splitMatchers(routing.matchers);
    std::string settings = routing.routeSettings;
    if (former == RoutingMode::Instead || former == RoutingMode::AsWell) {
        const std::size_t index = findItemWith(file.at(topRoutesPath()), "receiver", receiver).value_or(0);
        if (routing.mode == former && settings.empty())
            return replaceMatchers(file, topRoutesPath() / index, matchers);
        if (settings.empty())
            settings = formatOtherRouteSettings(topRoutesOf(file)[index]);
        HALAB_TRY(removeTopRoute(file, index));
    }
    if (routing.mode == RoutingMode::Rest)
        return setRootReceiver(file, receiver);
    if (former == RoutingMode::Rest) {
        HALAB_TRY(addDroppingReceiver(file));
        HALAB_TRY(setRootReceiver(file, droppingReceiver));
    }
    return insertTopRoute(file,
        "- receiver: " + yaml::quoteScalar(receiver) + "\n" +
            (matchers.empty() ? "" : "  matchers: " + formatFlowList(matchers) + "\n") + settings +
            (routing.mode == RoutingMode::AsWell ? "  continue: true\n" : ""),
        isHeartbeatRoute);
}

Status removeReceiverWithRoutes(edit::YamlEditor& file, const std::string& receiver)
{
    const RoutingMode mode = readReceiverRouting(file, receiver).mode;
    if (mode == RoutingMode::Instead || mode == RoutingMode::AsWell)
        HALAB_TRY(removeTopRoute(file, findItemWith(file.at(topRoutesPath()), "receiver", receiver).value_or(0)));
    if (mode == RoutingMode::Rest) {
        HALAB_TRY(addDroppingReceiver(file));
        HALAB_TRY(setRootReceiver(file, droppingReceiver));
    }
    HALAB_TRY(removeReceiverIfUnused(file, receiver));
    const auto index = findItemWith(file.at({"receivers"}), "name", receiver);
    const auto path = edit::YamlPath{"receivers"} / index.value_or(0);
    for (const yaml::Member& member : index ? file.at(path)->members : std::vector<yaml::Member>())
        if (member.key.scalar != "name")
            HALAB_TRY(removeYamlKey(file, path, member.key.scalar));
    return {};
}

} // namespace halab::lab
