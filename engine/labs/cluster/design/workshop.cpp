#include "cluster/design/workshop.h"

#include "base/durations.h"
#include "base/edit/yaml_editor.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"
#include "conf/high_availability/alertmanager.yml.h"
#include "conf/high_availability/prometheus.yml.h"
#include "conf/high_availability/rules.yml.h"
#include "settings/recommended_settings.h"

#include <algorithm>

namespace halab::lab {

namespace {

using namespace edit;

constexpr char prometheusConfigPath[] = "/etc/prometheus/prometheus.yml", rulesPath[] = "/etc/prometheus/rules.yml",
               alertmanagerConfigPath[] = "/etc/alertmanager/alertmanager.yml";

std::vector<std::string> webAddressesOf(const std::vector<NodeSpec>& nodes, std::initializer_list<NodeKind> kinds)
{
    std::vector<std::string> out;
    for (const NodeKind kind : kinds)
        for (const NodeSpec& node : nodes)
            if (node.kind == kind)
                out.push_back(webAddressOf(node));
    return out;
}

/// Edits the YAML list at the path `list` so that it holds exactly `targets`. This replaces the targets of the default
/// (workshop) configuration.
void setTargets(YamlEditor& file, const YamlPath& list, const std::vector<std::string>& targets)
{
    for (const std::string& target : targets)
        if (!std::ranges::contains(file.at(list)->items, target, &yaml::Node::scalar))
            (void)file.addItem(list, "- " + target + "\n", {});
    for (std::size_t i = 0; file.at(list) && i < file.at(list)->items.size();) {
        if (std::ranges::contains(targets, file.at(list)->items[i].scalar))
            ++i;
        else if (!file.removeItem(list / i, {}))
            return;
    }
}

std::string prometheusConfigFor(const std::vector<NodeSpec>& nodes)
{
    auto file = YamlEditor::open(embedded::conf_high_availability_prometheus_yml, "prometheus.yml");
    if (!file)
        return std::string(embedded::conf_high_availability_prometheus_yml);
    const YamlPath managers{"alerting", "alertmanagers", "0", "static_configs", "0", "targets"};
    const YamlPath scraped{"scrape_configs", "0", "static_configs", "0", "targets"};
    const auto targets = webAddressesOf(nodes, {NodeKind::Target});
    setTargets(*file, managers, webAddressesOf(nodes, {NodeKind::Alertmanager}));
    setTargets(*file, scraped, webAddressesOf(nodes, {NodeKind::Prometheus, NodeKind::Alertmanager}));
    std::string job = "\n- job_name: app\n  static_configs:\n  - targets:\n";
    for (const std::string& target : targets)
        job += "    - " + target + "\n";
    if (!targets.empty())
        (void)file->addItem({"scrape_configs"}, job, {});
    return edit::textOf(file->lines());
}

std::string alertmanagerConfigFor(const std::vector<NodeSpec>& nodes)
{
    std::string text(embedded::conf_high_availability_alertmanager_yml);
    const auto receiver = std::ranges::find(nodes, NodeKind::Receiver, &NodeSpec::kind);
    auto file = YamlEditor::open(text, "alertmanager.yml");
    if (!file || receiver == nodes.end())
        return text;
    (void)file->replace(
        {"receivers", "0", "webhook_configs", "0", "url"}, "http://" + webAddressOf(*receiver) + "/", {});
    return edit::textOf(file->lines());
}

void addNodeFile(NodeSpec& node, const std::string& path, std::string text)
{
    node.sources[path] = "conf/" + path.substr(path.rfind('/') + 1);
    node.originalFiles[path] = node.files[path] = std::move(text);
}

} // namespace

NodeSpec workshopNode(NodeKind kind, const std::vector<NodeSpec>& others)
{
    const auto& info = kindOf(kind);
    NodeSpec node;
    node.kind = kind;
    node.name = info.firstNodeName;
    node.webPort = info.webPort;
    if (kind == NodeKind::Prometheus) {
        node.publish = {{9090, 9090}};
        node.arguments = {"--config.file=/etc/prometheus/prometheus.yml", workshopReleaseFlag(kind),
            "--storage.tsdb.path=/prometheus"};
        auto clusterNodes = others;
        if (!std::ranges::contains(clusterNodes, node.name, &NodeSpec::name))
            clusterNodes.insert(clusterNodes.begin(), node);
        addNodeFile(node, prometheusConfigPath, prometheusConfigFor(clusterNodes));
        addNodeFile(node, rulesPath, std::string(embedded::conf_high_availability_rules_yml));
    } else if (kind == NodeKind::Alertmanager) {
        node.publish = {{9093, 9093}};
        node.arguments = {"--config.file=/etc/alertmanager/alertmanager.yml", workshopReleaseFlag(kind),
            "--storage.path=/alertmanager"};
        addNodeFile(node, alertmanagerConfigPath, alertmanagerConfigFor(others));
    } else if (kind == NodeKind::Receiver) {
        node.publish = {{8080, 8080}};
    }
    if (!info.targetFlag.empty())
        for (const auto& address : webAddressesOf(others, {NodeKind::Alertmanager}))
            node.arguments.push_back(formatFlagArgument(std::string(info.targetFlag), address));
    return node;
}

NodeSpec unlinkedWorkshopNode(NodeKind kind, const std::string& name)
{
    NodeSpec node = workshopNode(kind, {});
    node.name = name;
    if (kind == NodeKind::Prometheus)
        addNodeFile(node, prometheusConfigPath, prometheusConfigFor({node}));
    if (kind != NodeKind::Alertmanager)
        return node;
    if (auto file = YamlEditor::open(node.files.at(alertmanagerConfigPath), "alertmanager.yml")) {
        (void)file->removeMember({"receivers", "0", "webhook_configs"});
        renameReceiver(*file, file->at({"route", "receiver"})->scalar, "unlinked");
        addNodeFile(node, alertmanagerConfigPath, edit::textOf(file->lines()));
    }
    return node;
}

void useRealIntervals(NodeSpec& node)
{
    const bool isPrometheus = node.kind == NodeKind::Prometheus;
    if (!isPrometheus && node.kind != NodeKind::Alertmanager)
        return;
    const std::string path = isPrometheus ? prometheusConfigPath : alertmanagerConfigPath;
    auto file = YamlEditor::open(node.files.at(path), path);
    if (!file)
        return;
    const auto set = [&](const YamlPath& key, Duration value) { (void)file->set(key, formatDuration(value), {}); };
    if (isPrometheus) {
        set({"global", "scrape_interval"}, deploy::recommended::scrapeInterval);
        set({"global", "scrape_timeout"}, deploy::recommended::scrapeTimeout);
    } else {
        set({"route", "group_wait"}, deploy::recommended::groupWait);
        set({"route", "group_interval"}, deploy::recommended::groupInterval);
        set({"route", "repeat_interval"}, deploy::recommended::repeatInterval);
    }
    addNodeFile(node, path, edit::textOf(file->lines()));
}

void useRecommendedSettings(NodeSpec& node)
{
    if (node.kind == NodeKind::Alertmanager)
        setFlagValues(node, "like", {alertmanager::likeFlagValue(deploy::recommended::alertmanagerRelease)});
    if (node.kind != NodeKind::Prometheus)
        return;
    setFlagValues(node, "like", {prometheus::likeFlagValue(deploy::recommended::prometheusRelease)});
    const std::string member = "evaluation_interval: " + formatDuration(deploy::recommended::evaluationInterval) + "\n";
    if (auto file = YamlEditor::open(node.files.at(prometheusConfigPath), prometheusConfigPath);
        file && file->addMembers({"global"}, member, {}))
        addNodeFile(node, prometheusConfigPath, edit::textOf(file->lines()));
}

void useRealAlertLabels(NodeSpec& node, const std::string& urgentSeverity)
{
    const auto set = [&](const std::string& path, const YamlPath& key, const std::string& value) {
        if (auto file = YamlEditor::open(node.files.at(path), path); file && file->set(key, value, {}))
            addNodeFile(node, path, edit::textOf(file->lines()));
    };
    if (node.kind == NodeKind::Prometheus)
        set(rulesPath, {"groups", "0", "rules", "0", "labels", "severity"}, urgentSeverity);
    else if (node.kind == NodeKind::Alertmanager)
        set(alertmanagerConfigPath, {"route", "group_by"}, "['alertname', 'job']");
}

} // namespace halab::lab
