#include "cluster/design/receiver_route.h"

#include "base/edit/edited_yaml.h"
#include "base/text.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::lab {

namespace receiver_route_detail {

using edit::EditedYaml;

/// Once a child route matches, Alertmanager no longer uses the root's receiver. A final catch-all route takes its
/// place.
constexpr char lastRoute[] = "# All that the routes above do not take.\n- receiver: ";

std::string textAt(const yaml::Node& map, std::string_view key)
{
    const auto* value = map.find(key);
    return value == nullptr ? std::string() : value->scalar;
}

bool namesIt(const yaml::Node& route, const std::string& receiver)
{
    const auto* below = route.find("routes");
    return textAt(route, "receiver") == receiver ||
        (below != nullptr &&
            std::ranges::any_of(below->items, [&](const auto& one) { return namesIt(one, receiver); }));
}

/// Applies `change` to each Alertmanager configuration of the node. `change` returns whether it modified the file.
Status editConfiguration(NodeSpec& node, const std::function<Result<bool>(EditedYaml&)>& change)
{
    for (auto& [path, text] : node.files) {
        auto file = EditedYaml::open(text, path);
        if (!file || file->at({"route", "receiver"}) == nullptr || file->at({"receivers"}) == nullptr)
            continue;
        const auto isChanged = change(*file);
        HALAB_TRY(isChanged);
        if (*isChanged)
            text = edit::textOf(file->lines());
    }
    return {};
}

bool hasLastRoute(const EditedYaml& file)
{
    const auto* routes = file.at({"route", "routes"});
    if (routes == nullptr || routes->items.empty())
        return false;
    const yaml::Node& last = routes->items.back();
    return last.members.size() == (last.find("routes") != nullptr ? 2U : 1U) &&
        textAt(last, "receiver") == file.at({"route", "receiver"})->scalar;
}

/// Returns true for a route without matchers that has `continue: true`.
bool isCopying(const yaml::Node& route) { return route.members.size() == 2 && textAt(route, "continue") == "true"; }

/// Moves all existing routes one level down, below the fallback route. Otherwise alerts that match a route with
/// `continue` would also reach the fallback.
Status nestRoutes(EditedYaml& file, const std::string& path)
{
    const auto& members = file.at({"route"})->members;
    const auto key = std::ranges::find(members, "routes", [](const yaml::Member& one) { return one.key.scalar; });
    auto lines = edit::splitLines(edit::textOf(file.lines()));
    const auto first = static_cast<std::size_t>(key->key.line), indent = static_cast<std::size_t>(key->key.column - 1);
    const std::string& head = lines[first - 1];
    if (edit::indentOf(head) != indent || head.find_first_not_of(' ', head.find(':') + 1) < head.find('#'))
        return fail(
            ErrorKind::Unsupported, path + ": HA Lab cannot add a route to this list of routes. Add it by hand");
    for (std::size_t i = first; i < lines.size(); ++i) {
        const std::size_t own = edit::indentOf(lines[i]);
        if (own == lines[i].size() || (own <= indent && edit::isComment(lines[i])))
            continue;
        if (own < indent || (own == indent && !edit::isListItem(std::string_view(lines[i]).substr(own))))
            break;
        lines[i].insert(0, 2, ' ');
    }
    const std::string blanks(indent, ' ');
    lines[first - 1] += "\n" + blanks + "- receiver: " + yaml::quoteScalar(file.at({"route", "receiver"})->scalar) +
        "\n" + blanks + "  routes:";
    auto nested = EditedYaml::open(joined(lines, "\n") + "\n", path);
    HALAB_TRY(nested);
    file = std::move(*nested);
    return {};
}

Result<bool> addTo(EditedYaml& file, const NodeSpec& receiver)
{
    const std::string url = "http://" + receiver.name + ":" + std::to_string(receiver.webPort) + "/";
    const auto isIt = [&](const yaml::Node& one) { return textAt(one, "name") == receiver.name; };
    if (edit::textOf(file.lines()).find("//" + receiver.name + ":") != std::string::npos)
        return false;
    if (std::ranges::any_of(file.at({"receivers"})->items, isIt))
        return fail(ErrorKind::InvalidInput, "the Alertmanagers already have another receiver “" + receiver.name + "”");
    const std::string name = yaml::quoteScalar(receiver.name), first = "- receiver: " + name + "\n  continue: true\n";
    const std::string last = lastRoute + yaml::quoteScalar(file.at({"route", "receiver"})->scalar) + "\n";
    HALAB_TRY(file.addItem({"receivers"}, "- name: " + name + "\n  webhook_configs:\n  - url: " + url + "\n", {}));
    if (file.at({"route", "routes"}) == nullptr) {
        HALAB_TRY(file.addMembers({"route"}, "routes:\n" + first + last, {}));
        return true;
    }
    const auto goesOn = [](const yaml::Node& one) {
        return one.find("continue") != nullptr && textAt(one, "continue") != "false";
    };
    if (!hasLastRoute(file) && std::ranges::any_of(file.at({"route", "routes"})->items, goesOn))
        HALAB_TRY(nestRoutes(file, "alertmanager.yml"));
    HALAB_TRY(file.addItem({"route", "routes"}, first, {}, EditedYaml::Where::First));
    if (!hasLastRoute(file))
        HALAB_TRY(file.addItem({"route", "routes"}, last, {}));
    return true;
}

Result<bool> removeFrom(EditedYaml& file, const std::string& receiver)
{
    const auto indexIn = [&](const edit::YamlPath& list, const auto& isIt) -> std::optional<std::string> {
        const auto* all = file.at(list);
        for (std::size_t i = 0; all != nullptr && i < all->items.size(); ++i)
            if (isIt(all->items[i]))
                return std::to_string(i);
        return std::nullopt;
    };
    const auto route = indexIn({"route", "routes"},
        [&](const yaml::Node& one) { return isCopying(one) && textAt(one, "receiver") == receiver; });
    if (!route || !file.removeItem({"route", "routes", *route}, {})) // an item of a flow-style list cannot be removed
        return false;
    const auto entry = indexIn({"receivers"}, [&](const yaml::Node& one) { return textAt(one, "name") == receiver; });
    if (entry && !namesIt(*file.at({"route"}), receiver))
        (void)file.removeItem({"receivers", *entry}, {}); // a leftover receiver without a route is harmless
    return true;
}

} // namespace receiver_route_detail

Status addRoute(NodeSpec& alertmanager, const NodeSpec& receiver)
{
    namespace detail = receiver_route_detail;
    return detail::editConfiguration(
        alertmanager, [&](edit::EditedYaml& file) { return detail::addTo(file, receiver); });
}

Status removeRoute(NodeSpec& alertmanager, const std::string& receiver)
{
    namespace detail = receiver_route_detail;
    return detail::editConfiguration(
        alertmanager, [&](edit::EditedYaml& file) { return detail::removeFrom(file, receiver); });
}

} // namespace halab::lab
