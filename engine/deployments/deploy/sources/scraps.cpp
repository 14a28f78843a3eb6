#include "deploy/sources/scraps.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/sources/kubernetes/operator/alertmanager_configs.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using yaml::memberAt, yaml::memberText;

constexpr std::size_t scrapFilesMax = 10, scrapBytesMax = std::size_t{256} * 1024;

/// Parses YAML that HA Lab adds to a scrap.
yaml::Node addedNode(std::string_view text) { return kubernetes::parseSnippetAt(text, yaml::Node{}); }

/// Returns the value of `key`. If it is missing, adds it with the line 0.
yaml::Node& ensureAddedMember(yaml::Node& map, std::string_view key)
{
    const bool isNew = map.find(key) == nullptr;
    yaml::Node& value = yaml::ensureMember(map, key);
    if (isNew)
        value.line = map.members.back().key.line = 0;
    return value;
}

yaml::Node wrapIn(std::string_view key, const yaml::Node& value)
{
    yaml::Node out;
    ensureAddedMember(out, key) = value;
    return out;
}

bool hasAnyKey(const yaml::Node& map, std::initializer_list<std::string_view> keys)
{
    return std::ranges::any_of(keys, [&](std::string_view key) { return memberOf(&map, key) != nullptr; });
}

/// Returns true if a key has a capital letter, as those of an AlertmanagerConfig do, or if a matcher is a mapping.
bool hasResourceSyntax(const yaml::Node& node)
{
    const auto& matchers = itemsOf(memberOf(&node, "matchers"));
    return hasAnyKey(node, {"groupBy", "groupWait", "groupInterval", "repeatInterval", "inhibitRules"}) ||
        (!matchers.empty() && hasAnyKey(matchers.front(), {"name"})) ||
        std::ranges::any_of(node.items, hasResourceSyntax) || std::ranges::any_of(node.members, [](const auto& member) {
            return member.key.scalar.ends_with("Configs") || hasResourceSyntax(member.value);
        });
}

void collectRouteReferences(const yaml::Node& route, std::set<std::string>& receivers, std::set<std::string>& intervals)
{
    receivers.insert(memberText(&route, "receiver"));
    for (const auto* key : {"mute_time_intervals", "active_time_intervals"})
        for (const yaml::Node& name : itemsOf(memberOf(&route, key)))
            intervals.insert(name.scalar);
    for (const yaml::Node& child : itemsOf(memberOf(&route, "routes")))
        collectRouteReferences(child, receivers, intervals);
}

void appendNamed(yaml::Node& list, const std::string& name, std::string_view otherMembers = {})
{
    list.kind = yaml::Node::Kind::Sequence;
    list.items.push_back(addedNode("{name: " + yaml::quoteScalar(name) + std::string(otherMembers) + "}"));
}

/// Adds the sections that a part of an alertmanager.yml lacks. Leaves the sections that it has as they are.
yaml::Node completeRouting(yaml::Node config)
{
    const bool hasReceivers = hasAnyKey(config, {"receivers"});
    std::set<std::string> receivers, intervals;
    collectRouteReferences(ensureAddedMember(config, "route"), receivers, intervals);
    if (receivers.erase(std::string()) > 0 && memberAt(&config, "route.receiver") == nullptr) {
        ensureAddedMember(ensureAddedMember(config, "route"), "receiver") = addedNode("default-of-the-rest");
        appendNamed(ensureAddedMember(config, "receivers"), "default-of-the-rest");
    }
    for (const std::string& name : hasReceivers ? std::set<std::string>() : receivers)
        appendNamed(ensureAddedMember(config, "receivers"), name);
    if (!hasAnyKey(config, {"time_intervals", "mute_time_intervals"}))
        for (const std::string& name : intervals)
            appendNamed(ensureAddedMember(config, "time_intervals"), name, ", time_intervals: [{weekdays: [sunday]}]");
    if (!hasAnyKey(config, {"global"}))
        ensureAddedMember(config, "global") = addedNode("{smtp_smarthost: 'a.example:25', smtp_from: a@a.example, "
                                                        "slack_api_url: 'https://a.example/', opsgenie_api_key: a}");
    return config;
}

/// Converts the spec of an AlertmanagerConfig. Its route becomes a child of an added root, as with the operator.
yaml::Node completeResourceRouting(const yaml::Node& spec)
{
    yaml::Node config = kubernetes::convertAlertmanagerConfig(spec, {});
    if (const yaml::Node* route = memberOf(&config, "route"))
        ensureAddedMember(config, "route") = wrapIn("routes", yaml::makeListNode({*route}));
    return completeRouting(std::move(config));
}

/// Returns the sections of a configuration that `node` holds, if it is only a list, or an item of one.
yaml::Node withEnclosingKeys(const yaml::Node& node)
{
    const yaml::Node& item = node.items.empty() ? node : node.items.front();
    const yaml::Node list = node.items.empty() ? yaml::makeListNode({node}) : node;
    const auto isIntegration = [](const yaml::Member& member) {
        return member.key.scalar.ends_with("_configs") || member.key.scalar.ends_with("Configs");
    };
    if (hasAnyKey(item, {"alert", "record"}) && hasAnyKey(item, {"expr"})) {
        yaml::Node group = addedNode("{name: rules}");
        ensureAddedMember(group, "rules") = list;
        return withEnclosingKeys(group);
    }
    if (hasAnyKey(item, {"rules"}) && hasAnyKey(item, {"name"}))
        return wrapIn("groups", list);
    if (const auto& rules = itemsOf(memberOf(&node, "rules")); !rules.empty() && hasAnyKey(rules.front(), {"expr"}))
        return withEnclosingKeys(*memberOf(&node, "rules"));
    if (hasAnyKey(item, {"job_name"}))
        return wrapIn("scrape_configs", list);
    if (hasAnyKey(item, {"alertmanagers", "alert_relabel_configs"}))
        return wrapIn("alerting", item);
    if (hasAnyKey(item, {"name"}) && std::ranges::any_of(item.members, isIntegration))
        return wrapIn("receivers", list);
    if (hasAnyKey(item, {"source_match", "source_match_re", "source_matchers"}))
        return wrapIn("inhibit_rules", list);
    if (hasAnyKey(item, {"match", "match_re", "matchers"}) && hasAnyKey(item, {"receiver", "routes"}))
        return wrapIn("route", wrapIn("routes", list));
    if (!hasAnyKey(item, {"receiver", "group_by", "group_wait", "repeat_interval"}) &&
        (itemsOf(&item, "routes").empty() || !hasAnyKey(memberOf(&item, "routes")->items.front(), {"receiver"})))
        return node;
    if (!node.items.empty())
        return wrapIn("route", wrapIn("routes", list));
    yaml::Node out, route;
    for (const yaml::Member& member : node.members) { // the route may be followed by other sections
        const bool isSection = member.key.scalar == "receivers" || member.key.scalar == "inhibit_rules";
        (isSection ? out : route).members.push_back(member);
    }
    out.kind = route.kind = yaml::Node::Kind::Map;
    route.line = node.line;
    ensureAddedMember(out, "route") = route;
    return out;
}

std::optional<Scrap> readConfigurationScrap(const yaml::Node& node, const std::string& file)
{
    const yaml::Node root = withEnclosingKeys(node);
    const SourceLocation location = locationOf(node, file);
    if (hasAnyKey(root, {"tests"}))
        return std::nullopt;
    if (!itemsOf(memberOf(&root, "groups")).empty() && hasAnyKey(memberOf(&root, "groups")->items.front(), {"rules"}))
        return Scrap{.kind = Scrap::Kind::Rules, .location = location, .completed = root};
    if (hasAnyKey(root, {"scrape_configs", "rule_files", "alerting"}) ||
        memberAt(&root, "global.scrape_interval") != nullptr || memberAt(&root, "global.external_labels") != nullptr) {
        Scrap out{.kind = Scrap::Kind::PrometheusConfiguration, .location = location, .completed = root};
        if (!hasAnyKey(root, {"rule_files"}))
            ensureAddedMember(out.completed, "rule_files") = addedNode("[rules.yml]");
        return out;
    }
    const yaml::Node* route = memberOf(&root, "route");
    const bool hasRoute = route != nullptr &&
        hasAnyKey(*route, {"receiver", "routes", "group_by", "groupBy", "group_wait", "repeat_interval"});
    const yaml::Node* global = memberOf(&root, "global");
    const bool hasGlobal =
        global != nullptr && hasAnyKey(*global, {"resolve_timeout", "smtp_smarthost", "slack_api_url"});
    if (!hasRoute && !hasGlobal && itemsOf(memberOf(&root, "receivers")).empty() &&
        !hasAnyKey(root, {"inhibit_rules", "inhibitRules"}))
        return std::nullopt;
    if (hasResourceSyntax(root))
        return Scrap{
            .kind = Scrap::Kind::AlertmanagerConfig, .location = location, .completed = completeResourceRouting(root)};
    return Scrap{.kind = Scrap::Kind::Routing, .location = location, .completed = completeRouting(root)};
}

void addResourceScraps(const kubernetes::Manifest& manifest, std::vector<Scrap>& out)
{
    for (const auto& [key, document] : kubernetes::filesOf(manifest))
        if (auto scrap = document.root ? readConfigurationScrap(*document.root, document.location.file) : std::nullopt)
            out.push_back(std::move(*scrap));
    const yaml::Node* spec = memberOf(manifest.root.get(), "spec");
    if (manifest.group != kubernetes::operatorGroup || spec == nullptr)
        return;
    Scrap scrap{.location = manifest.location, .nameSpace = manifest.nameSpace, .labels = manifest.labels};
    if (manifest.kind == "AlertmanagerConfig") {
        scrap.kind = Scrap::Kind::AlertmanagerConfig;
        scrap.completed = completeResourceRouting(*spec);
    } else if (manifest.kind == "PrometheusRule") {
        scrap.kind = Scrap::Kind::RuleResource;
        scrap.completed = *spec;
    } else if (manifest.kind.ends_with("Monitor") || manifest.kind == "Probe" || manifest.kind == "ScrapeConfig") {
        scrap.kind = Scrap::Kind::Monitor;
    } else {
        return;
    }
    out.push_back(std::move(scrap));
}

/// Reads Helm values, or the `spec` of a resource.
std::optional<Scrap> readEnclosingScrap(const yaml::Node& root, const std::string& file)
{
    if (const yaml::Node* spec = memberOf(&root, "spec"))
        return readConfigurationScrap(*spec, file);
    Scrap values{.kind = Scrap::Kind::HelmValues, .location = locationOf(root, file)};
    for (const auto* path : {"alertmanager.config", "config"})
        if (const yaml::Node* config = memberAt(&root, path))
            if (auto scrap = readConfigurationScrap(*config, file); scrap && scrap->kind == Scrap::Kind::Routing)
                values.completed = std::move(scrap->completed);
    const auto isServerSection = [&](std::string_view key) {
        const yaml::Node* section = memberOf(&root, key);
        // Charts name their keys in camel case. Cortex, Mimir and Loki have such a section, too, in snake case.
        const auto isSnakeCase = [](const yaml::Member& member) { return member.key.scalar.contains('_'); };
        return section != nullptr && !section->members.empty() && !hasAnyKey(*section, {"image", "build"}) &&
            std::ranges::none_of(section->members, isSnakeCase);
    };
    const bool areValues =
        !values.completed.isNull() || isServerSection("alertmanager") || isServerSection("prometheus");
    return areValues ? std::optional(std::move(values)) : std::nullopt;
}

/// Replaces the line " ---" with "---". Text that was pasted with an indentation is otherwise valid YAML.
std::string withUnindentedSeparators(const std::string& text)
{
    const std::string indentation = text.substr(0, text.find_first_not_of(' '));
    return joined(splitAt(text, '\n'), "\n",
        [&](const std::string& line) { return line == indentation + "---" ? std::string("---") : line; });
}

} // namespace

std::vector<Scrap> findScraps(const DeploymentInput& input)
{
    std::vector<Scrap> out;
    if (input.files.size() > scrapFilesMax)
        return out;
    DeploymentInput cache;
    for (const auto& [name, text] : input.files) {
        if (!mayHoldYaml(input, name) || text.size() > scrapBytesMax)
            continue;
        cache.files[name] = withUnindentedSeparators(text);
        for (const SourceDocument& document : documentsOf(cache, name)) {
            const auto manifests = kubernetes::manifestsOf(document);
            const std::size_t first = out.size();
            for (const kubernetes::Manifest& manifest : manifests)
                addResourceScraps(manifest, out);
            for (Scrap& scrap : std::span(out).subspan(first))
                scrap.isInManifest = true;
            if (!manifests.empty() || !document.root)
                continue;
            auto scrap = readConfigurationScrap(*document.root, name);
            if (!scrap)
                scrap = readEnclosingScrap(*document.root, name);
            if (scrap)
                out.push_back(std::move(*scrap));
        }
    }
    return out;
}

Gap describeScrap(const Scrap& scrap)
{
    const auto gap = [&](std::string text, std::string missingInput) {
        return Gap{.aspect = ServerAspect::Other,
            .location = scrap.location,
            .text = std::move(text),
            .missingInput = std::move(missingInput)};
    };
    switch (scrap.kind) {
    case Scrap::Kind::Routing:
        return scrap.completed.find("route")->line > 0 && memberOf(&scrap.completed, "receivers")->line > 0
            ? gap(I18n::tr("This is the configuration of an Alertmanager, without its server."),
                  I18n::tr("the Helm values or the manifests of that Alertmanager"))
            : gap(I18n::tr("This is only a part of an Alertmanager's configuration."),
                  I18n::tr("the whole alertmanager.yml"));
    case Scrap::Kind::AlertmanagerConfig:
        return gap(I18n::tr("This is an AlertmanagerConfig, without the Alertmanager that selects it."),
            I18n::tr("the Alertmanager resource: kubectl get alertmanager -A -o yaml"));
    case Scrap::Kind::PrometheusConfiguration:
        return gap(I18n::tr("This is the configuration of a Prometheus or a part of it, without its server."),
            I18n::tr("the whole prometheus.yml, with the file that starts Prometheus"));
    case Scrap::Kind::Rules:
        return gap(I18n::tr("These are rules, without the Prometheus that loads them."),
            I18n::tr("the prometheus.yml that loads them"));
    case Scrap::Kind::RuleResource:
    case Scrap::Kind::Monitor:
        return gap(I18n::tr("This is a resource of the operator, without the Prometheus that selects it."),
            I18n::tr("the Prometheus resource: kubectl get prometheus -A -o yaml"));
    case Scrap::Kind::HelmValues:
        break;
    }
    return gap(I18n::tr("These look like Helm values, but do not show for which chart."),
        I18n::tr("all values of the release: helm get values RELEASE --all -o yaml"));
}

} // namespace halab::deploy
