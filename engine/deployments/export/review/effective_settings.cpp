#include "export/review/effective_settings.h"

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/charts.h"
#include "export/file_index.h"
#include "export/plan.h"
#include "lint/server_facts.h"
#include "prometheus/config/skip_unsupported.h"
#include "redact/field.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::exports {

namespace {

std::string summarizeYaml(const yaml::Node& node)
{
    std::set<std::string> members;
    for (const auto& [key, value] : node.members)
        members.insert(key.scalar + ": " + summarizeYaml(value));
    if (!members.empty())
        return "{" + joined(members) + "}";
    return node.items.empty() ? std::string(node.text()) : "[" + joined(node.items, ", ", summarizeYaml) + "]";
}

/// Returns what identifies a list item when others are added around it, or an empty string.
std::string identifyListItem(const std::string& list, const yaml::Node& item)
{
    if (list.ends_with("relabel_configs") || list == "inhibit_rules")
        return summarizeYaml(item);
    for (const char* key : {"job_name", "alert", "record", "name", "matchers", "match", "match_re", "receiver"})
        if (const yaml::Node* value = yaml::memberOf(&item, key))
            return summarizeYaml(*value);
    return {};
}

/// Returns whether leaving the setting out would mean the same.
bool isNeutralSetting(const EffectiveSetting& setting)
{
    static const std::map<std::string, std::string> defaults{{"scheme", "http"}, {"path_prefix", "/"},
        {"api_version", "v2"}, {"metrics_path", "/metrics"}, {"--log.level", "info"}, {"--log.format", "logfmt"},
        {"--storage.tsdb.wal-compression", "on"}};
    const auto found = defaults.find(setting.name);
    return found != defaults.end() && found->second == setting.value;
}

EffectiveSetting toEffectiveSetting(const std::string& name, const yaml::Node& node, const redact::ConfigField& field)
{
    EffectiveSetting out{.name = name, .isOrdered = name == "routes" || name.ends_with("relabel_configs")};
    if (node.members.empty() && (node.items.empty() || node.items.front().kind != yaml::Node::Kind::Map)) {
        const auto duration = deploy::durationOf(&node);
        out.value = duration && *duration > Duration{} ? formatDuration(*duration) : trimSpace(summarizeYaml(node));
        return out;
    }
    std::map<std::string, int> counts;
    for (const yaml::Node& item : node.items) {
        std::string identity = identifyListItem(name, item);
        if (const int count = ++counts[identity]; identity.empty() || count > 1)
            identity += "#" + std::to_string(count);
        out.children.push_back(toEffectiveSetting(identity, item, field));
    }
    for (const auto& [key, value] : node.members) {
        // A secret means the same inline and in a file, wherever that file is.
        const bool isFile = field.holdsSettings() && key.scalar.ends_with("_file") && !key.scalar.ends_with("log_file");
        const std::string setting = key.scalar.substr(0, key.scalar.size() - (isFile ? 5 : 0));
        const auto child = field.child(setting);
        if (isFile ||
            (name != "targets" && !value.scalar.empty() &&
                child.isSecret(value.scalar, redact::RedactionScope::Recognized)))
            out.children.push_back({.name = setting, .value = std::string(secretPlaceholder), .isHidden = true});
        else if (auto converted = toEffectiveSetting(setting, value, child); !isNeutralSetting(converted) &&
                 (name == "targets" || !converted.value.empty() || !converted.children.empty()))
            out.children.push_back(std::move(converted));
    }
    return out;
}

EffectiveSetting makeSettingSection(const std::string& name, const std::map<std::string, std::string>& values)
{
    EffectiveSetting out{.name = name};
    for (const auto& [key, value] : values)
        out.children.push_back({.name = key, .value = value});
    std::erase_if(out.children, isNeutralSetting);
    return out;
}

/// Converts a setting of a platform, about which nothing is known. Each value gets the name that tells whether it is a
/// secret: that of its variable, or of the option before it.
EffectiveSetting toPlatformSetting(const std::string& name, const yaml::Node& node)
{
    EffectiveSetting out{.name = name, .value = node.scalar};
    for (const auto& [key, value] : node.members)
        out.children.push_back(toPlatformSetting(key.scalar, value));
    if (std::ranges::all_of(node.items, [](const yaml::Node& item) { return item.kind == yaml::Node::Kind::Scalar; })) {
        if (out.children.empty() && node.kind != yaml::Node::Kind::Scalar)
            out.value =
                node.kind == yaml::Node::Kind::Map ? "{}" : "[" + joined(node.items, " ", &yaml::Node::scalar) + "]";
        return out;
    }
    for (const yaml::Node& item : node.items) {
        const std::string itemName = memberText(&item, "name");
        const bool isNew = !itemName.empty() && !std::ranges::contains(out.children, itemName, &EffectiveSetting::name);
        yaml::Node content = item;
        if (isNew)
            takeMember(content, "name");
        if (content.members.size() == 1 && content.members.front().key.scalar == "value")
            content = takeMember(content, "value");
        out.children.push_back(
            toPlatformSetting(isNew ? itemName : "#" + std::to_string(out.children.size() + 1), content));
    }
    return out;
}

/// Converts values in the form of canonicalYaml().
EffectiveSetting makePlatformSection(const std::string& name, const std::map<std::string, std::string>& values)
{
    EffectiveSetting out{.name = name};
    for (const auto& [key, text] : values) {
        const auto value = yaml::load(text, {}, yaml::Dialect::GoV2);
        out.children.push_back(
            value ? toPlatformSetting(key, *value) : EffectiveSetting{.name = key, .value = text, .isHidden = true});
    }
    return out;
}

std::map<std::string, std::string> effectiveFlagsOf(const deploy::DeployedServer& server)
{
    // These say where a server finds itself and its files, which is the platform's business.
    static constexpr auto platformFlags =
        std::to_array<std::string_view>({"like", "config.file", "storage.path", "storage.tsdb.path", "web.config.file",
            "cluster.tls-config", "cluster.listen-address", "cluster.advertise-address", "cluster.peer-name"});
    std::map<std::string, std::set<std::string>> values;
    for (const deploy::ServerFlag& flag : server.flags)
        for (const std::string& value : splitAt(flag.value.value, flag.name == "enable-feature" ? ',' : '\n'))
            if (!std::ranges::contains(platformFlags, flag.name) && value != "expand-external-labels" &&
                value != prometheus::skipUnsupportedFeature)
                values[flag.name == "storage.tsdb.retention" ? flag.name + ".time" : flag.name].insert(
                    value.empty() ? "on" : value);
    std::map<std::string, std::string> out;
    for (const auto& [name, set] : values)
        out["--" + name] = joined(set);
    out["--web.route-prefix"] = lint::webPathOf(server) + "/";
    if (server.kind == deploy::ServerKind::Prometheus)
        out.try_emplace("--storage.tsdb.retention.time", values.contains("storage.tsdb.retention.size") ? "0" : "15d");
    else
        out.try_emplace("--data.retention", "120h");
    return out;
}

/// Returns the published ports, Services, Ingresses and proxies through which clients reach the server.
std::map<std::string, std::string> entryPointsOf(
    const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    std::map<std::string, std::string> out;
    for (const deploy::PublishedPort& port : server.publishedPorts)
        out[(port.address.empty() ? "port " : port.address + ":") +
            std::to_string(port.hostPort != 0 ? port.hostPort : port.port)];
    for (const deploy::ServiceFrontend& frontend : deployment.frontends)
        if (!frontend.names.empty() && std::ranges::contains(frontend.servers, server.name) &&
            frontend.names.front() != server.name)
            out[frontend.names.front()];
    return out;
}

void addPlatformSettings(
    const deploy::Deployment& deployment, const deploy::DeployedServer& server, EffectiveSetting& out)
{
    static constexpr auto identityVariables = std::to_array<std::string_view>(
        {"ARGS", "HOSTNAME", "POD_IP", "POD_NAME", "REPLICA", deploy::zoneVariable, debianReleaseVariable});
    std::map<std::string, std::string> variables;
    for (const auto& [name, variable] : server.environment)
        if (!std::ranges::contains(identityVariables, name))
            variables[name] = variable.value;
    std::map<std::string, std::string> storage{{"size", server.storage.claimSize},
        {"class", server.storage.storageClass},
        {"temporary", server.storage.outlivesServer == deploy::Tristate::No ? "yes" : ""}};
    std::erase_if(storage, [](const auto& entry) { return entry.second.empty(); });
    out.children.insert(out.children.end(),
        {makeSettingSection("flags", effectiveFlagsOf(server)), makeSettingSection("environment variables", variables),
            makeSettingSection("resources", server.platform.resources), makeSettingSection("volume", storage),
            makeSettingSection("ports, Services and Ingresses", entryPointsOf(deployment, server)),
            makePlatformSection("platform settings", server.platform.others)});
    if (!server.image.empty())
        out.children.push_back({.name = "image", .value = server.image});
}

} // namespace

const yaml::Node& EffectiveSettingsReader::parse(const deploy::ServerFile& file)
{
    const auto [entry, isNew] = m_parsedFiles.try_emplace(file.document.text);
    if (isNew)
        entry->second = yaml::parseResolvedYaml(m_redactor.redactFile(file.path, file.document.text));
    return entry->second;
}

void EffectiveSettingsReader::resolveTargets(const deploy::DeployedServer& server, yaml::Node& job)
{
    auto groups = takeMember(job, "static_configs").items;
    const yaml::Node lists = takeMember(job, "file_sd_configs");
    for (const yaml::Node& list : lists.items)
        for (const yaml::Node& pattern : yaml::itemsOf(yaml::memberOf(&list, "files")))
            for (const deploy::ServerFile* file :
                ServerFileIndex(server, mainConfigFile(server)).findMatches(pattern.scalar))
                groups.append_range(parse(*file).items);
    std::map<std::string, std::set<std::string>> labelsByAddress;
    for (yaml::Node& group : groups) {
        const std::string labels = summarizeYaml(takeMember(group, "labels"));
        for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&group, "targets")))
            labelsByAddress[target.scalar].insert(labels);
    }
    yaml::Node& targets = ensureMember(job, "targets");
    for (const auto& [address, labels] : labelsByAddress)
        targets.members.push_back({yaml::makeStringNode(address), yaml::makeStringNode(joined(labels))});
}

yaml::Node EffectiveSettingsReader::resolveConfiguration(const deploy::DeployedServer& server)
{
    const deploy::ServerFile* main = mainConfigFile(server);
    yaml::Node root = main != nullptr ? parse(*main) : yaml::Node{};
    if (server.kind == deploy::ServerKind::Alertmanager) {
        deploy::kubernetes::addDefaults(root,
            yaml::parseResolvedYaml(
                "{global: {resolve_timeout: 5m}, route: {group_wait: 30s, group_interval: 5m, repeat_interval: 4h}}"));
        return root;
    }
    deploy::kubernetes::addDefaults(
        root, yaml::parseResolvedYaml("global: {scrape_interval: 1m, evaluation_interval: 1m}"));
    yaml::Node& retention = ensureMember(ensureMember(ensureMember(root, "storage"), "tsdb"), "retention");
    takeMember(retention, "time"); // withoutOperator() has made flags of these
    takeMember(retention, "size");
    const ServerFileIndex index(server, main);
    const auto include = [&](std::string_view patternsKey, std::string_view listKey, std::string_view section) {
        const yaml::Node patterns = takeMember(root, patternsKey);
        std::set<const deploy::ServerFile*> seen;
        for (const yaml::Node& pattern : patterns.items)
            for (const deploy::ServerFile* file : index.findMatches(pattern.scalar))
                for (const yaml::Node& item :
                    yaml::itemsOf(seen.insert(file).second ? yaml::memberOf(&parse(*file), listKey) : nullptr))
                    ensureMember(root, section).items.push_back(item);
    };
    include("rule_files", "groups", "rule groups");
    include("scrape_config_files", "scrape_configs", "scrape_configs");
    // Groups of several files may have one name, and the order of the files means nothing.
    std::ranges::stable_sort(ensureMember(root, "rule groups").items, {}, [](const yaml::Node& group) {
        const auto& rules = yaml::itemsOf(yaml::memberOf(&group, "rules"));
        return rules.empty() ? std::string() : identifyListItem("rules", rules.front());
    });
    if (server.isOperatorManaged && server.prometheus) // the reader adds a job in place of the servers' ServiceMonitors
        std::erase_if(ensureMember(root, "scrape_configs").items, [&](const yaml::Node& job) {
            return std::ranges::none_of(server.prometheus->jobs,
                [&](const deploy::ScrapeJob& real) { return real.name.value == memberText(&job, "job_name"); });
        });
    for (yaml::Node& job : ensureMember(root, "scrape_configs").items)
        resolveTargets(server, job);
    for (yaml::Node& entry : ensureMember(ensureMember(root, "alerting"), "alertmanagers").items)
        resolveTargets(server, entry);
    if (const auto labels = server.prometheus ? lint::externalLabelsOf(server) : std::nullopt)
        for (const auto& [name, value] : *labels)
            ensureMember(ensureMember(ensureMember(root, "global"), "external_labels"), name) =
                yaml::makeStringNode(m_redactor.redactValue(server.name, name, value));
    return root;
}

EffectiveSetting EffectiveSettingsReader::read(
    const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    yaml::Node root = resolveConfiguration(server);
    const yaml::Node patterns = takeMember(root, "templates");
    std::set<std::string> templates;
    for (const yaml::Node& pattern : patterns.items)
        for (const deploy::ServerFile* file :
            ServerFileIndex(server, mainConfigFile(server)).findMatches(pattern.scalar))
            templates.insert(trimSpace(m_redactor.redactFile(file->path, file->document.text)));
    for (const SecurityFileKind& kind : securityFileKinds)
        if (const deploy::ServerFile* file = fileNamedByFlag(server, kind.flag))
            ensureMember(root, "--" + std::string(kind.flag)) = parse(*file);
        else if (const deploy::SourceValue* path = server.flag(kind.flag))
            ensureMember(root, "--" + std::string(kind.flag)) = yaml::makeStringNode(path->value);
    EffectiveSetting out = toEffectiveSetting({}, root, {});
    out.children.push_back({.name = "templates", .value = joined(templates, ""), .isHidden = true});
    if (server.isOperatorManaged && server.prometheus) {
        std::map<std::string, std::string> monitors;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            monitors[job.name.value] = job.canonicalSettings;
        for (const yaml::Node& job : ensureMember(root, "scrape_configs").items) // these are compared in detail
            monitors.erase(memberText(&job, "job_name"));
        out.children.push_back(makePlatformSection("monitor resources", monitors));
    }
    addPlatformSettings(deployment, server, out);
    if (const deploy::ServerFile* main = mainConfigFile(server))
        for (EffectiveSetting& section : out.children)
            for (EffectiveSetting& setting : section.children)
                setting.isDefault = (section.name == "global" || section.name == "route") &&
                    yaml::memberOf(yaml::memberOf(main->document.root.get(), section.name), setting.name) == nullptr;
    return out;
}

std::string EffectiveSettingsReader::describeValue(const EffectiveSetting& setting, const std::string& path)
{
    if (setting.isHidden)
        return setting.value == secretPlaceholder ? std::string(shownSecret) : "";
    if (!setting.children.empty())
        return "{" + joined(setting.children, ", ", [&](const EffectiveSetting& child) {
            const std::string value = describeValue(child, path + "." + child.name);
            return value.empty() ? child.name : child.name + ": " + value;
        }) + "}";
    // The value may also be that of a variable, whose name is judged more strictly than that of a setting.
    const bool isVariable = std::ranges::none_of(setting.name, [](char c) { return c >= 'a' && c <= 'z'; });
    return m_displayRedactor.redactValue(
        {}, isVariable ? "environment." + setting.name : path, m_secrets.replaceDistinctiveIn(setting.value));
}

} // namespace halab::exports
