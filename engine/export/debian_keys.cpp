// Comments out the settings that Debian's builds do not support. These builds are older than most configurations, and
// have fewer discovery mechanisms and integrations. One unknown setting makes them reject the entire file.

#include "alertmanager/config/config.h"
#include "alertmanager/traits.h"
#include "base/utf8.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "export/reasons.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "promql/engine.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <optional>
#include <span>

namespace halab::deploy {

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

/// The names of YAML maps whose keys the user chooses freely. A key inside such a map must not be mistaken for a
/// setting.
constexpr auto freeFormMapKeys = std::to_array<std::string_view>({"labels", "external_labels", "annotations", "details",
    "headers", "params", "match", "match_re", "source_match", "source_match_re", "target_match", "target_match_re"});

/// A map entry or list item, and its parent.
struct YamlElement {
    const yaml::Node* key = nullptr; ///< The key of the map entry, or nullptr if the element is a list item.
    const yaml::Node* value = nullptr;
    const yaml::Node* parent = nullptr;
};

/// Searches recursively for the first map entry whose key matches. If that entry is the only one in a list item,
/// returns the whole item. Does not search inside free-form maps such as `labels`.
std::optional<YamlElement> findElementByKey(
    const yaml::Node& node, const std::function<bool(const yaml::Node& key)>& matches)
{
    for (const yaml::Node& item : node.items) {
        if (item.members.size() == 1 && matches(item.members.front().key))
            return YamlElement{.key = nullptr, .value = &item, .parent = &node};
        if (auto found = findElementByKey(item, matches))
            return found;
    }
    for (const yaml::Member& member : node.members) {
        if (member.key.part != 0 || member.value.anchorLine != 0)
            continue; // defined elsewhere, by a merge or an alias
        if (matches(member.key))
            return YamlElement{.key = &member.key, .value = &member.value, .parent = &node};
        if (auto found = containsKeyName(freeFormMapKeys, member.key.text()) ? std::nullopt
                                                                             : findElementByKey(member.value, matches))
            return found;
    }
    return std::nullopt;
}

/// A 0-based line index and a byte offset in that line.
struct LinePosition {
    std::size_t line = 0, byte = 0;
};

LinePosition linePositionOf(const AnnotatedLines& lines, const yaml::Node& node)
{
    const auto line = static_cast<std::size_t>(node.line - 1);
    std::string_view rest = lines[line].text;
    for (int column = node.column; column > 1 && !rest.empty(); --column)
        rest.remove_prefix(decodeUtf8(rest).size);
    return {.line = line, .byte = lines[line].text.size() - rest.size()};
}

void changeLineForDebian(AnnotatedLine& line, std::string text)
{
    if (line.text == text)
        return;
    if (line.origin == AnnotatedLine::Origin::Unchanged) {
        line.origin = AnnotatedLine::Origin::Changed;
        line.originalText = line.text;
    }
    line.text = std::move(text);
    line.reason = reasons::notInDebian;
}

/// Deletes an element of a YAML flow collection, and one adjacent comma. The element cannot be commented out, because
/// that would also disable the rest of the line.
void removeFlowElement(AnnotatedLines& lines, LinePosition begin)
{
    int depth = 0;
    char quote = 0;
    LinePosition end = begin;
    for (bool isAtEnd = false; !isAtEnd && end.line < lines.size();) {
        const std::string& text = lines[end.line].text;
        if (end.byte >= text.size()) {
            end = {.line = end.line + 1, .byte = 0};
            continue;
        }
        const char c = text[end.byte];
        const char before = end.byte == 0 ? ' ' : text[end.byte - 1];
        if (quote != 0)
            quote = c == quote && before != '\\' ? char{} : quote;
        else if ((c == '"' || c == '\'') && std::string_view(" [{,:").find(before) != std::string_view::npos)
            quote = c;
        else if (c == '[' || c == '{')
            ++depth;
        else if (c == ']' || c == '}')
            isAtEnd = depth-- == 0;
        else if (c == ',')
            isAtEnd = depth == 0;
        end.byte += isAtEnd ? 0 : 1;
    }
    if (end.line >= lines.size())
        return;
    const std::string& last = lines[end.line].text;
    if (last[end.byte] == ',')
        end.byte = std::min(last.find_first_not_of(' ', end.byte + 1), last.size());
    else if (const auto comma = lines[begin.line].text.find_last_not_of(' ', begin.byte - 1);
             begin.byte > 0 && comma != std::string::npos && lines[begin.line].text[comma] == ',')
        begin.byte = comma;
    for (std::size_t i = begin.line; i <= end.line; ++i) {
        std::string text = lines[i].text;
        const auto from = i == begin.line ? begin.byte : 0;
        text.erase(from, i == end.line ? end.byte - from : std::string::npos);
        changeLineForDebian(lines[i], text.substr(0, text.find_last_not_of(' ') + 1));
    }
}

/// Comments out all lines of the block that starts at `begin`.
void commentOutBlock(AnnotatedLines& lines, LinePosition begin, bool isList)
{
    std::size_t end = begin.line + 1;
    for (std::size_t i = end; i < lines.size(); ++i) {
        const std::string& text = lines[i].text;
        const auto indent = indentOf(text);
        const bool isBlankOrComment = indent == text.size() || text[indent] == '#';
        const bool isInBlock =
            indent > begin.byte || (isList && indent == begin.byte && isListItem(text.substr(indent)));
        if (isInBlock && !isBlankOrComment)
            end = i + 1;
        else if (!isBlankOrComment)
            break;
    }
    for (std::size_t i = begin.line; i < end; ++i)
        if (std::string text = lines[i].text; text.size() > begin.byte)
            changeLineForDebian(lines[i], text.insert(begin.byte, "# "));
}

/// Comments out the element, or deletes it if its parent is in flow style.
void disableElement(AnnotatedLines& lines, const YamlElement& element)
{
    LinePosition parent = linePositionOf(lines, *element.parent);
    const std::string& opening = lines[parent.line].text;
    while (parent.byte < opening.size() && (opening[parent.byte] == '&' || opening[parent.byte] == '!')) // anchor, tag
        parent.byte = opening.find_first_not_of(' ', std::min(opening.find(' ', parent.byte), opening.size()));
    const bool isFlowStyle =
        parent.byte < opening.size() && (opening[parent.byte] == '{' || opening[parent.byte] == '[');
    LinePosition begin = linePositionOf(lines, element.key != nullptr ? *element.key : *element.value);
    if (isFlowStyle)
        return removeFlowElement(lines, begin);
    if (element.key == nullptr) // include the list item's dash
        begin.byte = std::min(lines[begin.line].text.rfind('-', begin.byte), begin.byte);
    commentOutBlock(lines, begin, element.key != nullptr && element.value->kind == yaml::Node::Kind::Sequence);
}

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
std::string loadErrorInRelease(const std::string& text, ServerKind kind, bool isRules, std::string_view release)
{
    if (kind == ServerKind::Alertmanager) {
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
bool isMissingFromDebianBuild(const yaml::Node& key, ServerKind kind)
{
    const std::string_view name = key.text();
    if (containsKeyName(otherUnsupportedKeys, name))
        return true;
    return kind == ServerKind::Prometheus ? name.ends_with("_sd_configs") && !containsKeyName(debianDiscoveryKeys, name)
                                          : name.ends_with("_configs") && !containsKeyName(debianIntegrationKeys, name);
}

/// Returns the first rule whose expression Prometheus 2.42 cannot parse, or std::nullopt.
std::optional<YamlElement> findUnsupportedRule(const yaml::Node& root)
{
    for (const yaml::Node& group : itemsOf(memberOf(&root, "groups")))
        if (const yaml::Node* rules = memberOf(&group, "rules"))
            for (const yaml::Node& rule : itemsOf(rules))
                if (const yaml::Node* expression = memberOf(&rule, "expr");
                    expression != nullptr && !promql::parseExpr(expression->scalar, promql::Semantics::v2_42))
                    return YamlElement{.key = nullptr, .value = &rule, .parent = rules};
    return std::nullopt;
}

} // namespace

void commentOutKeysUnknownToDebian(
    AnnotatedLines& lines, ExportPlan& plan, ServerKind kind, const std::string& displayName)
{
    const bool isPrometheus = kind == ServerKind::Prometheus;
    const std::string program = isPrometheus ? "Prometheus" : "Alertmanager";
    const std::string_view oldest = isPrometheus ? "2.42" : "0.25", newest = isPrometheus ? "2.53" : "0.28";
    std::string loadError;
    for (std::size_t steps = 0; steps < lines.size() + 100; ++steps) { // one edit per pass, since positions shift
        const std::string text = textOf(lines);
        const auto root = yaml::load(text, displayName, yaml::Dialect::GoV2);
        if (!root)
            return;
        const bool isRules = isPrometheus && root->find("groups") != nullptr;
        if (const auto rule = isRules ? findUnsupportedRule(*root) : std::nullopt) {
            const yaml::Node* name = memberOf(rule->value, "alert");
            name = name != nullptr ? name : memberOf(rule->value, "record");
            addNoteOnce(plan.omissionNotes,
                "`" + (name == nullptr ? "" : name->scalar) + "` in " + displayName +
                    ": Debian 12 does not know what its expression uses. The rule is a comment now.");
            disableElement(lines, *rule);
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
        addNoteOnce(plan.omissionNotes,
            "`" + name + "` in " + displayName + ": " +
                (isInDebian13 ? program + " of Debian 12 does not know it"
                              : "not every " + program + " of Debian 12 and 13 knows it") +
                ", so it was taken out." + (isReceiver ? " No notifications go there." : "") +
                (isInDebian13 ? " On Debian 13 you can add it again." : ""));
        disableElement(lines, *found);
    }
    if (!loadError.empty())
        addNoteOnce(
            plan.omissionNotes, program + " of Debian 12 does not accept " + displayName + " yet: " + loadError);
}

} // namespace halab::deploy
