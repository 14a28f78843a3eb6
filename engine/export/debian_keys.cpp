// Comments out the settings that Debian's builds do not support. They are older than most configurations, have fewer
// discovery mechanisms and integrations, and reject an entire file for one unknown setting.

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

namespace debian_keys_detail {

using Names = std::span<const std::string_view>;

// The keys that both Debian 12 and 13 support.
constexpr auto discoveries = std::to_array<std::string_view>({"static_configs", "file_sd_configs", "dns_sd_configs",
    "http_sd_configs", "docker_sd_configs", "dockerswarm_sd_configs", "digitalocean_sd_configs", "ec2_sd_configs",
    "eureka_sd_configs", "gce_sd_configs", "hetzner_sd_configs", "ionos_sd_configs", "lightsail_sd_configs",
    "marathon_sd_configs", "nerve_sd_configs", "openstack_sd_configs", "ovhcloud_sd_configs", "puppetdb_sd_configs",
    "scaleway_sd_configs", "serverset_sd_configs", "triton_sd_configs", "uyuni_sd_configs", "vultr_sd_configs"});
constexpr auto integrations = std::to_array<std::string_view>(
    {"discord_configs", "email_configs", "opsgenie_configs", "pagerduty_configs", "pushover_configs", "slack_configs",
        "sns_configs", "telegram_configs", "victorops_configs", "webex_configs", "webhook_configs", "wechat_configs"});
/// Further keys that Debian's builds lack, including discovery keys that our own parser skips.
constexpr auto others = std::to_array<std::string_view>({"azuread", "google_iam", "label_selector", "health_filter",
    "proxy_from_environment", "no_proxy", "http_headers", "proxy_connect_header", "jira_api_url",
    "mattermost_webhook_url", "mattermost_webhook_url_file", "rocketchat_api_url", "rocketchat_token",
    "rocketchat_token_file", "rocketchat_token_id", "rocketchat_token_id_file"});
/// The keys missing from Debian 12 that Debian 13 supports.
constexpr auto since13 = std::to_array<std::string_view>(
    {"kubernetes_sd_configs", "linode_sd_configs", "msteams_configs", "msteamsv2_configs", "rocketchat_configs",
        "http_headers", "no_proxy", "proxy_from_environment", "proxy_connect_header"});

bool isAmong(Names names, std::string_view name) { return std::ranges::find(names, name) != names.end(); }

/// Maps with user-defined keys, which must not be mistaken for settings.
constexpr auto ownWords = std::to_array<std::string_view>({"labels", "external_labels", "annotations", "details",
    "headers", "params", "match", "match_re", "source_match", "source_match_re", "target_match", "target_match_re"});

/// A map entry or list item, and its parent.
struct Element {
    const yaml::Node* key = nullptr; ///< nullptr for a list item.
    const yaml::Node* value = nullptr;
    const yaml::Node* parent = nullptr;
};

/// Searches recursively for the first map entry whose key matches. If it is the only entry of a list item, returns the
/// item.
std::optional<Element> firstMember(const yaml::Node& node, const std::function<bool(const yaml::Node& key)>& is)
{
    for (const yaml::Node& item : node.items) {
        if (item.members.size() == 1 && is(item.members.front().key))
            return Element{.key = nullptr, .value = &item, .parent = &node};
        if (auto found = firstMember(item, is))
            return found;
    }
    for (const yaml::Member& member : node.members) {
        if (member.key.part != 0 || member.value.anchorLine != 0)
            continue; // defined elsewhere, by a merge or an alias
        if (is(member.key))
            return Element{.key = &member.key, .value = &member.value, .parent = &node};
        if (auto found = isAmong(ownWords, member.key.text()) ? std::nullopt : firstMember(member.value, is))
            return found;
    }
    return std::nullopt;
}

/// A 0-based line index and a byte offset in that line.
struct Spot {
    std::size_t line = 0, byte = 0;
};

Spot spotOf(const Lines& lines, const yaml::Node& node)
{
    const auto line = static_cast<std::size_t>(node.line - 1);
    std::string_view rest = lines[line].text;
    for (int column = node.column; column > 1 && !rest.empty(); --column)
        rest.remove_prefix(decodeUtf8(rest).size);
    return {.line = line, .byte = lines[line].text.size() - rest.size()};
}

void change(Line& line, std::string text)
{
    if (line.text == text)
        return;
    if (line.origin == Line::Origin::Kept) {
        line.origin = Line::Origin::Changed;
        line.before = line.text;
    }
    line.text = std::move(text);
    line.reason = reasons::notInDebian;
}

/// Deletes an element of a flow collection, and one comma. A comment would also disable the rest of the line.
void cut(Lines& lines, Spot begin)
{
    int depth = 0;
    char quote = 0;
    Spot end = begin;
    for (bool isOver = false; !isOver && end.line < lines.size();) {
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
            isOver = depth-- == 0;
        else if (c == ',')
            isOver = depth == 0;
        end.byte += isOver ? 0 : 1;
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
        change(lines[i], text.substr(0, text.find_last_not_of(' ') + 1));
    }
}

/// Comments out all lines of the block that starts at `begin`.
void commentOut(Lines& lines, Spot begin, bool isList)
{
    std::size_t end = begin.line + 1;
    for (std::size_t i = end; i < lines.size(); ++i) {
        const std::string& text = lines[i].text;
        const auto indent = indentOf(text);
        const bool isBetween = indent == text.size() || text[indent] == '#';
        const bool isPart = indent > begin.byte || (isList && indent == begin.byte && isListItem(text.substr(indent)));
        if (isPart && !isBetween)
            end = i + 1;
        else if (!isBetween)
            break;
    }
    for (std::size_t i = begin.line; i < end; ++i)
        if (std::string text = lines[i].text; text.size() > begin.byte)
            change(lines[i], text.insert(begin.byte, "# "));
}

/// Comments out the element, or deletes it if its parent is in flow style.
void leaveOut(Lines& lines, const Element& element)
{
    Spot parent = spotOf(lines, *element.parent);
    const std::string& opening = lines[parent.line].text;
    while (parent.byte < opening.size() && (opening[parent.byte] == '&' || opening[parent.byte] == '!')) // anchor, tag
        parent.byte = opening.find_first_not_of(' ', std::min(opening.find(' ', parent.byte), opening.size()));
    const bool isInBraces =
        parent.byte < opening.size() && (opening[parent.byte] == '{' || opening[parent.byte] == '[');
    Spot begin = spotOf(lines, element.key != nullptr ? *element.key : *element.value);
    if (isInBraces)
        return cut(lines, begin);
    if (element.key == nullptr) // include the list item's dash
        begin.byte = std::min(lines[begin.line].text.rfind('-', begin.byte), begin.byte);
    commentOut(lines, begin, element.key != nullptr && element.value->kind == yaml::Node::Kind::Sequence);
}

struct Complaint {
    int line = 0;
    std::string key;
};

/// Parses an error such as "line 7: field runtime not found in type config.plain".
std::optional<Complaint> complaintIn(std::string_view message)
{
    constexpr std::string_view words = ": field ", ending = " not found in type";
    const auto field = message.find(words);
    const auto end = message.find(ending, field);
    const auto number = message.rfind("line ", field);
    if (field == std::string_view::npos || end == std::string_view::npos || number == std::string_view::npos)
        return std::nullopt;
    Complaint out{.key = std::string(message.substr(field + words.size(), end - field - words.size()))};
    std::from_chars(message.data() + number + 5, message.data() + field, out.line);
    return out;
}

/// Loads `text` as `release` would. Returns the error, or an empty string on success.
std::string refusalOf(const std::string& text, Kind kind, bool isRules, std::string_view release)
{
    if (kind == Kind::Alertmanager) {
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
bool isMissing(const yaml::Node& key, Kind kind)
{
    const std::string_view name = key.text();
    if (isAmong(others, name))
        return true;
    return kind == Kind::Prometheus ? name.ends_with("_sd_configs") && !isAmong(discoveries, name)
                                    : name.ends_with("_configs") && !isAmong(integrations, name);
}

/// Returns the first rule whose expression Prometheus 2.42 cannot parse, or std::nullopt.
std::optional<Element> laterRule(const yaml::Node& root)
{
    for (const yaml::Node& group : itemsOf(memberOf(&root, "groups")))
        if (const yaml::Node* rules = memberOf(&group, "rules"))
            for (const yaml::Node& rule : itemsOf(rules))
                if (const yaml::Node* expression = memberOf(&rule, "expr");
                    expression != nullptr && !promql::parseExpr(expression->scalar, promql::Semantics::v2_42))
                    return Element{.key = nullptr, .value = &rule, .parent = rules};
    return std::nullopt;
}

void tell(Plan& plan, const std::string& sentence)
{
    if (std::ranges::find(plan.leftOut, sentence) == plan.leftOut.end())
        plan.leftOut.push_back(sentence);
}

} // namespace debian_keys_detail

void leaveOutLaterKeys(Lines& lines, Plan& plan, Kind kind, const std::string& where)
{
    namespace detail = debian_keys_detail;
    const bool isPrometheus = kind == Kind::Prometheus;
    const std::string program = isPrometheus ? "Prometheus" : "Alertmanager";
    const std::string_view oldest = isPrometheus ? "2.42" : "0.25", newest = isPrometheus ? "2.53" : "0.28";
    std::string refusal;
    for (std::size_t steps = 0; steps < lines.size() + 100; ++steps) { // one edit per pass, since positions shift
        const std::string text = textOf(lines);
        const auto root = yaml::load(text, where, yaml::Dialect::GoV2);
        if (!root)
            return;
        const bool isRules = isPrometheus && root->find("groups") != nullptr;
        if (const auto rule = isRules ? detail::laterRule(*root) : std::nullopt) {
            const yaml::Node* name = memberOf(rule->value, "alert");
            name = name != nullptr ? name : memberOf(rule->value, "record");
            detail::tell(plan,
                "`" + (name == nullptr ? "" : name->scalar) + "` in " + where +
                    ": Debian 12 does not know what its expression uses. The rule is a comment now.");
            detail::leaveOut(lines, *rule);
            continue;
        }
        refusal = detail::refusalOf(text, kind, isRules, oldest);
        const auto complaint = detail::complaintIn(refusal);
        const auto found = detail::firstMember(*root, [&](const yaml::Node& key) {
            return (complaint && key.line == complaint->line && key.text() == complaint->key) ||
                (!isRules && detail::isMissing(key, kind));
        });
        if (!found)
            break;
        const std::string name = found->key != nullptr ? found->key->scalar : found->value->members.front().key.scalar;
        const bool isIn13 = complaint && complaint->key == name
            ? detail::refusalOf(text, kind, isRules, newest).find("field " + name + " not") == std::string::npos
            : detail::isAmong(detail::since13, name);
        const bool isReceiver = !isPrometheus && name.ends_with("_configs");
        detail::tell(plan,
            "`" + name + "` in " + where + ": " +
                (isIn13 ? program + " of Debian 12 does not know it"
                        : "not every " + program + " of Debian 12 and 13 knows it") +
                ", so it was taken out." + (isReceiver ? " No notifications go there." : "") +
                (isIn13 ? " On Debian 13 you can add it again." : ""));
        detail::leaveOut(lines, *found);
    }
    if (!refusal.empty())
        detail::tell(plan, program + " of Debian 12 does not accept " + where + " yet: " + refusal);
}

} // namespace halab::deploy
