#include "deploy/placeholders.h"

#include "base/regex.h"
#include "base/words.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::deploy {

namespace placeholders {

/// Returns true if `text` has a {{ ... }} action that belongs to an external tool, not to an alert or notification
/// template.
bool hasForeignAction(std::string_view text)
{
    constexpr std::size_t actionBytesMax = 1024;
    static const Regex own = *Regex::compile(R"(\$[a-z]|(^|[\s(-])\.|template "|^\W*(end|else)\W*$)");
    static const Regex foreign = *Regex::compile(R"((^|[^\w)])\.(Values|Release|Chart|Env)\b|\$\$|['"`]\{\{)");
    for (auto at = text.find("{{"); at != std::string_view::npos; at = text.find("{{")) {
        text.remove_prefix(at + 2);
        const auto action = text.substr(0, std::min(text.find("}}"), actionBytesMax));
        if (!own.matches(action) || foreign.matches(action))
            return true;
    }
    return false;
}

/// Returns true if any key under `node` is a map, which is how "a: {{ name }}" happens to parse as YAML.
bool hasMapAsKey(const yaml::Node& node)
{
    return std::ranges::any_of(node.items, hasMapAsKey) ||
        std::ranges::any_of(node.members,
            [](const yaml::Member& one) { return one.key.kind == yaml::Node::Kind::Map || hasMapAsKey(one.value); });
}

using Path = std::vector<std::string_view>; ///< The YAML keys from the root down to a value.

/// Returns the aspect that a placeholder at `path` hides in a compose service or manifest, or std::nullopt if other
/// code handles that key. The readers deal with single flags and variables; the keys here hold lists, or names that
/// link objects.
std::optional<Aspect> aspectOfStart(const Path& path)
{
    static const Regex environment = *Regex::compileAnchored("environment|env|env_file|envFrom");
    static const Regex network = *Regex::compileAnchored(
        "ports|port|targetPort|containerPort|published|protocol|networks|network_mode|aliases|hostname|container_name|"
        "serviceName|clusterIP|selector|podSelector|policyTypes|from|to");
    static const Regex anything = *Regex::compileAnchored("kind|apiVersion|spec|metadata|template|containers|deploy|"
                                                          "volumes|volumeMounts|configs|target|mountPath|subPath|"
                                                          "statefulSet|extraArgs");
    const std::string_view last = path.empty() ? "spec" : path.back();
    const std::string_view above = path.size() < 2 ? "" : path[path.size() - 2];
    if (environment.matches(last) || (last == "name" && above == "env"))
        return Aspect::Environment;
    const bool isOfPods = std::ranges::find(path, "template") != path.end() && (last == "labels" || above == "labels");
    const bool isSelector = last == "matchLabels" || above == "matchLabels" || above == "selector";
    if (network.matches(last) || isOfPods || isSelector ||
        (last == "name" && (above == "metadata" || above == "ports")) ||
        (above == "spec" && (last == "ingress" || last == "egress")))
        return Aspect::Network;
    if (anything.matches(last) || above == "statefulSet")
        return Aspect::All;
    static const Regex readElsewhere =
        *Regex::compileAnchored("annotations|args|command|config|data|grafana|rules|stringData");
    const auto isRead = [](std::string_view key) { return readElsewhere.matches(key); };
    return std::ranges::any_of(path, isRead) ? std::nullopt : std::optional(Aspect::Other);
}

/// Returns the aspect hidden by a placeholder in `text`, the value at `path`. Returns std::nullopt if there is no
/// placeholder, or if the server itself interprets that syntax there.
std::optional<Aspect> aspectAt(FileRole role, const Path& path, std::string_view text)
{
    const auto isBelow = [&](std::string_view key) { return std::ranges::find(path, key) != path.end(); };
    // Fast path: there can be many values, and most contain no placeholder characters.
    if (text.find_first_of("${<%@[") == std::string_view::npos && text.find("__") == std::string_view::npos)
        return std::nullopt;
    if (role == FileRole::Rules && isBelow("annotations"))
        return std::nullopt;
    if (role == FileRole::ComposeService || role == FileRole::Manifest) {
        // Compose fills in ${NAME} itself, and Kubernetes $(NAME).
        const bool isOwn = role == FileRole::ComposeService || text.find("$(") != std::string_view::npos;
        return (isOwn ? hasForeignAction(text) : hasPlaceholder(text)) ? aspectOfStart(path) : std::nullopt;
    }
    const bool hasOwnTemplates = isBelow("receivers") ||
        (role == FileRole::Rules && path.size() > 2 && !isBelow("expr")) ||
        (role == FileRole::AlertmanagerConfiguration && isBelow("labels"));
    const bool hasBraces = !hasOwnTemplates && text.find("{{") != std::string_view::npos;
    if (!hasBraces && (!hasPlaceholder(text) || (isBelow("external_labels") && path.size() > 2)))
        return std::nullopt;
    if (role == FileRole::Rules || isBelow("rule_files"))
        return Aspect::Rules;
    if (path.empty() || (path.size() == 1 && path.front() == "global"))
        return Aspect::All;
    if (role == FileRole::AlertmanagerConfiguration) {
        const bool isSetting = isBelow("receivers") && path.size() > 2; // a setting of an integration
        return isBelow("route") || (isBelow("receivers") && !isSetting) ? Aspect::Configuration : Aspect::Other;
    }
    const bool isLogin = isBelow("basic_auth") || isBelow("authorization") || isBelow("oauth2");
    if (isLogin && isBelow("alerting"))
        return Aspect::Other;
    if (isBelow("alerting") || isBelow("external_labels"))
        return Aspect::Configuration;
    return path.front().starts_with("scrape_config") || isBelow("global") ? Aspect::Jobs : Aspect::Other;
}

/// Returns the Gap::key for a placeholder at `path`. A placeholder in the Alertmanager targets does not affect alert
/// labels.
std::string_view keyAt(const Path& path)
{
    const bool isOfEntry = path.size() > 2 && path[0] == "alerting" && path[1] == "alertmanagers";
    return isOfEntry && path[2] != "alert_relabel_configs" ? "alertmanagers" : "";
}

/// The location and YAML key of the first placeholder that hides an aspect, and how many there are in total.
struct Found {
    Place place;
    std::string key;
    int count = 0;
};

/// Keyed by aspect and Gap::key.
using AllFound = std::map<std::pair<Aspect, std::string_view>, Found>;

/// Records all placeholders under `node`, which is at `path`, in `matches`.
void search(const yaml::Node& node, FileRole role, const std::string& file, Path& path, AllFound& all)
{
    const bool isBare = isBarePlaceholder(node);
    if (node.kind == yaml::Node::Kind::Scalar || isBare)
        if (const auto aspect = aspectAt(role, path, isBare ? std::string_view("{{ name }}") : node.scalar))
            if (Found& found = all[{*aspect, *aspect == Aspect::Configuration ? keyAt(path) : ""}]; found.count++ == 0)
                found = {.place = placeOf(node, file), .key = std::string(path.empty() ? "" : path.back()), .count = 1};
    for (const auto& item : node.items)
        search(item, role, file, path, all);
    for (const auto& member : node.members) {
        if (role != FileRole::ComposeService && role != FileRole::Manifest)
            search(member.key, role, file, path, all);
        path.push_back(member.key.text());
        search(member.value, role, file, path, all);
        path.pop_back();
    }
}

} // namespace placeholders

bool hasPlaceholder(std::string_view text)
{
    static const Regex form =
        *Regex::compile(R"(\$[{(][A-Za-z_]|\$[A-Z][A-Z0-9_]|\{%|<%|#\{[A-Za-z]|__[A-Z][A-Z0-9_]*__|)"
                        R"(%[A-Z][A-Z0-9_]{2,}%|@[A-Z][A-Z0-9_]+@|^ENC\[|<(path|secret):)");
    return form.matches(text) || placeholders::hasForeignAction(text);
}

bool mayBePlaceholder(std::string_view text)
{
    static const Regex look = *Regex::compile(
        R"(\{\{|^\$[a-z_]|<[A-Za-z][\w .:/#@-]*>|^[A-Z][A-Z0-9]*([_-][A-Z0-9]+)+$|^\(\(.*\)\)$|^(ref\+|vault:|op://)|)"
        R"((?i:change.?me|replace.?me|your[-_ ]|xxx|placeholder|redacted))");
    return look.matches(text) || hasPlaceholder(text);
}

bool isBarePlaceholder(const yaml::Node& node)
{
    if (node.members.size() != 1 || node.members.front().key.members.empty())
        return false;
    return placeholders::hasForeignAction("{{" + node.members.front().key.members.front().key.scalar + "}}");
}

bool isTemplateFile(const Document& document)
{
    static const Regex control = *Regex::compile(R"(\{%|<%|%\{[ ~]|[^\w)]\.(Values|Release)\.)");
    // A variable on its own line or inside brackets makes the YAML invalid.
    static const Regex variable = *Regex::compile(R"((?m)^\s*\$[{A-Z]|^[^#'"\n]*[\[{,]\s*[^\s'"]*\$\{)");
    static const Regex comment = *Regex::compile(R"((?m)^\s*#.*$)");
    const std::string text = comment.replaceAll(document.text, "");
    return control.matches(text) || (!document.root && variable.matches(text)) ||
        ((!document.root || placeholders::hasMapAsKey(*document.root)) && placeholders::hasForeignAction(text));
}

std::vector<Gap> placeholdersIn(const Document& document, FileRole role)
{
    placeholders::AllFound all;
    placeholders::Path path;
    if (document.root)
        placeholders::search(*document.root, role, document.place.file, path, all);
    std::vector<Gap> out;
    for (const auto& [about, found] : all) {
        std::string text = found.key.empty() ? Words::tr("This file has a placeholder.")
                                             : filled(Words::tr("The value of %1 has a placeholder."), {found.key});
        if (found.count > 1)
            text += " " + filled(Words::tr("Further values with one: %1."), {std::to_string(found.count - 1)});
        out.push_back({.why = Gap::Why::Unknown,
            .aspect = about.first,
            .place = found.place,
            .text = std::move(text),
            .key = std::string(about.second)});
    }
    return out;
}

} // namespace halab::deploy
