#include "deploy/sources/kubernetes/alertmanager_configs.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace alertmanager_configs {

using yaml::Node;

/// Maps a field of the custom resource to an alertmanager.yml setting.
struct Word {
    /// An empty `parentField` matches any parent. An empty `setting` drops the field.
    std::string_view within, field, setting;
};

/// The fields whose setting is not simply their name in snake case.
constexpr std::array words{Word{"", "sourceMatch", "source_matchers"}, Word{"", "targetMatch", "target_matchers"},
    Word{"", "urlSecret", "url"}, Word{"", "bearerTokenSecret", "bearer_token"}, Word{"", "keySecret", "key"},
    Word{"", "pagerDutyImageConfigs", "images"}, Word{"", "pagerDutyLinkConfigs", "links"},
    Word{"pagerDutyLinkConfigs", "alt", "text"}, Word{"discordConfigs", "apiURL", "webhook_url"},
    Word{"", "useAWSHTTPClient", "use_aws_http_client"}, Word{"", "useFIPSSTSEndpoint", "use_fips_sts_endpoint"},
    Word{"", "opsGenieApiKey", "opsgenie_api_key"}, Word{"", "opsGenieApiUrl", "opsgenie_api_url"},
    Word{"", "rocketChat", "rocketchat"}, Word{"", "smartHost", "smarthost"}, Word{"sigv4", "accessKey", ""},
    Word{"sigv4", "secretKey", ""}};

bool isOneOf(std::string_view word, std::initializer_list<std::string_view> all)
{
    return std::ranges::find(all, word) != all.end();
}

/// Returns the setting name for a field ("group_wait" for "groupWait", "chat_id" for "chatID"), or an empty string if
/// it is dropped.
std::string settingFor(std::string_view within, std::string_view field)
{
    for (const Word& word : words)
        if (word.field == field && (word.within.empty() || word.within == within))
            return std::string(word.setting);
    const auto isCapital = [&](std::size_t at) { return at < field.size() && lowerAscii(field[at]) != field[at]; };
    std::string out;
    for (std::size_t i = 0; i < field.size(); ++i) {
        if (i > 0 && isCapital(i) && (!isCapital(i - 1) || (i + 1 < field.size() && !isCapital(i + 1))))
            out += '_';
        out += lowerAscii(field[i]);
    }
    return out;
}

void setQuoted(Node& node, const std::string& text)
{
    setText(node, text);
    node.quoted = true;
}

std::string matcherOf(const Node& node)
{
    std::string type = memberText(&node, "matchType");
    if (type.empty())
        type = isTrue(memberOf(&node, "regex")) ? "=~" : "=";
    return memberText(&node, "name") + type + goQuote(memberText(&node, "value"));
}

/// Returns the mount path for a {name, key} reference, which may be nested under `secret` or `configMap`. Returns an
/// empty string for other values.
std::string fileOf(const Node& value)
{
    const auto* map = memberOf(&value, "configMap");
    const auto* secret = memberOf(&value, "secret");
    const Node* reference = secret != nullptr ? secret : &value;
    if (map != nullptr)
        reference = map;
    const std::string name = memberText(reference, "name"), key = memberText(reference, "key");
    if (name.empty() || key.empty())
        return {};
    return std::string("/etc/alertmanager/") + (map != nullptr ? "configmaps/" : "secrets/") + name + "/" + key;
}

/// Converts the keys and values under `node` to alertmanager.yml form, in place.
void translate(Node& node, std::string_view within, const std::string& owner);

void translateValue(Node& value, std::string_view within, const std::string& field, const std::string& owner)
{
    const bool isNamed = isOneOf(within, {"receivers", "muteTimeIntervals", "timeIntervals"});
    if (isOneOf(field, {"matchers", "sourceMatch", "targetMatch"})) {
        for (Node& matcher : value.items)
            setQuoted(matcher, matcherOf(matcher));
    } else if (field == "receiver" || (field == "name" && isNamed)) {
        setQuoted(value, owner + value.scalar);
    } else if (isOneOf(field, {"muteTimeIntervals", "activeTimeIntervals"}) && !within.empty()) {
        for (Node& name : value.items)
            setQuoted(name, owner + name.scalar);
    } else if (isOneOf(field, {"headers", "details", "customFields"})) {
        const auto pairs = std::exchange(value.items, {});
        value.kind = Node::Kind::Map;
        for (const Node& pair : pairs)
            setQuoted(memberFor(value, memberText(&pair, "key")), memberText(&pair, "value"));
    } else if (field == "daysOfMonth") {
        for (Node& days : value.items)
            setQuoted(days, memberText(&days, "start") + ":" + memberText(&days, "end"));
    } else if (field == "smartHost") {
        setQuoted(value, memberText(&value, "host") + ":" + memberText(&value, "port"));
    } else if (!isOneOf(field, {"attributes", "endpointParams"})) { // their keys are user-defined
        translate(value, field, owner);
    }
}

void translate(Node& node, std::string_view within, const std::string& owner)
{
    for (Node& item : node.items)
        translate(item, within, owner);
    for (yaml::Member& member : node.members) {
        std::string setting = settingFor(within, member.key.scalar);
        if (const auto file = fileOf(member.value); !file.empty() && !setting.empty()) {
            setQuoted(member.value, file);
            setting += "_file";
        } else if (!member.value.isNull()) {
            translateValue(member.value, within, member.key.scalar, owner);
        }
        member.key.scalar = std::move(setting);
    }
    std::erase_if(node.members, [](const yaml::Member& one) { return one.key.scalar.empty() || one.value.isNull(); });
}

} // namespace alertmanager_configs

yaml::Node asSettings(const yaml::Node& spec, const std::string& owner)
{
    yaml::Node out = spec;
    alertmanager_configs::translate(out, {}, owner);
    return out;
}

yaml::Node asGlobalSettings(const yaml::Node& global)
{
    yaml::Node out;
    const yaml::Node nested = asSettings(global, {});
    for (const auto& [key, value] : nested.members) {
        if (value.kind != yaml::Node::Kind::Map || key.scalar.ends_with("_config")) {
            memberFor(out, key.scalar) = value;
            continue;
        }
        for (const auto& part : value.members) // "smtp_from"
            memberFor(out, key.scalar + "_" + part.key.scalar) = part.value;
    }
    return out;
}

void addNamespaceMatcher(yaml::Node& map, std::string_view key, const std::string& nameSpace)
{
    yaml::Node& matchers = memberFor(map, key);
    matchers.kind = yaml::Node::Kind::Sequence;
    yaml::Node matcher;
    putAt(matcher, matchers);
    alertmanager_configs::setQuoted(matcher, "namespace=" + goQuote(nameSpace));
    matchers.items.push_back(std::move(matcher));
}

} // namespace halab::deploy::kubernetes
