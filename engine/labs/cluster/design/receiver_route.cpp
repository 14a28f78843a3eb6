#include "cluster/design/receiver_route.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/services.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <ranges>

namespace halab::lab {

namespace {

using namespace edit;

/// The YAML text of a final catch-all route, up to the receiver name. This route sends the remaining alerts to the root
/// route's receiver. It is needed because Alertmanager no longer uses that receiver once a child route matches.
constexpr char fallbackRoutePrefix[] =
    "# All alerts that come this far, also after a route with continue: true.\n- receiver: ";

bool isAlertmanagerConfig(const YamlEditor& file) { return file.at({"route", "receiver"}) && file.at({"receivers"}); }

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

std::string formatWebhookItem(const NodeSpec& receiver) { return "- url: http://" + webAddressOf(receiver) + "/\n"; }

/// Returns a route that sends copies of alerts to the receiver `name`. `matcherLines` is its `matchers` member, if any.
std::string formatCopyRoute(const std::string& name, const std::string& matcherLines)
{
    return "- receiver: " + yaml::quoteScalar(name) + "\n" + matcherLines + "  continue: true\n";
}

Status addWebhookReceiver(YamlEditor& file, const std::string& name, const NodeSpec& receiver)
{
    return file.addItem({"receivers"},
        "- name: " + yaml::quoteScalar(name) + "\n  webhook_configs:\n  " + formatWebhookItem(receiver), {});
}

Result<bool> addReceiverTo(YamlEditor& file, const NodeSpec& receiver)
{
    if (edit::textOf(file.lines()).contains("//" + receiver.name + ":"))
        return false;
    if (findReceiverIn(file, receiver.name))
        return fail(ErrorKind::InvalidInput, "the Alertmanagers already have another receiver “" + receiver.name + "”");
    HALAB_TRY(addWebhookReceiver(file, receiver.name, receiver));
    HALAB_TRY(insertCopyRoute(file, 0, formatCopyRoute(receiver.name, {})));
    return true;
}

/// Returns the `matchers` member of a route, or an empty string if `text` has no matchers.
Result<std::string> formatMatcherLines(const std::string& text)
{
    const auto matchers = text.empty() ? std::vector<model::Matcher>() : alertmanager::parseMatchers(text);
    HALAB_TRY(matchers);
    std::string out = matchers->empty() ? "" : "  matchers:\n";
    for (const model::Matcher& matcher : *matchers)
        out += "  - " + yaml::quoteScalar(matcher.toString()) + "\n";
    return out;
}

std::size_t countIntegrations(const YamlEditor& file, const std::function<bool(const Endpoint&)>& isTarget)
{
    std::size_t count = 0;
    for (const auto& service : notificationEndpointsOf(edit::textOf(file.lines())))
        count += isTarget(service.endpoint) ? service.receivers.size() : 0;
    return count;
}

/// Removes the integrations of one receiver that send to the target. An endpoint may come from global settings or from
/// defaults, so each removal is tried on a copy.
void removeIntegrations(
    YamlEditor& file, const YamlPath& receiver, const std::function<bool(const Endpoint&)>& isTarget)
{
    for (const yaml::Member& member : std::vector(file.at(receiver)->members)) {
        const auto list = receiver / member.key.scalar;
        for (std::size_t i = member.value.items.size(); i-- > 0;) {
            auto trial = file;
            const bool isLast = trial.at(list)->items.size() == 1;
            const bool isRemoved = (isLast && trial.removeMember(list)) || removeListItem(trial, list, i);
            if (isRemoved && countIntegrations(trial, isTarget) + 1 == countIntegrations(file, isTarget))
                file = std::move(trial);
        }
    }
}

/// Removes a receiver without integrations, and the top-level routes that only copy alerts to it.
void removeEmptyReceiver(YamlEditor& file, const std::string& name)
{
    const YamlPath routes{"route", "routes"};
    const auto root = readRootRoute(file);
    for (const deploy::DeployedRoute& route : std::views::reverse(root.routes))
        if (route.routes.empty() && route.continues && route.namesReceiver(name))
            (void)file.removeItem(route.path, {}); // a route to an empty receiver is harmless
    const auto* left = file.at(routes);
    if (left &&
        (left->items.empty() ||
            (left->items.size() == 1 && hasFallbackRoute(file) && !left->items.front().find("routes"))))
        (void)file.removeMember(routes);
    if (const auto receiver = findReceiverIn(file, name); receiver && !readRootRoute(file).namesReceiver(name))
        (void)file.removeItem(receiver->path, {});
}

Result<bool> removeReceiverFrom(YamlEditor& file, const std::string& receiver)
{
    const auto root = readRootRoute(file);
    const auto route = std::ranges::find_if(root.routes, [&](const deploy::DeployedRoute& item) {
        return item.continues && item.namesReceiver(receiver) && nodeAt(file.root(), item.path)->members.size() == 2;
    });
    if (route == root.routes.end() || !file.removeItem(route->path, {})) // an item of a flow list cannot be removed
        return false;
    if (const auto entry = findReceiverIn(file, receiver); entry && !readRootRoute(file).namesReceiver(receiver))
        (void)file.removeItem(entry->path, {}); // a leftover receiver without a route is harmless
    return true;
}

} // namespace

deploy::DeployedRoute readRootRoute(const YamlEditor& file) { return deploy::readRoutes(file.root()).route; }

std::optional<deploy::DeployedReceiver> findReceiverIn(const YamlEditor& file, const std::string& name)
{
    const auto setup = deploy::readRoutes(file.root());
    const auto* found = setup.receiver(name);
    return found ? std::optional(*found) : std::nullopt;
}

bool hasFallbackRoute(const YamlEditor& file)
{
    const auto* routes = file.at({"route", "routes"});
    if (routes == nullptr || routes->items.empty())
        return false;
    const yaml::Node& last = routes->items.back();
    return last.members.size() == (last.find("routes") != nullptr ? 2U : 1U) &&
        memberText(&last, "receiver") == file.at({"route", "receiver"})->scalar;
}

Status addFallbackRoute(YamlEditor& file)
{
    if (hasFallbackRoute(file))
        return {};
    return file.addItem({"route", "routes"},
        fallbackRoutePrefix + yaml::quoteScalar(file.at({"route", "receiver"})->scalar) + "\n", {});
}

Status insertCopyRoute(YamlEditor& file, std::size_t index, const std::string& route)
{
    const YamlPath routes{"route", "routes"};
    if (itemsOf(file.at({"route"}), "routes").empty()) {
        HALAB_TRY(appendListItem(file, routes, route));
        return addFallbackRoute(file);
    }
    if (!hasFallbackRoute(file) && std::ranges::any_of(readRootRoute(file).routes, &deploy::DeployedRoute::continues)) {
        HALAB_TRY(nestRoutes(file, "alertmanager.yml"));
        index = 0;
    }
    HALAB_TRY(file.insertItem(routes, index, route, {}));
    return addFallbackRoute(file);
}

Status addReceiverRoute(NodeSpec& alertmanager, const NodeSpec& receiver)
{
    return editConfigFiles(
        alertmanager, isAlertmanagerConfig, [&](edit::YamlEditor& file) { return addReceiverTo(file, receiver); });
}

Status removeReceiverRoute(NodeSpec& alertmanager, const std::string& receiver)
{
    return editConfigFiles(
        alertmanager, isAlertmanagerConfig, [&](edit::YamlEditor& file) { return removeReceiverFrom(file, receiver); });
}

Status linkReceiver(YamlEditor& file, const NodeSpec& receiver, const std::string& matchers)
{
    const auto matcherLines = formatMatcherLines(matchers);
    HALAB_TRY(matcherLines);
    const auto* rootName = file.at({"route", "receiver"});
    const auto root = rootName ? findReceiverIn(file, rootName->scalar) : std::nullopt;
    if (!root)
        return fail(ErrorKind::InvalidInput, I18n::tr("alertmanager.yml has no default receiver. Correct it first."));
    const bool dropsOtherAlerts = root->integrations.empty();
    if (matcherLines->empty() && !file.at({"route", "routes"}) && dropsOtherAlerts) {
        renameReceiver(file, rootName->scalar, receiver.name);
        return appendListItem(file, root->path / "webhook_configs", formatWebhookItem(receiver));
    }
    std::string name = receiver.name;
    for (int number = 2; findReceiverIn(file, name); ++number)
        name = receiver.name + "-" + std::to_string(number);
    HALAB_TRY(addWebhookReceiver(file, name, receiver));
    const auto route = formatCopyRoute(name, *matcherLines);
    if (!dropsOtherAlerts) // otherwise a fallback route would have no effect
        return insertCopyRoute(file, 0, route);
    return file.at({"route", "routes"}) ? file.addItem({"route", "routes"}, route, {}, YamlEditor::InsertAt::First)
                                        : appendListItem(file, {"route", "routes"}, route);
}

Status unlinkReceiver(YamlEditor& file, const std::function<bool(const Endpoint&)>& isTarget)
{
    for (const auto& service : notificationEndpointsOf(edit::textOf(file.lines()))) {
        for (const std::string& name : isTarget(service.endpoint) ? service.receivers : std::vector<std::string>()) {
            if (const auto receiver = findReceiverIn(file, name))
                removeIntegrations(file, receiver->path, isTarget);
            if (const auto left = findReceiverIn(file, name); !left || !left->integrations.empty())
                continue;
            removeEmptyReceiver(file, name);
            renameReceiver(file, name, "unlinked"); // if routes still lead to it
        }
    }
    return {};
}

void renameReceiver(YamlEditor& file, const std::string& name, const std::string& newName)
{
    const auto setup = deploy::readRoutes(file.root());
    const auto* receiver = setup.receiver(name);
    if (!receiver || setup.receiver(newName))
        return;
    auto renamed = file;
    for (const deploy::DeployedRoute* route : setup.route.flattened())
        if (route->receiver.value == name && renamed.at(route->path / "receiver"))
            (void)renamed.replace(route->path / "receiver", newName, {});
    // A route that inherits the name through a merge key cannot be edited.
    if (!readRootRoute(renamed).namesReceiver(name) && renamed.replace(receiver->path / "name", newName, {}))
        file = std::move(renamed);
}

} // namespace halab::lab
