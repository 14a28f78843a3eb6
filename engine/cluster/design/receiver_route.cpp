#include "cluster/design/receiver_route.h"

#include "base/edit/yaml_editor.h"
#include "base/text.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::lab {

namespace {

using edit::YamlEditor;

/// The YAML text of a final catch-all route, up to the receiver name. This route sends the remaining alerts to the root
/// route's receiver. It is needed because Alertmanager no longer uses that receiver once a child route matches.
constexpr char fallbackRoutePrefix[] = "# All that the routes above do not take.\n- receiver: ";

std::string scalarAtKey(const yaml::Node& map, std::string_view key)
{
    const auto* value = map.find(key);
    return value == nullptr ? std::string() : value->scalar;
}

bool usesReceiver(const yaml::Node& route, const std::string& receiver)
{
    const auto* children = route.find("routes");
    return scalarAtKey(route, "receiver") == receiver ||
        (children != nullptr &&
            std::ranges::any_of(children->items, [&](const auto& item) { return usesReceiver(item, receiver); }));
}

/// Applies `change` to each Alertmanager configuration of the node. `change` returns whether it modified the file.
Status editAlertmanagerConfig(NodeSpec& node, const std::function<Result<bool>(YamlEditor&)>& change)
{
    for (auto& [path, text] : node.files) {
        auto file = YamlEditor::open(text, path);
        if (!file || file->at({"route", "receiver"}) == nullptr || file->at({"receivers"}) == nullptr)
            continue;
        const auto isChanged = change(*file);
        HALAB_TRY(isChanged);
        if (*isChanged)
            text = edit::textOf(file->lines());
    }
    return {};
}

bool hasFallbackRoute(const YamlEditor& file)
{
    const auto* routes = file.at({"route", "routes"});
    if (routes == nullptr || routes->items.empty())
        return false;
    const yaml::Node& last = routes->items.back();
    return last.members.size() == (last.find("routes") != nullptr ? 2U : 1U) &&
        scalarAtKey(last, "receiver") == file.at({"route", "receiver"})->scalar;
}

/// Returns true for a route without matchers that has `continue: true`.
bool isCopyAllRoute(const yaml::Node& route)
{
    return route.members.size() == 2 && scalarAtKey(route, "continue") == "true";
}

/// Moves the existing routes in alertmanager.yml under the catch-all fallback route. They cannot be siblings of the
/// fallback, because an alert that matches a route with `continue` would then also reach the fallback.
Status nestRoutes(YamlEditor& file, const std::string& path)
{
    const auto& members = file.at({"route"})->members;
    const auto key = std::ranges::find(members, "routes", [](const yaml::Member& item) { return item.key.scalar; });
    auto lines = edit::splitLines(edit::textOf(file.lines()));
    const auto first = static_cast<std::size_t>(key->key.line), indent = static_cast<std::size_t>(key->key.column - 1);
    const std::string& keyLine = lines[first - 1];
    if (edit::indentOf(keyLine) != indent || keyLine.find_first_not_of(' ', keyLine.find(':') + 1) < keyLine.find('#'))
        return fail(
            ErrorKind::Unsupported, path + ": HA Lab cannot add a route to this list of routes. Add it by hand");
    for (std::size_t i = first; i < lines.size(); ++i) {
        const std::size_t lineIndent = edit::indentOf(lines[i]);
        if (lineIndent == lines[i].size() || (lineIndent <= indent && edit::isComment(lines[i])))
            continue;
        if (lineIndent < indent ||
            (lineIndent == indent && !edit::isListItem(std::string_view(lines[i]).substr(lineIndent))))
            break;
        lines[i].insert(0, 2, ' ');
    }
    const std::string padding(indent, ' ');
    lines[first - 1] += "\n" + padding + "- receiver: " + yaml::quoteScalar(file.at({"route", "receiver"})->scalar) +
        "\n" + padding + "  routes:";
    auto nested = YamlEditor::open(joined(lines, "\n") + "\n", path);
    HALAB_TRY(nested);
    file = std::move(*nested);
    return {};
}

Result<bool> addReceiverTo(YamlEditor& file, const NodeSpec& receiver)
{
    const std::string url = "http://" + receiver.name + ":" + std::to_string(receiver.webPort) + "/";
    const auto matches = [&](const yaml::Node& item) { return scalarAtKey(item, "name") == receiver.name; };
    if (edit::textOf(file.lines()).find("//" + receiver.name + ":") != std::string::npos)
        return false;
    if (std::ranges::any_of(file.at({"receivers"})->items, matches))
        return fail(ErrorKind::InvalidInput, "the Alertmanagers already have another receiver “" + receiver.name + "”");
    const std::string name = yaml::quoteScalar(receiver.name), first = "- receiver: " + name + "\n  continue: true\n";
    const std::string last = fallbackRoutePrefix + yaml::quoteScalar(file.at({"route", "receiver"})->scalar) + "\n";
    HALAB_TRY(file.addItem({"receivers"}, "- name: " + name + "\n  webhook_configs:\n  - url: " + url + "\n", {}));
    if (file.at({"route", "routes"}) == nullptr) {
        HALAB_TRY(file.addMembers({"route"}, "routes:\n" + first + last, {}));
        return true;
    }
    const auto continues = [](const yaml::Node& item) {
        return item.find("continue") != nullptr && scalarAtKey(item, "continue") != "false";
    };
    if (!hasFallbackRoute(file) && std::ranges::any_of(file.at({"route", "routes"})->items, continues))
        HALAB_TRY(nestRoutes(file, "alertmanager.yml"));
    HALAB_TRY(file.addItem({"route", "routes"}, first, {}, YamlEditor::InsertAt::First));
    if (!hasFallbackRoute(file))
        HALAB_TRY(file.addItem({"route", "routes"}, last, {}));
    return true;
}

Result<bool> removeReceiverFrom(YamlEditor& file, const std::string& receiver)
{
    const auto indexIn = [&](const edit::YamlPath& list, const auto& matches) -> std::optional<std::string> {
        const auto* sequence = file.at(list);
        for (std::size_t i = 0; sequence != nullptr && i < sequence->items.size(); ++i)
            if (matches(sequence->items[i]))
                return std::to_string(i);
        return std::nullopt;
    };
    const auto route = indexIn({"route", "routes"},
        [&](const yaml::Node& item) { return isCopyAllRoute(item) && scalarAtKey(item, "receiver") == receiver; });
    if (!route || !file.removeItem({"route", "routes", *route}, {})) // an item of a flow-style list cannot be removed
        return false;
    const auto entry =
        indexIn({"receivers"}, [&](const yaml::Node& item) { return scalarAtKey(item, "name") == receiver; });
    if (entry && !usesReceiver(*file.at({"route"}), receiver))
        (void)file.removeItem({"receivers", *entry}, {}); // a leftover receiver without a route is harmless
    return true;
}

} // namespace

Status addReceiverRoute(NodeSpec& alertmanager, const NodeSpec& receiver)
{
    return editAlertmanagerConfig(alertmanager, [&](edit::YamlEditor& file) { return addReceiverTo(file, receiver); });
}

Status removeReceiverRoute(NodeSpec& alertmanager, const std::string& receiver)
{
    return editAlertmanagerConfig(
        alertmanager, [&](edit::YamlEditor& file) { return removeReceiverFrom(file, receiver); });
}

} // namespace halab::lab
