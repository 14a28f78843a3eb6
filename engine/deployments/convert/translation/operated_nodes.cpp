#include "convert/translation/operated_nodes.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "convert/server_node.h"
#include "deploy/sources/source.h"
#include "deploy/yaml_editor.h"
#include "export/plan.h"
#include "lint/files/loaders.h"
#include "lint/server_facts.h"
#include "prometheus/traits.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::convert {

namespace {

constexpr char operatorConfigFolder[] = "/etc/prometheus/config_out/";

std::string quoteYaml(const std::string& text) { return yaml::quoteScalar(text); }

std::string webHostAndPort(const deploy::DeployedServer& server)
{
    return (server.names.empty() ? server.name : server.names.front()) + ":" + std::to_string(lint::webPortOf(server));
}

std::string formatGlobalSection(const deploy::PrometheusSetup& setup)
{
    std::string out = "global:\n";
    if (setup.scrapeInterval > Duration{})
        out += "  scrape_interval: " + formatDuration(setup.scrapeInterval) + "\n";
    if (setup.evaluationInterval > Duration{})
        out += "  evaluation_interval: " + formatDuration(setup.evaluationInterval) + "\n";
    std::string labels;
    for (const auto& [name, value] : setup.externalLabels)
        labels += "    " + quoteYaml(name) + ": " + quoteYaml(value.value) + "\n";
    return out + (labels.empty() ? "" : "  external_labels:\n" + labels);
}

std::string formatRelabelItem(const prometheus::RelabelConfig& rule)
{
    const prometheus::RelabelConfig defaults;
    std::string out = "  - action: " + std::string(prometheus::relabelActionName(rule.action)) + "\n";
    const auto add = [&](const std::string& key, const std::string& value, const std::string& defaultValue) {
        if (value != defaultValue)
            out += "    " + key + ": " + quoteYaml(value) + "\n";
    };
    if (!rule.sourceLabels.empty())
        out += "    source_labels:\n    - " + joined(rule.sourceLabels, "\n    - ", quoteYaml) + "\n";
    if (rule.modulus != 0)
        out += "    modulus: " + std::to_string(rule.modulus) + "\n";
    add("separator", rule.separator, defaults.separator);
    add("regex", rule.pattern(), defaults.pattern());
    add("target_label", rule.targetLabel, {});
    add("replacement", rule.replacement, defaults.replacement);
    return out;
}

std::string guessedTargetsNote(const deploy::AlertmanagerTargets& entry, const std::vector<std::string>& targets)
{
    return targets.empty()
        ? formatText(I18n::tr("%1: HA Lab cannot tell which Alertmanagers this entry finds. Here it sends no alerts."),
              {formatFileAndLine(entry.location)})
        : formatText(
              I18n::tr("%1: HA Lab cannot tell exactly where this entry sends which alerts. Here they go to: %2."),
              {formatFileAndLine(entry.location), joined(targets)});
}

/// Replaces platform service discovery of Alertmanagers with a static list, because a lab has no platform to query.
/// Applies only if `server` has a single `alertmanagers` entry that relies on such discovery alone. The list has the
/// Alertmanagers of the same site, such as the same Compose project or Kubernetes cluster, or else all.
void replaceAlertmanagerDiscovery(
    const deploy::Deployment& deployment, deploy::DeployedServer& server, ClusterNotes& guesses)
{
    const auto& entries = server.prometheus->alertmanagers;
    const auto isPlatformDiscovery = [](const deploy::SourceValue& discovery) {
        return discovery.value != "file_sd_configs" && discovery.value != "dns_sd_configs";
    };
    const auto usesOnlyPlatform = [&](const deploy::AlertmanagerTargets& entry) {
        return entry.targets.staticTargets.empty() && !entry.targets.discoveryKeys.empty() &&
            std::ranges::all_of(entry.targets.discoveryKeys, isPlatformDiscovery);
    };
    std::vector<std::string> targets;
    const auto alertmanagers = deployment.serversOfKind(deploy::ServerKind::Alertmanager);
    for (const deploy::DeployedServer* alertmanager : alertmanagers)
        if (alertmanager->site == server.site ||
            !std::ranges::contains(alertmanagers, server.site, &deploy::DeployedServer::site))
            targets.push_back(webHostAndPort(*alertmanager));
    if (targets.empty() || entries.size() != 1 || !usesOnlyPlatform(entries.front()))
        return;
    deploy::SourceDocument& document =
        server.files[static_cast<std::size_t>(exports::mainConfigFile(server) - server.files.data())].document;
    auto file = deploy::YamlEditor::open(document.text, document.location.file);
    if (!file)
        return;
    const deploy::YamlPath path{"alerting", "alertmanagers", "0"};
    yaml::Node entry = *file->at(path);
    // The other keys configure discovery and authentication.
    std::erase_if(entry.members, [](const yaml::Member& member) {
        return member.key.text() != "path_prefix" && member.key.text() != "timeout" &&
            member.key.text() != "alert_relabel_configs";
    });
    const std::string retainedYaml = entry.members.empty() ? "" : yaml::toBlockYaml(entry);
    if (!file->set(path, "{static_configs: [{targets: [" + joined(targets, ", ", quoteYaml) + "]}]}", {}) ||
        (!retainedYaml.empty() && !file->addMembers(path, retainedYaml, {})))
        return;
    guesses.emplace_back(guessedTargetsNote(entries.front(), targets));
    document = deploy::makeDocument(edit::textOf(file->lines()), document.location);
    server.prometheus.reset();
}

std::string formatAlertingSection(
    const deploy::Deployment& deployment, const deploy::DeployedServer& server, ClusterNotes& guesses)
{
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const bool hasStaticTargets = std::ranges::any_of(
        setup.alertmanagers, [](const auto& entry) { return !entry.targets.staticTargets.empty(); });
    std::string items;
    for (const deploy::AlertmanagerTargets& entry : setup.alertmanagers) {
        if (!entry.discoveryProblem.empty())
            continue;
        std::vector<std::string> targets;
        targets.reserve(entry.targets.staticTargets.size());
        for (const deploy::SourceValue& target : entry.targets.staticTargets)
            targets.push_back(target.value);
        if (!hasStaticTargets && items.empty())
            for (const deploy::DeployedServer* alertmanager :
                deployment.serversOfKind(deploy::ServerKind::Alertmanager))
                targets.push_back(webHostAndPort(*alertmanager));
        if (!entry.targets.discoveryKeys.empty() || entry.relabelsTargets || !entry.isAlertRelabellingKnown)
            guesses.emplace_back(guessedTargetsNote(entry, targets));
        if (!targets.empty())
            items += "  - path_prefix: " + quoteYaml(entry.pathPrefix.empty() ? "/" : entry.pathPrefix) +
                "\n    static_configs:\n    - targets:\n      - " + joined(targets, "\n      - ", quoteYaml) + "\n";
    }
    const std::string rules = joined(setup.alertRelabelling, "", formatRelabelItem);
    return "alerting:\n" + (rules.empty() ? "" : "  alert_relabel_configs:\n" + rules) +
        (items.empty() ? "" : "  alertmanagers:\n" + items);
}

/// Returns a static scrape config for the servers that one endpoint of a ServiceMonitor or PodMonitor finds.
std::string formatMonitorJob(
    const deploy::Deployment& deployment, const std::string& name, const deploy::MonitorEndpoint& endpoint)
{
    // The server answers in place of its sidecar, which contributes only `up`. An empty page is the cheapest answer.
    const bool isSidecar = endpoint.targets.front().isSidecar;
    std::string path = endpoint.path, groups;
    for (const deploy::MonitorTarget& target : endpoint.targets) {
        const deploy::DeployedServer* server = deployment.server(target.server);
        if (server == nullptr)
            continue;
        if (endpoint.path.empty() || isSidecar)
            path = lint::webPathOf(*server) +
                (isSidecar && server->kind == deploy::ServerKind::Prometheus ? "/federate" : "/metrics");
        groups += "  - targets: [" + quoteYaml(webHostAndPort(*server)) + "]\n    labels:\n";
        for (const auto& [label, value] : target.labels)
            groups += "      " + quoteYaml(std::string(label)) + ": " + quoteYaml(std::string(value)) + "\n";
    }
    const std::string rules =
        isSidecar ? "  - action: drop\n" : joined(endpoint.metricRelabelling, "", formatRelabelItem);
    return "- job_name: " + quoteYaml(name) + "\n  metrics_path: " + quoteYaml(path) + "\n" +
        (endpoint.interval ? "  scrape_interval: " + formatDuration(*endpoint.interval) + "\n" : "") +
        (rules.empty() ? "" : "  metric_relabel_configs:\n" + rules) + "  static_configs:\n" + groups;
}

std::string formatScrapeConfigs(
    const deploy::Deployment& deployment, const deploy::DeployedServer& server, ClusterNotes& notes)
{
    std::string out;
    std::set<std::string> omittedJobs;
    int monitorCount = 0;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
        const auto endpoints = job.monitorEndpoints.value_or(std::vector<deploy::MonitorEndpoint>());
        for (const deploy::MonitorEndpoint& endpoint : endpoints)
            out += formatMonitorJob(
                deployment, "monitor/" + job.name.value + "/" + std::to_string(monitorCount++), endpoint);
        if (endpoints.empty())
            omittedJobs.insert(job.name.value);
    }
    if (!out.empty())
        notes.emplace_back(I18n::tr("Kubernetes removes a deleted pod from the targets. A stopped node stays a target "
                                    "here, with up equal to 0."));
    const auto generatedConfig = std::ranges::find(
        server.operatorGeneratedFiles, operatorConfigFolder + std::string("prometheus.yml"), &deploy::ServerFile::path);
    const yaml::Node* root =
        generatedConfig == server.operatorGeneratedFiles.end() ? nullptr : generatedConfig->document.root.get();
    yaml::Node jobs;
    for (const yaml::Node& job : yaml::itemsOf(yaml::memberOf(root, "scrape_configs"))) {
        const std::string name = deploy::scalarOf(yaml::memberOf(&job, "job_name"), {}).value;
        // Exports replace the monitors with one job of this name.
        if (omittedJobs.erase(name) > 0 || name != "monitoring")
            jobs.items.push_back(job);
    }
    if (!omittedJobs.empty())
        notes.emplace_back(
            formatText(I18n::tr("These jobs and monitors find their targets in Kubernetes, so they are left out: %1."),
                {joinAbbreviated(omittedJobs)}));
    std::string jobsYaml = "\n" + yaml::toBlockYaml(jobs);
    replaceAll(jobsYaml, "\n-\n  ", "\n- ");
    out += jobsYaml.substr(1);
    return out.empty() ? "scrape_configs: []\n" : "scrape_configs:\n" + out;
}

/// Returns a rule file with the alerts that are in `setup` but not in `loaded`. These are a chart's built-in alerts, or
/// the alerts of a rejected file. Alerts with an unknown name or expression are skipped. Returns an empty string if no
/// alerts remain.
std::string formatRemainingRules(const deploy::PrometheusSetup& setup, const deploy::PrometheusSetup& loaded)
{
    std::string rules;
    for (const deploy::AlertRule& alert : setup.alerts) {
        const auto hasSameName = [&](const deploy::AlertRule& rule) { return rule.name.value == alert.name.value; };
        if (!alert.name.known || !alert.expression.known || std::ranges::any_of(loaded.alerts, hasSameName))
            continue;
        rules +=
            "  - alert: " + quoteYaml(alert.name.value) + "\n    expr: " + quoteYaml(alert.expression.value) + "\n";
        if (alert.forDuration && *alert.forDuration > Duration{})
            rules += "    for: " + formatDuration(*alert.forDuration) + "\n";
        if (!alert.labels.empty())
            rules += "    labels:\n";
        for (const auto& [name, value] : alert.labels)
            rules += "      " + quoteYaml(name) + ": " + quoteYaml(value) + "\n";
    }
    return rules.empty() ? rules : "groups:\n- name: alerts\n  rules:\n" + rules;
}

/// Generates prometheus.yml and the rule files for a Prometheus that has no configuration file. Sets --config.file to
/// the generated prometheus.yml.
void generatePrometheusFiles(
    const deploy::Deployment& deployment, deploy::DeployedServer& server, ClusterNotes& notes, ClusterNotes& guesses)
{
    const auto add = [&](const std::string& name, const std::string& text) {
        server.files.push_back({.path = operatorConfigFolder + name,
            .document = deploy::makeDocument(text, {.file = name, .line = 1}),
            .mountLocation = server.location});
    };
    // A lab node has a specific release, and only the features that are explicitly enabled.
    deploy::DeployedServer asNode = server;
    asNode.isOperatorManaged = false;
    asNode.image.clear();
    asNode.version =
        server.version.value_or(deploy::Version{.major = 3, .minor = prometheus::newestRelease().number % 100});
    const std::string emptyText;
    const lint::ServerFileValidator loader(asNode, emptyText);
    deploy::PrometheusSetup loaded;
    for (const deploy::ServerFile& file : server.operatorGeneratedFiles) {
        const bool isRules = yaml::memberOf(file.document.root.get(), "groups") != nullptr;
        if (isRules && !loader.validate(file.document.text, lint::ValidatedFileKind::Rules).empty()) {
            notes.emplace_back(I18n::tr("The rules cannot be loaded as they are written. Here the alerts have no "
                                        "annotations, and recording rules and rules with placeholders are left out."));
        } else if (!file.path.ends_with("/prometheus.yml")) {
            server.files.push_back(file);
            if (isRules)
                deploy::addRules(*file.document.root, file.path, loaded);
        }
    }
    if (const std::string rules = formatRemainingRules(*server.prometheus, loaded); !rules.empty())
        add("further-rules.yml", rules);
    std::string names;
    for (const deploy::ServerFile& file : server.files)
        if (file.path.starts_with(operatorConfigFolder))
            names += "- " + std::string(fileNameOf(file.path)) + "\n";
    add("prometheus.yml",
        "# Generated from the resources of prometheus-operator.\n" + formatGlobalSection(*server.prometheus) + "\n" +
            formatAlertingSection(deployment, server, guesses) + (names.empty() ? "" : "\nrule_files:\n" + names) +
            "\n" + formatScrapeConfigs(deployment, server, notes));
    if (!server.prometheus->remoteWriteLocations.empty())
        notes.emplace_back(I18n::tr("Remote write and the Thanos sidecar are left out."));
    std::erase_if(server.flags, [](const deploy::ServerFlag& flag) { return flag.name == "config.file"; });
    server.flags.push_back(
        {.name = "config.file", .value = {.value = server.files.back().path, .location = server.location}});
    server.prometheus.reset();
}

} // namespace

deploy::Deployment withOperatorFiles(const deploy::Deployment& deployment, ClusterNotes& notes, ClusterNotes& guesses)
{
    deploy::Deployment out = deployment;
    // The pods of a Kubernetes Deployment have no DNS names, but the lists that replace service discovery need some.
    for (deploy::DeployedServer& server : out.servers)
        if (server.kind == deploy::ServerKind::Alertmanager && server.areNamesKnown && server.names.empty())
            server.names = {server.name};
    for (deploy::DeployedServer& server : out.servers) {
        if (server.prometheus && exports::mainConfigFile(server) == nullptr)
            generatePrometheusFiles(deployment, server, notes, guesses);
        else if (!server.operatorGeneratedFiles.empty())
            server.files = server.operatorGeneratedFiles;
        else if (server.prometheus && !deployment.isRunning)
            replaceAlertmanagerDiscovery(deployment, server, guesses);
    }
    deploy::readSetups(out);
    return out;
}

} // namespace halab::convert
