#include "settings/alertmanager_setup.h"

#include "alertmanager/config/readers.h"
#include "alertmanager/dispatch/route.h"
#include "settings/route_index.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace halab::deploy {

namespace {

/// Parses a route with Alertmanager's parser. The parser continues after an error, so a file with placeholders or
/// mistakes still yields its other settings.
alertmanager::RouteConfig parseRoute(
    const yaml::Node& node, const alertmanager::Traits& traits, bool* hasErrors = nullptr)
{
    alertmanager::RouteConfig config;
    alertmanager::ConfigErrors errors({}, alertmanager::matcherModeOf(traits), traits);
    alertmanager::readRoute(node, config, errors);
    if (hasErrors != nullptr)
        *hasErrors = errors.any();
    return config;
}

/// Returns true if the route's matchers and its `continue` key are valid and have no placeholders.
bool hasKnownMatchers(const yaml::Node& node, const alertmanager::Traits& traits)
{
    yaml::Node matching;
    matching.kind = node.kind;
    std::ranges::copy_if(node.members, std::back_inserter(matching.members), [](const yaml::Member& member) {
        return member.key.scalar.starts_with("match") || member.key.scalar == "continue";
    });
    bool hasErrors = false;
    parseRoute(matching, traits, &hasErrors);
    return !hasErrors && !isTemplate(canonicalYaml(matching));
}

/// Converts a route and its children to a DeployedRoute with source locations. `parsed` is the result of running
/// Alertmanager's parser on `node`.
DeployedRoute locateRoute(const alertmanager::Route& parsed, const yaml::Node& node, const std::string& file,
    const edit::YamlPath& path, const SourceValue& inheritedReceiver, const alertmanager::Traits& traits)
{
    const auto locationOfKey = [&](std::string_view key) {
        const auto* value = memberOf(&node, key);
        return locationOf(value != nullptr ? *value : node, file);
    };
    const auto& options = parsed.options();
    const auto* receiver = memberOf(&node, "receiver");
    const bool inheritsReceiver =
        receiver == nullptr || (receiver->kind == yaml::Node::Kind::Scalar && receiver->scalar.empty());
    DeployedRoute route{.receiver = inheritsReceiver ? inheritedReceiver : scalarOf(receiver, file),
        .matchers = parsed.matchers(),
        .areMatchersKnown = hasKnownMatchers(node, traits),
        .groupBy = options.groupByAll ? std::vector<std::string>{"..."} : options.groupBy,
        .groupWait = options.groupWait,
        .groupInterval = options.groupInterval,
        .repeatInterval = options.repeatInterval,
        .groupWaitLocation = locationOfKey("group_wait"),
        .groupIntervalLocation = locationOfKey("group_interval"),
        .repeatIntervalLocation = locationOfKey("repeat_interval"),
        .continues = parsed.continues(),
        .routes = {},
        .location = locationOf(node, file),
        .path = path,
        .inheritsReceiver = inheritsReceiver};
    using edit::operator/;
    const auto& children = itemsOf(&node, "routes");
    for (std::size_t i = 0; i < children.size(); ++i)
        if (!children[i].isNull() && route.routes.size() < parsed.children().size()) // the parser skips null entries
            route.routes.push_back(locateRoute(*parsed.children()[route.routes.size()], children[i], file,
                path / "routes" / i, route.receiver, traits));
    return route;
}

/// Returns the integration's URL. Opsgenie falls back to the global opsgenie_api_url.
SourceValue integrationUrlOf(
    std::string_view type, const yaml::Node& node, const yaml::Node* global, const std::string& file)
{
    if (type != "opsgenie")
        return scalarOf(memberOf(&node, type == "msteams" ? "webhook_url" : "url"), file);
    const auto* apiUrl = memberOf(&node, "api_url");
    return scalarOf(apiUrl != nullptr ? apiUrl : memberOf(global, "opsgenie_api_url"), file);
}

std::string destinationOf(const yaml::Node& integration)
{
    static constexpr auto keys = std::to_array<std::string_view>({"api_key", "api_url", "app_token", "app_url",
        "bot_token", "channel", "chat_id", "headers", "http_config", "message_thread_id", "phone_number", "project",
        "responders", "room_id", "routing_key", "service_key", "smarthost", "target_arn", "to", "to_party", "to_tag",
        "to_user", "token", "topic_arn", "url", "user_key", "webhook_url"});
    std::string out;
    for (const std::string_view key : keys)
        for (const std::string& name : {std::string(key), std::string(key) + "_file"})
            if (const auto* value = memberOf(&integration, name))
                out += name + "=" + canonicalYaml(*value) + "\n";
    return out;
}

bool usesProxy(const yaml::Node& integration, const yaml::Node* global)
{
    const auto* own = memberOf(&integration, "http_config");
    const auto* settings = own != nullptr ? own : memberOf(global, "http_config");
    return memberOf(settings, "proxy_url") != nullptr || memberOf(settings, "proxy_from_environment") != nullptr;
}

DeployedReceiver readReceiver(const yaml::Node& node, const std::string& file, const yaml::Node* global)
{
    constexpr std::string_view suffix = "_configs";
    DeployedReceiver receiver{.name = scalarOf(memberOf(&node, "name"), file), .integrations = {}};
    if (node.kind != yaml::Node::Kind::Map)
        return receiver;
    for (const auto& [key, value] : node.members) {
        if (!key.text().ends_with(suffix))
            continue;
        const auto type = key.scalar.substr(0, key.scalar.size() - suffix.size());
        for (const auto& entry : itemsOf(&value))
            receiver.integrations.push_back({.type = type,
                .settings = canonicalYaml(entry),
                .url = integrationUrlOf(type, entry, global, file),
                .timeout = durationOf(memberOf(&entry, "timeout")),
                .location = locationOf(entry, file),
                .destination = destinationOf(entry),
                .usesProxy = usesProxy(entry, global)});
    }
    return receiver;
}

AlertmanagerSetup readRoutesAt(
    const yaml::Node* root, const SourceLocation& location, const alertmanager::Traits& release)
{
    AlertmanagerSetup setup;
    setup.location = setup.route.location = location;
    if (const auto* node = memberOf(root, "route")) {
        const auto parsed = alertmanager::Route::build(parseRoute(*node, release));
        setup.route = locateRoute(*parsed, *node, location.file, {"route"}, {}, release);
    }
    for (const auto& entry : itemsOf(root, "receivers")) {
        setup.receivers.push_back(readReceiver(entry, location.file, memberOf(root, "global")));
        setup.receivers.back().path = {"receivers", std::to_string(setup.receivers.size() - 1)};
    }
    return setup;
}

} // namespace

std::vector<const DeployedRoute*> DeployedRoute::flattened() const
{
    std::vector<const DeployedRoute*> out{this};
    for (const DeployedRoute& child : routes)
        std::ranges::copy(child.flattened(), std::back_inserter(out));
    return out;
}

bool DeployedRoute::namesReceiver(std::string_view name) const
{
    return (!inheritsReceiver && receiver.value == name) ||
        std::ranges::any_of(routes, [&](const DeployedRoute& child) { return child.namesReceiver(name); });
}

std::vector<model::Matcher> DeployedRoute::writtenMatchers() const
{
    constexpr std::string_view start = "^(?:", end = ")$";
    auto out = matchers;
    for (model::Matcher& matcher : out)
        if (const std::string& text = matcher.value();
            matcher.isRegex() && text.starts_with(start) && text.ends_with(end))
            matcher = model::Matcher::make(
                matcher.type(), matcher.name(), text.substr(start.size(), text.size() - start.size() - end.size()))
                          .value_or(matcher);
    return out;
}

const DeployedReceiver* AlertmanagerSetup::receiver(std::string_view name) const
{
    const auto found =
        std::ranges::find_if(receivers, [name](const DeployedReceiver& entry) { return entry.name.value == name; });
    return found == receivers.end() ? nullptr : &*found;
}

std::vector<const DeployedRoute*> AlertmanagerSetup::matchingRoutes(
    const std::map<std::string, std::string>& labels) const
{
    return matchRoutes(route, model::Labels::from({labels.begin(), labels.end()}), nullptr);
}

AlertmanagerSetup readAlertmanagerSetup(const SourceDocument& document, const alertmanager::Traits& release)
{
    return readRoutesAt(document.root.get(), document.location, release);
}

AlertmanagerSetup readRoutes(const yaml::Node& root) { return readRoutesAt(&root, {}, alertmanager::newestRelease()); }

bool hasIntegrations(const AlertmanagerSetup& setup)
{
    return std::ranges::any_of(
        setup.receivers, [](const DeployedReceiver& receiver) { return !receiver.integrations.empty(); });
}

} // namespace halab::deploy
