// Comments out the settings that an export's release does not know, because one of them makes it reject the entire
// file. Debian's builds also have fewer discovery mechanisms and integrations than the upstream releases.

#include "base/append_unique.h"
#include "export/configuration/disabled_settings.h"
#include "export/configuration/reasons.h"
#include "export/plan.h"
#include "prometheus/traits.h"
#include "promql/engine.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::exports {

namespace {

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
constexpr auto otherUnsupportedKeys = std::to_array<std::string_view>(
    {"azuread", "google_iam", "label_selector", "health_filter", "proxy_from_environment", "no_proxy", "http_headers",
        "jira_api_url", "mattermost_webhook_url", "mattermost_webhook_url_file", "rocketchat_api_url",
        "rocketchat_token", "rocketchat_token_file", "rocketchat_token_id", "rocketchat_token_id_file"});
/// The Prometheus and Alertmanager configuration keys that the packages of Debian 13 support, but those of Debian 12 do
/// not.
constexpr auto debian13OnlyKeys =
    std::to_array<std::string_view>({"kubernetes_sd_configs", "linode_sd_configs", "msteams_configs",
        "msteamsv2_configs", "rocketchat_configs", "http_headers", "no_proxy", "proxy_from_environment"});

/// Returns true for a setting that Debian's builds lack, even if the upstream release has it.
bool isMissingFromDebianBuild(std::string_view name, const ExportRelease& release)
{
    if (!release.isDebianBuild() ||
        (release.source == ExportRelease::Source::Debian13 && std::ranges::contains(debian13OnlyKeys, name)))
        return false;
    if (std::ranges::contains(otherUnsupportedKeys, name))
        return true;
    return release.kind == deploy::ServerKind::Prometheus
        ? name.ends_with("_sd_configs") && !std::ranges::contains(debianDiscoveryKeys, name)
        : name.ends_with("_configs") && !std::ranges::contains(debianIntegrationKeys, name);
}

/// Returns the first rule whose expression `release` cannot parse, or std::nullopt.
std::optional<YamlElement> findUnsupportedRule(const yaml::Node& root, const ExportRelease& release)
{
    promql::Semantics semantics = *prometheus::closestRelease(release.number()).semantics;
    semantics.hasExperimentalFunctions = release.source != ExportRelease::Source::Debian12And13;
    for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(&root, "groups")))
        if (const yaml::Node* rules = yaml::memberOf(&group, "rules"))
            for (const yaml::Node& rule : yaml::itemsOf(rules))
                if (const yaml::Node* expression = yaml::memberOf(&rule, "expr");
                    expression != nullptr && !promql::parseExpr(expression->scalar, semantics))
                    return YamlElement{.key = nullptr, .value = &rule, .parent = rules};
    return std::nullopt;
}

/// Returns true if an export for Debian 13 alone would keep `key`, which Debian 12 refuses in `text`.
bool isKnownToDebian13(const std::string& text, const std::string& key, deploy::ServerKind kind, bool isRules)
{
    const ExportRelease release = debianReleaseOf(kind, true);
    const auto unknown = loadInRelease(text, release, isRules).unknownKey;
    return !isMissingFromDebianBuild(key, release) && (!unknown || unknown->key != key);
}

} // namespace

void commentOutUnknownSettings(
    deploy::AnnotatedLines& lines, ExportPlan& plan, const ExportRelease& release, const std::string& displayName)
{
    const bool isPrometheus = release.kind == deploy::ServerKind::Prometheus;
    LoadResult loaded;
    // One edit per pass, since positions shift.
    for (std::size_t steps = 0; release.mayLackSettings() && steps < lines.size() + 100; ++steps) {
        const std::string text = deploy::textOf(lines);
        const auto root = yaml::load(text, displayName, yaml::Dialect::GoV2);
        if (!root)
            return;
        const bool isRules = isPrometheus && root->find("groups") != nullptr;
        if (const auto rule = isRules ? findUnsupportedRule(*root, release) : std::nullopt) {
            appendUnique(plan.omissionNotes,
                "`" + memberText(rule->value, "alert") + memberText(rule->value, "record") + "` in " + displayName +
                    ": " + release.name() + " does not know what its expression uses. The rule is a comment now.");
            disableElement(lines, *rule, reasons::notInRelease);
            continue;
        }
        loaded = loadInRelease(text, release, isRules);
        const auto& unknown = loaded.unknownKey;
        const auto found = findElementByKey(*root, [&](const yaml::Node& key) {
            return (unknown && key.line == unknown->line && key.text() == unknown->key) ||
                (!isRules && isMissingFromDebianBuild(key.text(), release));
        });
        if (!found)
            break;
        const std::string name = found->key != nullptr ? found->key->scalar : found->value->members.front().key.scalar;
        const bool isInDebian13 = release.source == ExportRelease::Source::Debian12And13 &&
            isKnownToDebian13(text, name, release.kind, isRules);
        if (name != "retention") // the flags have its values
            appendUnique(plan.omissionNotes,
                "`" + name + "` in " + displayName + ": " + release.name() + " does not know it, so it was taken out." +
                    (!isPrometheus && name.ends_with("_configs") ? " No notifications go there." : "") +
                    (isInDebian13 ? " To keep it, export with `--debian-release=13`." : ""));
        disableElement(lines, *found, reasons::notInRelease);
    }
    if (!loaded.error.empty())
        appendUnique(plan.omissionNotes, release.name() + " does not accept " + displayName + " yet: " + loaded.error);
}

} // namespace halab::exports
