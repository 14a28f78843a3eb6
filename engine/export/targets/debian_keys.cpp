// Comments out the settings that Debian's builds do not support. These builds are older than most configurations, and
// have fewer discovery mechanisms and integrations. One unknown setting makes them reject the entire file.

#include "alertmanager/config/config.h"
#include "alertmanager/traits.h"
#include "deploy/yaml_values.h"
#include "export/configuration/disabled_settings.h"
#include "export/configuration/reasons.h"
#include "export/plan.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "promql/engine.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <span>

namespace halab::exports {

namespace {

using KeyNames = std::span<const std::string_view>;

// The keys that both Debian 12 and 13 support.
constexpr auto debianDiscoveryKeys =
    std::to_array<std::string_view>({"static_configs", "file_sd_configs", "dns_sd_configs", "http_sd_configs",
        "docker_sd_configs", "dockerswarm_sd_configs", "digitalocean_sd_configs", "ec2_sd_configs", "eureka_sd_configs",
        "gce_sd_configs", "hetzner_sd_configs", "ionos_sd_configs", "lightsail_sd_configs", "marathon_sd_configs",
        "nerve_sd_configs", "openstack_sd_configs", "ovhcloud_sd_configs", "puppetdb_sd_configs", "scaleway_sd_configs",
        "serverset_sd_configs", "triton_sd_configs", "uyuni_sd_configs", "vultr_sd_configs"});
constexpr auto debianIntegrationKeys = std::to_array<std::string_view>(
    {"discord_configs", "email_configs", "opsgenie_configs", "pagerduty_configs", "pushover_configs", "slack_configs",
        "sns_configs", "telegram_configs", "victorops_configs", "webex_configs", "webhook_configs", "wechat_configs"});
/// Configuration keys that Debian's Prometheus and Alertmanager builds do not support. Service discovery types and
/// integrations are not listed, because they have separate allowlists. The list includes service discovery settings
/// that HA Lab's parser skips.
constexpr auto otherUnsupportedKeys = std::to_array<std::string_view>({"azuread", "google_iam", "label_selector",
    "health_filter", "proxy_from_environment", "no_proxy", "http_headers", "proxy_connect_header", "jira_api_url",
    "mattermost_webhook_url", "mattermost_webhook_url_file", "rocketchat_api_url", "rocketchat_token",
    "rocketchat_token_file", "rocketchat_token_id", "rocketchat_token_id_file"});
/// The Prometheus and Alertmanager configuration keys that the packages of Debian 13 support, but those of Debian 12 do
/// not.
constexpr auto debian13OnlyKeys = std::to_array<std::string_view>(
    {"kubernetes_sd_configs", "linode_sd_configs", "msteams_configs", "msteamsv2_configs", "rocketchat_configs",
        "http_headers", "no_proxy", "proxy_from_environment", "proxy_connect_header"});

bool containsKeyName(KeyNames names, std::string_view name) { return std::ranges::find(names, name) != names.end(); }

struct UnknownFieldError {
    int line = 0;
    std::string key;
};

/// Parses an error such as "line 7: field runtime not found in type config.plain".
std::optional<UnknownFieldError> parseUnknownFieldError(std::string_view message)
{
    constexpr std::string_view prefix = ": field ", suffix = " not found in type";
    const auto field = message.find(prefix);
    const auto end = message.find(suffix, field);
    const auto number = message.rfind("line ", field);
    if (field == std::string_view::npos || end == std::string_view::npos || number == std::string_view::npos)
        return std::nullopt;
    UnknownFieldError out{.key = std::string(message.substr(field + prefix.size(), end - field - prefix.size()))};
    std::from_chars(message.data() + number + 5, message.data() + field, out.line);
    return out;
}

/// Loads `text` as `release` would. Returns the error, or an empty string on success.
std::string loadErrorInRelease(const std::string& text, deploy::ServerKind kind, bool isRules, std::string_view release)
{
    if (kind == deploy::ServerKind::Alertmanager) {
        const auto read = alertmanager::loadConfig(text, "alertmanager.yml", alertmanager::releaseFor(release));
        return read ? "" : read.error().message;
    }
    const auto& traits = prometheus::releaseFor(release);
    if (isRules) {
        const auto read = prometheus::readRuleFile(text, "rules", traits, *traits.semantics);
        return read ? "" : read.error().message;
    }
    const auto read = prometheus::readConfig(text, "prometheus.yml", traits);
    return read ? "" : read.error().message;
}

/// Returns true for a setting that Debian's builds lack, even if the upstream release has it.
bool isMissingFromDebianBuild(const yaml::Node& key, deploy::ServerKind kind)
{
    const std::string_view name = key.text();
    if (containsKeyName(otherUnsupportedKeys, name))
        return true;
    return kind == deploy::ServerKind::Prometheus
        ? name.ends_with("_sd_configs") && !containsKeyName(debianDiscoveryKeys, name)
        : name.ends_with("_configs") && !containsKeyName(debianIntegrationKeys, name);
}

/// Returns the first rule whose expression Prometheus 2.42 cannot parse, or std::nullopt.
std::optional<YamlElement> findUnsupportedRule(const yaml::Node& root)
{
    for (const yaml::Node& group : deploy::itemsOf(deploy::memberOf(&root, "groups")))
        if (const yaml::Node* rules = deploy::memberOf(&group, "rules"))
            for (const yaml::Node& rule : deploy::itemsOf(rules))
                if (const yaml::Node* expression = deploy::memberOf(&rule, "expr");
                    expression != nullptr && !promql::parseExpr(expression->scalar, promql::Semantics::v2_42))
                    return YamlElement{.key = nullptr, .value = &rule, .parent = rules};
    return std::nullopt;
}

} // namespace

void commentOutKeysUnknownToDebian(
    deploy::AnnotatedLines& lines, ExportPlan& plan, deploy::ServerKind kind, const std::string& displayName)
{
    const bool isPrometheus = kind == deploy::ServerKind::Prometheus;
    const std::string program = isPrometheus ? "Prometheus" : "Alertmanager";
    const std::string_view oldest = isPrometheus ? "2.42" : "0.25", newest = isPrometheus ? "2.53" : "0.28";
    std::string loadError;
    for (std::size_t steps = 0; steps < lines.size() + 100; ++steps) { // one edit per pass, since positions shift
        const std::string text = deploy::textOf(lines);
        const auto root = yaml::load(text, displayName, yaml::Dialect::GoV2);
        if (!root)
            return;
        const bool isRules = isPrometheus && root->find("groups") != nullptr;
        if (const auto rule = isRules ? findUnsupportedRule(*root) : std::nullopt) {
            const yaml::Node* name = deploy::memberOf(rule->value, "alert");
            name = name != nullptr ? name : deploy::memberOf(rule->value, "record");
            addNoteOnce(plan.omissionNotes,
                "`" + (name == nullptr ? "" : name->scalar) + "` in " + displayName +
                    ": Debian 12 does not know what its expression uses. The rule is a comment now.");
            disableElement(lines, *rule, reasons::notInDebian);
            continue;
        }
        loadError = loadErrorInRelease(text, kind, isRules, oldest);
        const auto unknownField = parseUnknownFieldError(loadError);
        const auto found = findElementByKey(*root, [&](const yaml::Node& key) {
            return (unknownField && key.line == unknownField->line && key.text() == unknownField->key) ||
                (!isRules && isMissingFromDebianBuild(key, kind));
        });
        if (!found)
            break;
        const std::string name = found->key != nullptr ? found->key->scalar : found->value->members.front().key.scalar;
        const bool isInDebian13 = unknownField && unknownField->key == name
            ? loadErrorInRelease(text, kind, isRules, newest).find("field " + name + " not") == std::string::npos
            : containsKeyName(debian13OnlyKeys, name);
        const bool isReceiver = !isPrometheus && name.ends_with("_configs");
        if (name != "retention") // the flags have its values
            addNoteOnce(plan.omissionNotes,
                "`" + name + "` in " + displayName + ": " +
                    (isInDebian13 ? program + " of Debian 12 does not know it"
                                  : "not every " + program + " of Debian 12 and 13 knows it") +
                    ", so it was taken out." + (isReceiver ? " No notifications go there." : "") +
                    (isInDebian13 ? " On Debian 13 you can add it again." : ""));
        disableElement(lines, *found, reasons::notInDebian);
    }
    if (!loadError.empty())
        addNoteOnce(
            plan.omissionNotes, program + " of Debian 12 does not accept " + displayName + " yet: " + loadError);
}

} // namespace halab::exports
