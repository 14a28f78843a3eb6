#include "export/configuration/pair_needs.h"

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/gotext.h"
#include "base/regex.h"
#include "base/text.h"
#include "export/configuration/reasons.h"
#include "export/review/missing_values.h"
#include "lint/heartbeats.h"
#include "lint/server_facts.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"
#include "settings/recommended_settings.h"

#include <algorithm>
#include <array>

namespace halab::exports {

namespace {

/// Adds the "host:port" or "host" of each setting below `node` to which the server connects. `key` is that of `node`.
void collectAddresses(const yaml::Node& node, std::string_view key, std::set<std::string>& out)
{
    static constexpr auto addressKeys = std::to_array<std::string_view>(
        {"api_server", "host", "names", "replacement", "server", "servers", "smarthost", "smtp_smarthost", "targets"});
    static constexpr auto linkKeys = std::to_array<std::string_view>({"actions", "annotations", "avatar_url",
        "client_url", "details", "groups", "icon_url", "image_url", "labels", "thumb_url"});
    if (std::ranges::contains(linkKeys, key) ||
        memberText(&node, "target_label") == "instance") // only people read these
        return;
    for (const yaml::Node& item : node.items)
        collectAddresses(item, key, out);
    for (const auto& [name, value] : node.members)
        collectAddresses(value, name.scalar, out);
    const bool isUrl = node.scalar.contains("://");
    // A probe's exporter is in a replacement. The URLs that it probes are its own business.
    if (key == "replacement" ? lint::parseHostAndPort(node.scalar).port != 0 && !isUrl
            : isUrl          ? key.ends_with("url") || key == "server" || key == "api_server"
                             : !node.scalar.empty() && std::ranges::contains(addressKeys, key))
        out.insert(authorityOf(node.scalar));
}

/// Returns the `http_config` lines for a receiver that must not inherit the user's credentials from `inherited`, or an
/// empty string if that has none. The settings for the way out of the network stay.
std::string formatAnonymousHttpConfig(const yaml::Node* inherited)
{
    static constexpr auto connectionKeys = std::to_array<std::string_view>({"enable_http2", "follow_redirects",
        "no_proxy", "proxy_connect_header", "proxy_from_environment", "proxy_url", "tls_config"});
    static constexpr auto trustKeys =
        std::to_array<std::string_view>({"ca", "ca_file", "insecure_skip_verify", "max_version", "min_version"});
    if (inherited == nullptr)
        return {};
    yaml::Node own = *inherited;
    std::size_t removedCount = std::erase_if(own.members,
        [](const yaml::Member& member) { return !std::ranges::contains(connectionKeys, member.key.scalar); });
    for (auto& [key, value] : own.members)
        if (key.scalar == "tls_config")
            removedCount += std::erase_if(value.members,
                [](const yaml::Member& member) { return !std::ranges::contains(trustKeys, member.key.scalar); });
    if (removedCount == 0)
        return {};
    // In block style, an export finds the credentials of the proxy as it does those in the user's own lines.
    return "    # Keeps the credentials of global.http_config from this service.\n    http_config:" +
        (own.members.empty() ? " {}\n" : "\n" + yaml::indentedText(yaml::formatYaml(own), 6));
}

} // namespace

std::set<std::string> listOwnAlertNames(const deploy::PrometheusSetup& setup)
{
    std::set<std::string> out;
    for (const deploy::AlertRule& alert : setup.alerts)
        if (alert.group != selfMonitoringName)
            out.insert(alert.name.value);
    return out;
}

std::string chooseAlertName(std::string name, const std::set<std::string>& takenNames)
{
    while (takenNames.contains(name))
        name.insert(0, "Pair");
    return name;
}

std::string chooseHeartbeatName(const deploy::PrometheusSetup& sender)
{
    std::set<std::string> ordinary;
    std::vector<std::string> heartbeats;
    for (const deploy::AlertRule& alert : sender.alerts) {
        if (lint::isHeartbeatOf(sender, promql::parseOfAnyRelease(alert.expression.value).get()))
            heartbeats.push_back(alert.name.value);
        else
            ordinary.insert(alert.name.value);
    }
    std::erase_if(heartbeats, [&](const std::string& name) { return ordinary.contains(name); }); // routes go by name
    if (const auto named = std::ranges::find_if(heartbeats, prometheus::mentionsHeartbeat); named != heartbeats.end())
        return *named;
    if (!heartbeats.empty())
        return heartbeats.back();
    return chooseAlertName("Watchdog", ordinary);
}

std::string formatRouteCondition(const std::map<std::string, std::string>& labels, bool knowsMatchers)
{
    const auto formatMatcher = [](const auto& label) {
        std::string matcher = label.first + " = " + goQuote(label.second);
        replaceAll(matcher, "'", "''");
        return "'" + matcher + "'";
    };
    const auto formatMember = [](const auto& label) { return label.first + ": " + yaml::quoteInFlow(label.second); };
    return knowsMatchers ? "matchers: [" + joined(labels, ", ", formatMatcher) + "]"
                         : "match: {" + joined(labels, ", ", formatMember) + "}";
}

Status addHeartbeatRoute(edit::YamlEditor& file, const edit::YamlPath& root, const HeartbeatRoute& route)
{
    using edit::operator/;
    const edit::YamlPath receivers = root / "receivers", routes = root / "route" / "routes";
    std::string name = "heartbeat";
    const auto hasName = [&](const yaml::Node& receiver) { return memberText(&receiver, "name") == name; };
    while (std::ranges::any_of(yaml::itemsOf(file.at(receivers)), hasName))
        name += "-of-the-pair";
    const std::string item = "- " + formatRouteCondition({{"alertname", route.alert}}, route.knowsMatchers) +
        "\n  receiver: " + name +
        "\n  group_interval: " + formatDuration(deploy::recommended::heartbeatGroupInterval(route.alertmanagerCount)) +
        "\n  repeat_interval: " + formatDuration(deploy::recommended::heartbeatRepeatInterval) + "\n";
    if (file.at(routes) == nullptr) // the key may be there without a value
        HALAB_TRY(file.removeMember(routes));
    HALAB_TRY(file.at(routes) != nullptr
            ? file.addItem(routes, item, reasons::heartbeat, edit::YamlEditor::InsertAt::First)
            : file.addMembers(root / "route", "routes:\n" + item, reasons::heartbeat));
    const std::string comment = route.isPlaceholder
        ? "Use a service outside your network here. It must alert you when no heartbeat has come for 15 minutes."
        : "This service must alert you when no heartbeat has come for 15 minutes.";
    return file.addItem(receivers,
        "\n- name: " + name + "\n  webhook_configs:\n  # " + comment + "\n  - " + route.urlKey + ": '" + route.url +
            "'\n    send_resolved: false\n" +
            formatAnonymousHttpConfig(yaml::memberAt(file.at(root), "global.http_config")),
        reasons::heartbeat);
}

Status dropLabelsFromAlerts(edit::YamlEditor& file, const std::set<std::string>& labels)
{
    const deploy::YamlPath path{"alerting", "alert_relabel_configs"};
    const yaml::Node* list = file.at(path);
    std::string missing;
    for (const std::string& label : labels) {
        const auto drops = [&](const yaml::Node& rule) {
            const yaml::Node* pattern = yaml::memberOf(&rule, "regex");
            const auto regex = Regex::compileAnchored(pattern != nullptr ? pattern->scalar : ".*");
            return memberText(&rule, "action") == "labeldrop" && regex && regex->matches(label);
        };
        if (list == nullptr || std::ranges::none_of(list->items, drops))
            missing.append(missing.empty() ? "" : "|").append(label);
    }
    if (missing.empty())
        return {};
    const std::string item =
        "# Removes the label from alerts. Otherwise Alertmanager sees two different alerts, and notifies twice.\n"
        "- regex: " +
        missing + "\n  action: labeldrop\n";
    return list != nullptr ? file.addItem(path, item, reasons::labelDrop, deploy::YamlEditor::InsertAt::First)
                           : file.addMembers({"alerting"}, "alert_relabel_configs:\n" + item, reasons::labelDrop,
                                 deploy::YamlEditor::InsertAt::First);
}

std::set<std::string> listConnectedAddresses(const yaml::Node& configuration)
{
    std::set<std::string> out;
    collectAddresses(configuration, {}, out);
    return out;
}

std::optional<Duration> lengthenGroupInterval(Duration groupInterval, std::size_t clusterSize, Duration peerTimeout)
{
    const std::int64_t waitingPeers = std::max<std::int64_t>(static_cast<std::int64_t>(clusterSize) - 1, 0);
    const Duration wait = waitingPeers * peerTimeout;
    return groupInterval > wait ? std::nullopt : std::optional(2 * wait);
}

} // namespace halab::exports
