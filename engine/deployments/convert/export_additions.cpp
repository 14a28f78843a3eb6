#include "convert/export_additions.h"

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "deploy/paths.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::convert {

namespace {

/// Replaces the member `key` of `to` with that of `from`, or removes it if `from` has none.
void moveYamlMember(yaml::Node& from, yaml::Node& to, std::string_view key)
{
    (void)yaml::takeMember(to, key);
    if (from.find(key) != nullptr)
        yaml::ensureMember(to, key) = yaml::takeMember(from, key);
}

/// Returns the exported prometheus.yml with the design's own Alertmanagers, alert relabelling and external labels.
yaml::Node mergePrometheusConfig(yaml::Node designed, yaml::Node exported)
{
    moveYamlMember(designed, exported, "alerting");
    yaml::Node global = yaml::takeMember(designed, "global");
    if (exported.find("global") != nullptr)
        moveYamlMember(global, yaml::ensureMember(exported, "global"), "external_labels");
    return exported;
}

/// Returns the design's alertmanager.yml with the exported routes, and with the receivers that the export adds.
yaml::Node mergeAlertmanagerConfig(yaml::Node designed, yaml::Node exported)
{
    moveYamlMember(exported, designed, "route");
    for (yaml::Node& receiver : yaml::takeMember(exported, "receivers").items) {
        auto& own = yaml::ensureMember(designed, "receivers").items;
        const auto nameOf = [](const yaml::Node& node) { return yaml::memberText(&node, "name"); };
        if (!std::ranges::contains(own, nameOf(receiver), nameOf))
            own.push_back(std::move(receiver));
    }
    return designed;
}

void addExportedFiles(lab::NodeSpec& node, const deploy::DeployedServer& server, const exports::ConfigFiles& files)
{
    const deploy::ServerFile& main = *exports::mainConfigFile(server);
    const bool isPrometheus = server.kind == deploy::ServerKind::Prometheus;
    const auto setFile = [&](const std::string& path, const std::string& text) {
        node.files[path] = node.originalFiles[path] = text;
        node.sources.try_emplace(path, fileNameOf(path));
    };
    const auto merge = isPrometheus ? mergePrometheusConfig : mergeAlertmanagerConfig;
    setFile(main.path,
        yaml::formatYaml(merge(
            yaml::parseResolvedYaml(main.document.text), yaml::parseResolvedYaml(deploy::textOf(files.back().lines)))));
    for (const exports::ExportedFile& file : files)
        if (isPrometheus && &file != &files.back())
            setFile(deploy::resolvePath(folderOf(main.path), file.path), deploy::textOf(file.lines));
}

void useExportedRelease(lab::NodeSpec& node, const exports::ExportRelease& release)
{
    if (release.source == exports::ExportRelease::Source::Input)
        return;
    std::erase_if(node.arguments, [](const std::string& argument) { return argument.starts_with("--like="); });
    node.arguments.push_back(
        "--like=" + std::to_string(release.version.major) + "." + std::to_string(release.version.minor));
}

} // namespace

std::vector<lab::NodeSpec> withExportAdditions(std::vector<lab::NodeSpec> nodes, const deploy::Deployment& design)
{
    exports::ExportOptions options;
    options.heartbeatUrl = assumedHeartbeatUrl;
    const auto plan = exports::makeExportPlan(design, exports::platformTraitsOf(*exports::findExportTarget("compose")),
        options, redact::Redactor({.scope = redact::RedactionScope::Recognized}));
    if (!plan)
        return nodes;
    for (const exports::ServerGroup* group : {&plan->prometheus, &plan->alertmanager})
        for (std::size_t i = 0; i < group->size(); ++i) {
            const deploy::DeployedServer& server = *group->members[i].server;
            lab::NodeSpec& node = *std::ranges::find(nodes, server.name, &lab::NodeSpec::name);
            addExportedFiles(node, server, group->filesOf(i));
            useExportedRelease(node, group->release);
        }
    return nodes;
}

} // namespace halab::convert
