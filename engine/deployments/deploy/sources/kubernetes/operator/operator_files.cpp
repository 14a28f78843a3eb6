// Generates the files that prometheus-operator would write for a Prometheus (prometheus.yml, rules and target lists),
// for running it elsewhere. Rules retain their original formatting.

#include "base/yaml_writer.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "deploy/yaml_block.h"
#include "deploy/yaml_editor.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr std::string_view generatedConfigFolder = "/etc/prometheus/config_out/";

/// Returns the original source lines of `node`, or serializes it if they are not available.
std::string sourceTextOf(const ClusterContext& site, const Manifest& manifest, const Node& node)
{
    const auto file = site.input.files.find(manifest.location.file);
    auto block = file == site.input.files.end() ? std::nullopt : extractYamlBlock(file->second, node);
    return block ? *block : toBlockYaml(node);
}

/// Returns true for the self-monitoring rule group that every HA Lab export generates anew.
/// Returns the lines of the first `count` items of an unindented YAML list.
std::string firstItems(const std::string& text, std::size_t count)
{
    std::size_t at = 0, seen = 0;
    while (at < text.size()) {
        if (text[at] == '-' && seen++ == count)
            break;
        at = std::min(text.find('\n', at), text.size() - 1) + 1;
    }
    return text.substr(0, at);
}

/// Removes empty and comment lines from the end of `text`.
std::string trimTrailingComments(const std::string& text)
{
    auto lines = linesOf(text);
    while (!lines.empty() && (lines.back().text.empty() || lines.back().text.starts_with('#')))
        lines.pop_back();
    return edit::textOf(lines);
}

SelectedResource describeResource(const Manifest& manifest, std::string generatedName)
{
    return {.kind = manifest.kind,
        .name = manifest.name,
        .nameSpace = manifest.nameSpace,
        .labels = manifest.labels,
        .root = manifest.root,
        .isFromChart = manifest.document == nullptr,
        .generatedName = std::move(generatedName)};
}

/// Returns a file name for the PrometheusRule `rule` that is not in `files`. A name that is taken gets "-rules"
/// appended, because exports contain these paths. Once that would be too long for a file or a resource, it gets a
/// number.
std::string chooseRuleFileName(
    const Manifest& rule, const Manifest& prometheus, const std::map<std::string, std::string>& files)
{
    constexpr std::size_t nameSizeMax = 240;
    std::string stem = rule.name.substr(rule.name.starts_with(prometheus.name + "-") ? prometheus.name.size() + 1 : 0);
    std::ranges::replace(stem, '/', '-');
    const auto isTaken = [&](const std::string& name) {
        return name == "ha" || name == "prometheus" || name == "alertmanager" || files.contains(name + ".yml");
    };
    std::string name = stem;
    while (isTaken(name) && name.size() <= nameSizeMax)
        name += "-rules";
    if (name.size() > nameSizeMax)
        name = stem;
    for (std::size_t number = files.size() + 1; isTaken(name); ++number)
        name = stem + "-" + std::to_string(number);
    return name + ".yml";
}

/// Returns a rule file for each PrometheusRule that `prometheus` may select, by file name. Group names are unique only
/// within a resource. Omits the chart's built-in rules. The self-monitoring group of an HA Lab export becomes ha.yml.
/// Adds the resources to `selected`.
std::map<std::string, std::string> renderRuleFiles(
    const ClusterContext& site, const Manifest& prometheus, std::vector<SelectedResource>& selected)
{
    std::map<std::string, std::string> out;
    for (const Manifest& manifest : site.cluster.objects) {
        const auto* groups = memberAt(manifest.root.get(), "spec.groups");
        // The chart's built-in rules have no source file.
        const bool isChartBuiltIn = manifest.name == "general.rules" && manifest.document == nullptr;
        if (manifest.kind != "PrometheusRule" || itemsOf(groups).empty() || isChartBuiltIn ||
            selectsResource(site.cluster, prometheus, "rule", manifest) == Tristate::No)
            continue;
        auto text = sourceTextOf(site, manifest, *groups);
        const auto& groupItems = itemsOf(groups);
        const auto exported = std::ranges::find_if(groupItems, isExportedRuleGroup);
        if (exported != groupItems.end()) {
            const auto index = static_cast<std::size_t>(exported - groupItems.begin());
            const auto tail = text.substr(firstItems(text, index + 1).size());
            out["ha.yml"] = std::string(generatedRulesHeader) + "\ngroups:\n" +
                firstItems(text, index + 1).substr(firstItems(text, index).size());
            text = trimTrailingComments(firstItems(text, index)) + tail;
        }
        if (text.empty())
            continue;
        const std::string fileName = chooseRuleFileName(manifest, prometheus, out);
        out[fileName] = "groups:\n" + text;
        selected.push_back(describeResource(manifest, fileName));
    }
    return out;
}

std::string jobNameOf(const Manifest& scrapeConfig)
{
    const std::string name = memberText(memberOf(scrapeConfig.root.get(), "spec"), "jobName");
    return name.empty() ? scrapeConfig.name : name;
}

/// Converts a ScrapeConfig to a scrape job in YAML. Returns an empty string if it uses unsupported fields.
std::string renderScrapeJob(const Manifest& manifest)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> fieldNames{
        {{"scrapeInterval", "scrape_interval"}, {"scrapeTimeout", "scrape_timeout"}, {"metricsPath", "metrics_path"},
            {"scheme", "scheme"}, {"fallbackScrapeProtocol", "fallback_scrape_protocol"}}};
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto isSupported = [](const yaml::Member& member) {
        return member.key.scalar == "jobName" || member.key.scalar == "staticConfigs" ||
            std::ranges::any_of(fieldNames, [&](const auto& mapping) { return mapping.first == member.key.scalar; });
    };
    if (spec == nullptr || !std::ranges::all_of(spec->members, isSupported))
        return {};
    std::string out = "- job_name: " + yaml::quoteScalar(jobNameOf(manifest)) + "\n";
    for (const auto& [field, setting] : fieldNames)
        if (const auto value = memberText(spec, field); !value.empty())
            out += "  " + std::string(setting) + ": " + yaml::quoteScalar(value) + "\n";
    out += "  static_configs:\n";
    for (const Node& group : itemsOf(memberOf(spec, "staticConfigs"))) {
        out += "  - targets:\n";
        for (const Node& target : itemsOf(memberOf(&group, "targets")))
            out += "    - " + yaml::quoteScalar(target.scalar) + "\n";
        const auto labels = stringMapOf(memberOf(&group, "labels"));
        out += labels.empty() ? "" : "    labels:\n";
        for (const auto& [label, value] : labels)
            out += "      " + yaml::quoteScalar(label) + ": " + yaml::quoteScalar(value) + "\n";
    }
    return out;
}

/// Returns the Services in front of a Prometheus or an Alertmanager.
std::vector<const Manifest*> findServerServices(const ClusterContext& site)
{
    const auto isServer = [&](const std::string& name) {
        const DeployedServer* server = site.deployment.server(name);
        return server != nullptr && server->kind != ServerKind::Other;
    };
    std::set<std::string> names;
    for (const ServiceFrontend& frontend : site.deployment.frontends)
        if (std::ranges::any_of(frontend.servers, isServer))
            names.insert(frontend.names.front());
    std::vector<const Manifest*> out;
    for (const Manifest& manifest : site.cluster.objects)
        if (manifest.kind == "Service" && names.contains(manifest.name))
            out.push_back(&manifest);
    return out;
}

/// Returns true if a ServiceMonitor selects one of `services`. Also returns true if the monitor has no selector, like
/// the ServiceMonitors that HA Lab generates for a Helm chart.
bool monitorsAnyOf(const std::vector<const Manifest*>& services, const Manifest& monitor)
{
    const auto* selector = memberAt(monitor.root.get(), "spec.selector");
    return selector == nullptr || std::ranges::any_of(services, [&](const Manifest* service) {
        return selects(selector, service->labels) == Tristate::Yes;
    });
}

std::string renderSelfMonitoringJob(const ClusterContext& site)
{
    std::string out = "- job_name: " + std::string(selfMonitoringJobName) + "\n  static_configs:\n  - targets:\n";
    for (const DeployedServer& server : site.deployment.servers)
        if (server.site == site.cluster.site && server.kind != ServerKind::Other && !server.names.empty())
            out += "    - " + server.names.front() + (server.kind == ServerKind::Prometheus ? ":9090\n" : ":9093\n");
    return out;
}

/// Returns the `scrape_configs` of `prometheus`, and adds the resources behind them to `selected`.
std::string renderScrapeConfigs(
    const ClusterContext& site, const Manifest& prometheus, std::vector<SelectedResource>& selected)
{
    std::string jobs, todoComments;
    bool hasSelfMonitoring = false;
    const auto serverServices = findServerServices(site);
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup)
            continue;
        const bool isJob = manifest.kind == "ScrapeConfig";
        const std::string selectorPrefix = isJob ? "scrapeConfig"
            : manifest.kind == "ServiceMonitor"  ? "serviceMonitor"
            : manifest.kind == "PodMonitor"      ? "podMonitor"
            : manifest.kind == "Probe"           ? "probe"
                                                 : "";
        if (selectorPrefix.empty() ||
            selectsResource(site.cluster, prometheus, selectorPrefix, manifest) == Tristate::No)
            continue;
        const auto job = isJob ? renderScrapeJob(manifest) : std::string();
        selected.push_back(describeResource(manifest, job.empty() ? "" : jobNameOf(manifest)));
        selected.back().watchesServers = manifest.kind == "ServiceMonitor" && monitorsAnyOf(serverServices, manifest);
        if (selected.back().watchesServers)
            hasSelfMonitoring = true;
        else if (job.empty())
            todoComments += "# " + manifest.kind + " " + manifest.name + ": add its targets here.\n";
        jobs += job;
    }
    const auto* additional = memberAt(prometheus.root.get(), "spec.additionalScrapeConfigs");
    const auto* secret = site.cluster.find("Secret", prometheus.nameSpace, memberText(additional, "name"));
    if (additional != nullptr) {
        const auto files = secret != nullptr ? filesOf(*secret) : std::map<std::string, SourceDocument>();
        const auto file = files.find(memberText(additional, "key"));
        if (file != files.end() && file->second.known) {
            jobs += file->second.originalText.empty() ? file->second.text : file->second.originalText;
        } else {
            todoComments += "# Secret " + memberText(additional, "name") + ": add its scrape jobs here.\n";
            selected.push_back({.kind = "Secret", .name = memberText(additional, "name")});
        }
    }
    if (hasSelfMonitoring)
        jobs = renderSelfMonitoringJob(site) + jobs;
    return todoComments + (jobs.empty() ? "scrape_configs: []\n" : "scrape_configs:\n" + jobs);
}

std::string renderExternalLabels(const Node* spec, const std::string& pod)
{
    std::string out;
    for (const auto& [name, value] : memberOf(spec, "externalLabels") != nullptr
            ? memberOf(spec, "externalLabels")->members
            : std::vector<yaml::Member>())
        out += "    " + yaml::quoteScalar(name.scalar) + ": " + yaml::quoteScalar(value.scalar) + "\n";
    const auto* replica = spec == nullptr ? nullptr : spec->find("replicaExternalLabelName");
    const std::string name = replica == nullptr ? "prometheus_replica" : replica->scalar;
    if (!name.empty())
        out += "    " + name + ": " + pod + "\n";
    return out.empty() ? out : "  external_labels:\n" + out;
}

std::string renderGlobalSection(const Node* spec)
{
    const auto line = [&](std::string_view field, const std::string& setting, const std::string& defaultValue) {
        const auto configured = memberText(spec, field);
        const auto value = configured.empty() ? defaultValue : configured;
        return value.empty() ? std::string() : "  " + setting + ": " + value + "\n";
    };
    return "global:\n" + line("scrapeInterval", "scrape_interval", "30s") +
        line("scrapeTimeout", "scrape_timeout", {}) + line("evaluationInterval", "evaluation_interval", "30s");
}

ServerFile makeGeneratedFile(const Manifest& manifest, std::string path, const std::string& text)
{
    return {.path = std::move(path),
        .document = makeDocument(text, {.file = manifest.location.file, .line = 1}),
        .mountLocation = manifest.location};
}

/// Adds the files of `spec.configMaps`, from which scrape jobs may read their targets.
void addConfigMapFiles(const ClusterContext& site, const Manifest& prometheus, std::vector<ServerFile>& files)
{
    for (const Node& name : itemsOf(memberAt(prometheus.root.get(), "spec.configMaps")))
        if (const auto* map = site.cluster.find("ConfigMap", prometheus.nameSpace, name.scalar))
            for (const auto& [key, document] : filesOf(*map))
                files.push_back({.path = "/etc/prometheus/configmaps/" + name.scalar + "/" + key,
                    .document = document,
                    .mountLocation = prometheus.location});
}

} // namespace

void addOperatorFiles(ClusterContext& site)
{
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.kind != "Prometheus")
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        std::vector<ServerFile> sharedFiles;
        std::string rest;
        const auto selected = std::make_shared<std::vector<SelectedResource>>();
        for (const auto& [name, rules] : renderRuleFiles(site, manifest, *selected)) {
            sharedFiles.push_back(makeGeneratedFile(manifest, std::string(generatedConfigFolder) + name, rules));
            rest += (rest.empty() ? "\nrule_files:\n- " : "- ") + yaml::quoteScalar(name) + "\n";
        }
        addConfigMapFiles(site, manifest, sharedFiles);
        rest += "\n" + renderScrapeConfigs(site, manifest, *selected);
        for (DeployedServer& server : site.deployment.servers) {
            if (server.site != site.cluster.site || server.kind != ServerKind::Prometheus ||
                server.location != nameLocation(manifest))
                continue;
            const auto pod = server.environment["POD_NAME"].value;
            server.platform.selectedResources = selected;
            server.operatorGeneratedFiles = sharedFiles;
            server.operatorGeneratedFiles.push_back(
                makeGeneratedFile(manifest, std::string(generatedConfigFolder) + "prometheus.yml",
                    renderGlobalSection(spec) + renderExternalLabels(spec, pod) + rest));
        }
    }
}

} // namespace halab::deploy::kubernetes
