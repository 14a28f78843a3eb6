#include "deploy/placeholders.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::deploy {

namespace {

/// Returns true if `text` has a {{ ... }} action that belongs to an external tool, not to an alert or notification
/// template.
bool hasExternalTemplateAction(std::string_view text)
{
    constexpr std::size_t actionBytesMax = 1024;
    static const Regex serverSyntax = *Regex::compile(R"(\$[a-z]|(^|[\s(-])\.|template "|^\W*(end|else)\W*$)");
    static const Regex externalSyntax = *Regex::compile(R"((^|[^\w)])\.(Values|Release|Chart|Env)\b|\$\$|['"`]\{\{)");
    for (auto at = text.find("{{"); at != std::string_view::npos; at = text.find("{{")) {
        text.remove_prefix(at + 2);
        const auto action = text.substr(0, std::min(text.find("}}"), actionBytesMax));
        if (!serverSyntax.matches(action) || externalSyntax.matches(action))
            return true;
    }
    return false;
}

/// Returns true if any key under `node` is a map, which is how "a: {{ name }}" happens to parse as YAML.
bool hasMapAsKey(const yaml::Node& node)
{
    return std::ranges::any_of(node.items, hasMapAsKey) ||
        std::ranges::any_of(node.members, [](const yaml::Member& member) {
            return member.key.kind == yaml::Node::Kind::Map || hasMapAsKey(member.value);
        });
}

using YamlKeyPath = std::vector<std::string_view>; ///< The YAML keys from the root down to a value.

/// Returns which part of a server's setup is unknown if the YAML value at `path` is an unexpanded placeholder. `path`
/// is in a Compose service or a Kubernetes manifest. Covers keys that hold lists, such as `ports`, and keys that refer
/// to other objects by name. Returns std::nullopt for keys such as `args`, because the deployment readers handle
/// individual flags and variables.
std::optional<ServerAspect> hiddenWorkloadAspect(const YamlKeyPath& path)
{
    static const Regex environment = *Regex::compileAnchored("environment|env|env_file|envFrom");
    static const Regex network = *Regex::compileAnchored(
        "ports|port|targetPort|containerPort|published|protocol|networks|network_mode|aliases|hostname|container_name|"
        "serviceName|clusterIP|selector|podSelector|policyTypes|from|to");
    static const Regex structural = *Regex::compileAnchored("kind|apiVersion|spec|metadata|template|containers|deploy|"
                                                            "volumes|volumeMounts|configs|target|mountPath|subPath|"
                                                            "statefulSet|extraArgs");
    const std::string_view lastKey = path.empty() ? "spec" : path.back();
    const std::string_view parentKey = path.size() < 2 ? "" : path[path.size() - 2];
    if (environment.matches(lastKey) || (lastKey == "name" && parentKey == "env"))
        return ServerAspect::Environment;
    const bool isPodLabel = std::ranges::contains(path, "template") && (lastKey == "labels" || parentKey == "labels");
    const bool isSelector = lastKey == "matchLabels" || parentKey == "matchLabels" || parentKey == "selector";
    if (network.matches(lastKey) || isPodLabel || isSelector ||
        (lastKey == "name" && (parentKey == "metadata" || parentKey == "ports")) ||
        (parentKey == "spec" && (lastKey == "ingress" || lastKey == "egress")))
        return ServerAspect::Network;
    if (structural.matches(lastKey) || parentKey == "statefulSet")
        return ServerAspect::All;
    static const Regex readElsewhere =
        *Regex::compileAnchored("annotations|args|command|config|data|grafana|rules|stringData");
    const auto isReadElsewhere = [](std::string_view key) { return readElsewhere.matches(key); };
    return std::ranges::any_of(path, isReadElsewhere) ? std::nullopt : std::optional(ServerAspect::Other);
}

/// Returns which part of a server's setup is unknown because `text` contains an unexpanded placeholder. `text` is the
/// YAML value at `path`. Returns std::nullopt if there is no placeholder, or if other code handles that key. Syntax
/// that the server expands itself, such as an annotation template, is not a placeholder.
std::optional<ServerAspect> hiddenAspect(FileRole role, const YamlKeyPath& path, std::string_view text)
{
    const auto isBelow = [&](std::string_view key) { return std::ranges::contains(path, key); };
    // Fast path: there can be many values, and most contain no placeholder characters.
    if (text.find_first_of("${<%@[") == std::string_view::npos && !text.contains("__"))
        return std::nullopt;
    if (role == FileRole::Rules && isBelow("annotations"))
        return std::nullopt;
    if (role == FileRole::ComposeService || role == FileRole::Manifest) {
        // Compose fills in ${NAME} itself, and Kubernetes $(NAME).
        const bool expandsVariables = role == FileRole::ComposeService || text.contains("$(");
        return (expandsVariables ? hasExternalTemplateAction(text) : hasPlaceholder(text)) ? hiddenWorkloadAspect(path)
                                                                                           : std::nullopt;
    }
    const bool hasOwnTemplates = isBelow("receivers") ||
        (role == FileRole::Rules && path.size() > 2 && !isBelow("expr")) ||
        (role == FileRole::AlertmanagerConfiguration && isBelow("labels"));
    const bool hasBraces = !hasOwnTemplates && text.contains("{{");
    if (!hasBraces && (!hasPlaceholder(text) || (isBelow("external_labels") && path.size() > 2)))
        return std::nullopt;
    if (role == FileRole::Rules || isBelow("rule_files"))
        return ServerAspect::Rules;
    if (path.empty() || (path.size() == 1 && path.front() == "global"))
        return ServerAspect::All;
    if (role == FileRole::AlertmanagerConfiguration) {
        const bool isSetting = isBelow("receivers") && path.size() > 2; // a setting of an integration
        return isBelow("route") || (isBelow("receivers") && !isSetting) ? ServerAspect::Configuration
                                                                        : ServerAspect::Other;
    }
    const bool isCredential = isBelow("basic_auth") || isBelow("authorization") || isBelow("oauth2");
    if (isCredential && isBelow("alerting"))
        return ServerAspect::Other;
    if (isBelow("alerting") || isBelow("external_labels"))
        return ServerAspect::Configuration;
    return path.front().starts_with("scrape_config") || isBelow("global") ? ServerAspect::Jobs : ServerAspect::Other;
}

/// Returns the name of the setting (Gap::key) that is unknown if the YAML value at `path` is an unexpanded placeholder.
/// The name is "alertmanagers" inside an `alerting.alertmanagers` entry, except under alert_relabel_configs, because
/// such a value cannot affect alert labels. Otherwise it is an empty string, which stands for the whole configuration.
std::string_view gapKeyAt(const YamlKeyPath& path)
{
    const bool isInAlertmanagerEntry = path.size() > 2 && path[0] == "alerting" && path[1] == "alertmanagers";
    return isInAlertmanagerEntry && path[2] != "alert_relabel_configs" ? "alertmanagers" : "";
}

/// Summarizes the unresolved template placeholders that leave one part of a configuration (a ServerAspect) unknown.
/// `location` and the YAML `key` belong to the first placeholder. `count` is the number of placeholders.
struct PlaceholderMatches {
    SourceLocation location;
    std::string key;
    int count = 0;
};

/// The unexpanded placeholders found in a file, grouped by what they leave unknown: a part of the server's setup, and
/// optionally one setting in it (Gap::key).
using PlaceholdersByAspect = std::map<std::pair<ServerAspect, std::string_view>, PlaceholderMatches>;

/// Searches the YAML tree `node` for unexpanded template placeholders and adds them to `matches`. `path` is the key
/// path of `node`.
void collectPlaceholders(
    const yaml::Node& node, FileRole role, const std::string& file, YamlKeyPath& path, PlaceholdersByAspect& matches)
{
    const bool isUnquoted = isUnquotedPlaceholder(node);
    if (node.kind == yaml::Node::Kind::Scalar || isUnquoted)
        if (const auto aspect = hiddenAspect(role, path, isUnquoted ? std::string_view("{{ name }}") : node.scalar))
            if (PlaceholderMatches& found =
                    matches[{*aspect, *aspect == ServerAspect::Configuration ? gapKeyAt(path) : ""}];
                found.count++ == 0)
                found = {.location = locationOf(node, file),
                    .key = std::string(path.empty() ? "" : path.back()),
                    .count = 1};
    for (const auto& item : node.items)
        collectPlaceholders(item, role, file, path, matches);
    for (const auto& member : node.members) {
        if (role != FileRole::ComposeService && role != FileRole::Manifest)
            collectPlaceholders(member.key, role, file, path, matches);
        path.push_back(member.key.text());
        collectPlaceholders(member.value, role, file, path, matches);
        path.pop_back();
    }
}

} // namespace

bool hasPlaceholder(std::string_view text)
{
    static const Regex syntax =
        *Regex::compile(R"(\$[{(][A-Za-z_]|\$[A-Z][A-Z0-9_]|\{%|<%|#\{[A-Za-z]|__[A-Z][A-Z0-9_]*__|)"
                        R"(%[A-Z][A-Z0-9_]{2,}%|@[A-Z][A-Z0-9_]+@|^ENC\[|<(path|secret):)");
    return syntax.matches(text) || hasExternalTemplateAction(text);
}

bool mayBePlaceholder(std::string_view text)
{
    static const Regex pattern = *Regex::compile(
        R"(\{\{|^\$[a-z_]|<[A-Za-z][\w .:/#@-]*>|^[A-Z][A-Z0-9]*([_-][A-Z0-9]+)+$|^\(\(.*\)\)$|^(ref\+|vault:|op://)|)"
        R"((?i:change.?me|replace.?me|your[-_ ]|xxx|placeholder|redacted))");
    return pattern.matches(text) || hasPlaceholder(text);
}

bool isUnquotedPlaceholder(const yaml::Node& node)
{
    if (node.members.size() != 1 || node.members.front().key.members.empty())
        return false;
    return hasExternalTemplateAction("{{" + node.members.front().key.members.front().key.scalar + "}}");
}

bool isTemplateFile(const SourceDocument& document)
{
    static const Regex control = *Regex::compile(R"(\{%|<%|%\{[ ~]|[^\w)]\.(Values|Release)\.)");
    // A variable on its own line or inside brackets makes the YAML invalid.
    static const Regex variable = *Regex::compile(R"((?m)^\s*\$[{A-Z]|^[^#'"\n]*[\[{,]\s*[^\s'"]*\$\{)");
    static const Regex comment = *Regex::compile(R"((?m)^\s*#.*$)");
    const std::string text = comment.replaceAll(document.text, "");
    return control.matches(text) || (!document.root && variable.matches(text)) ||
        ((!document.root || hasMapAsKey(*document.root)) && hasExternalTemplateAction(text));
}

std::vector<Gap> findPlaceholderGaps(const SourceDocument& document, FileRole role)
{
    PlaceholdersByAspect matches;
    YamlKeyPath path;
    if (document.root)
        collectPlaceholders(*document.root, role, document.location.file, path, matches);
    std::vector<Gap> out;
    for (const auto& [aspectAndKey, found] : matches) {
        std::string text = found.key.empty() ? I18n::tr("This file has a placeholder.")
                                             : formatText(I18n::tr("The value of %1 has a placeholder."), {found.key});
        if (found.count > 1)
            text += " " + formatText(I18n::tr("Further values with one: %1."), {std::to_string(found.count - 1)});
        out.push_back({.reason = Gap::Reason::Unknown,
            .aspect = aspectAndKey.first,
            .location = found.location,
            .text = std::move(text),
            .key = std::string(aspectAndKey.second)});
    }
    return out;
}

} // namespace halab::deploy
