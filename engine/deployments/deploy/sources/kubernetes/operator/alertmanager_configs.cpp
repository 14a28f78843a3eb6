#include "deploy/sources/kubernetes/operator/alertmanager_configs.h"

#include "base/ascii.h"
#include "base/edit/yaml_nodes.h"
#include "base/gotext.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

/// Maps a field of the custom resource to an alertmanager.yml setting.
struct FieldMapping {
    /// The custom resource's `field`, nested under `parentField`, becomes the alertmanager.yml key `setting`. An empty
    /// `parentField` matches any parent. An empty `setting` drops the field.
    std::string_view parentField, field, setting;
};

/// Maps fields of prometheus-operator resources, such as AlertmanagerConfig, to alertmanager.yml keys. Lists only the
/// exceptions. Other field names are just converted to snake case.
constexpr std::array fieldMappings{FieldMapping{"", "sourceMatch", "source_matchers"},
    FieldMapping{"", "targetMatch", "target_matchers"}, FieldMapping{"", "urlSecret", "url"},
    FieldMapping{"", "bearerTokenSecret", "bearer_token"}, FieldMapping{"", "keySecret", "key"},
    FieldMapping{"", "pagerDutyImageConfigs", "images"}, FieldMapping{"", "pagerDutyLinkConfigs", "links"},
    FieldMapping{"pagerDutyLinkConfigs", "alt", "text"}, FieldMapping{"discordConfigs", "apiURL", "webhook_url"},
    FieldMapping{"", "useAWSHTTPClient", "use_aws_http_client"},
    FieldMapping{"", "useFIPSSTSEndpoint", "use_fips_sts_endpoint"},
    FieldMapping{"", "opsGenieApiKey", "opsgenie_api_key"}, FieldMapping{"", "opsGenieApiUrl", "opsgenie_api_url"},
    FieldMapping{"", "rocketChat", "rocketchat"}, FieldMapping{"", "smartHost", "smarthost"},
    FieldMapping{"sigv4", "accessKey", ""}, FieldMapping{"sigv4", "secretKey", ""}};

bool isOneOf(std::string_view word, std::initializer_list<std::string_view> candidates)
{
    return std::ranges::contains(candidates, word);
}

/// Converts an AlertmanagerConfig field name to its alertmanager.yml key: "groupWait" to "group_wait", "chatID" to
/// "chat_id". Returns an empty string if the field is to be dropped.
std::string settingFor(std::string_view parentField, std::string_view field)
{
    for (const FieldMapping& mapping : fieldMappings)
        if (mapping.field == field && (mapping.parentField.empty() || mapping.parentField == parentField))
            return std::string(mapping.setting);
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
    setScalar(node, text);
    node.quoted = true;
}

std::string formatMatcher(const Node& node)
{
    std::string type = memberText(&node, "matchType");
    if (type.empty())
        type = isTrue(memberOf(&node, "regex")) ? "=~" : "=";
    return memberText(&node, "name") + type + goQuote(memberText(&node, "value"));
}

/// Returns the mount path for a {name, key} reference, which may be nested under `secret` or `configMap`. Returns an
/// empty string for other values.
std::string mountPathOfReference(const Node& value)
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

/// Converts the AlertmanagerConfig fields under `node` to their alertmanager.yml form, in place. `parentField` is the
/// key that holds `node`. `namePrefix` is prepended to the names of receivers and time intervals.
void convertFields(Node& node, std::string_view parentField, const std::string& namePrefix);

void convertFieldValue(
    Node& value, std::string_view parentField, const std::string& field, const std::string& namePrefix)
{
    const bool isNamed = isOneOf(parentField, {"receivers", "muteTimeIntervals", "timeIntervals"});
    if (isOneOf(field, {"matchers", "sourceMatch", "targetMatch"})) {
        for (Node& matcher : value.items)
            setQuoted(matcher, formatMatcher(matcher));
    } else if (field == "receiver" || (field == "name" && isNamed)) {
        setQuoted(value, namePrefix + value.scalar);
    } else if (isOneOf(field, {"muteTimeIntervals", "activeTimeIntervals"}) && !parentField.empty()) {
        for (Node& name : value.items)
            setQuoted(name, namePrefix + name.scalar);
    } else if (isOneOf(field, {"headers", "details", "customFields"})) {
        const auto pairs = std::exchange(value.items, {});
        value.kind = Node::Kind::Map;
        for (const Node& pair : pairs)
            setQuoted(ensureMember(value, memberText(&pair, "key")), memberText(&pair, "value"));
    } else if (field == "daysOfMonth") {
        for (Node& days : value.items)
            setQuoted(days, memberText(&days, "start") + ":" + memberText(&days, "end"));
    } else if (field == "smartHost") {
        setQuoted(value, memberText(&value, "host") + ":" + memberText(&value, "port"));
    } else if (!isOneOf(field, {"attributes", "endpointParams"})) { // their keys are user-defined
        convertFields(value, field, namePrefix);
    }
}

void convertFields(Node& node, std::string_view parentField, const std::string& namePrefix)
{
    for (Node& item : node.items)
        convertFields(item, parentField, namePrefix);
    for (yaml::Member& member : node.members) {
        std::string setting = settingFor(parentField, member.key.scalar);
        if (setting == "client_id") { // Alertmanager cannot read it from a file
            setQuoted(member.value, "${OAUTH2_CLIENT_ID}");
        } else if (const auto file = mountPathOfReference(member.value); !file.empty() && !setting.empty()) {
            setQuoted(member.value, file);
            setting += "_file";
        } else if (!member.value.isNull()) {
            convertFieldValue(member.value, parentField, member.key.scalar, namePrefix);
        }
        member.key.scalar = std::move(setting);
    }
    std::erase_if(
        node.members, [](const yaml::Member& member) { return member.key.scalar.empty() || member.value.isNull(); });
}

} // namespace

yaml::Node convertAlertmanagerConfig(const yaml::Node& spec, const std::string& namePrefix)
{
    yaml::Node out = spec;
    convertFields(out, {}, namePrefix);
    return out;
}

yaml::Node convertGlobalConfig(const yaml::Node& global)
{
    yaml::Node out;
    const yaml::Node nested = convertAlertmanagerConfig(global, {});
    for (const auto& [key, value] : nested.members) {
        if (value.kind != yaml::Node::Kind::Map || key.scalar.ends_with("_config")) {
            ensureMember(out, key.scalar) = value;
            continue;
        }
        for (const auto& part : value.members) // "smtp_from"
            ensureMember(out, key.scalar + "_" + part.key.scalar) = part.value;
    }
    return out;
}

void addNamespaceMatcher(yaml::Node& map, std::string_view key, const std::string& nameSpace)
{
    yaml::Node& matchers = ensureMember(map, key);
    matchers.kind = yaml::Node::Kind::Sequence;
    yaml::Node matcher;
    setPosition(matcher, matchers);
    setQuoted(matcher, "namespace=" + goQuote(nameSpace));
    matchers.items.push_back(std::move(matcher));
}

} // namespace halab::deploy::kubernetes
