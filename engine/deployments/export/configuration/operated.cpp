// Gives operator-managed servers the files and flags that the operator would generate. An export starts from these, and
// compares its own resources with its input through them.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/sources/source.h"
#include "export/plan.h"
#include "export/targets/embedded_yaml.h"
#include "export/targets/operator_fields.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::exports {

namespace {

constexpr std::string_view serviceDiscoveryTemplate = R"(kubernetes_sd_configs: [{role: endpoints}]
relabel_configs:
- source_labels: [__meta_kubernetes_namespace, __meta_kubernetes_service_name, __meta_kubernetes_@PORT@]
  regex: @REGEX@
  action: keep
)";

/// Returns the settings with which Prometheus finds the pods behind an entry of `alerting.alertmanagers`.
yaml::Node alertmanagerDiscoveryOf(const yaml::Node& endpoint, const std::vector<deploy::SourceValue>& knownPods)
{
    if (!knownPods.empty())
        return yaml::parseResolvedYaml("static_configs:\n- targets:\n" +
            joined(knownPods, "",
                [](const deploy::SourceValue& pod) { return "  - " + yaml::quoteScalar(pod.value) + "\n"; }));
    const std::string nameSpace = memberText(&endpoint, "namespace");
    return yaml::parseResolvedYaml(fillPlaceholders(serviceDiscoveryTemplate,
        {{"PORT",
             deploy::kubernetes::numberOf(yaml::memberOf(&endpoint, "port")) ? "pod_container_port_number"
                                                                             : "endpoint_port_name"},
            {"REGEX",
                yaml::quoteScalar((nameSpace.empty() ? ".+" : nameSpace) + ";" + memberText(&endpoint, "name") + ";" +
                    memberText(&endpoint, "port"))}}));
}

void completeAlertingSettings(const deploy::PrometheusSetup& setup, const yaml::Node& spec, yaml::Node& settings)
{
    auto entries = yaml::itemsOf(memberAt(&settings, "alerting.alertmanagers"));
    const auto& endpoints = yaml::itemsOf(memberAt(&spec, "alerting.alertmanagers"));
    for (std::size_t i = 0; i < std::min(entries.size(), setup.alertmanagers.size()); ++i)
        deploy::kubernetes::mergePatch(
            entries[i], alertmanagerDiscoveryOf(endpoints[i], setup.alertmanagers[i].targets.staticTargets));
    const auto& moreEntries = yaml::itemsOf(yaml::memberOf(&spec, "additionalAlertManagerConfigs"));
    entries.append_range(moreEntries);
    auto rules = yaml::itemsOf(yaml::memberOf(&spec, "additionalAlertRelabelConfigs"));
    const yaml::Node* label = yaml::memberOf(&spec, "replicaExternalLabelName");
    if (const std::string name = label != nullptr ? label->scalar : "prometheus_replica"; !name.empty())
        rules.insert(
            rules.begin(), yaml::parseResolvedYaml("regex: " + yaml::quoteScalar(name) + "\naction: labeldrop"));
    if (!rules.empty())
        ensureMember(ensureMember(settings, "alerting"), "alert_relabel_configs") =
            yaml::makeListNode(std::move(rules));
    if (!entries.empty())
        ensureMember(ensureMember(settings, "alerting"), "alertmanagers") = yaml::makeListNode(std::move(entries));
}

/// Moves the flags and the TLS settings from `settings` to the server.
void applyOperatorFlags(yaml::Node& settings, deploy::DeployedServer& server)
{
    const auto add = [&](const std::string& name, const std::string& value) {
        server.flags.push_back({.name = name, .value = {.value = value, .location = server.location}});
    };
    const yaml::Node flags = takeMember(settings, "flags");
    for (const auto& [key, value] : flags.members) {
        if (server.flag(key.scalar) != nullptr || (value.scalar.empty() && value.items.empty()))
            continue;
        if (value.scalar != "false")
            add(key.scalar, value.scalar == "true" ? "" : value.scalar + joined(value.items, ",", &yaml::Node::scalar));
        else if (key.scalar == "storage.tsdb.wal-compression") // the only switch that is on by default
            add("no-" + key.scalar, "");
    }
    for (const SecurityFileKind& kind : securityFileKinds) {
        const yaml::Node content = takeMember(settings, kind.name);
        const std::string path = "/etc/" + programName(server.kind) + "/web_config/" + std::string(kind.name) + ".yml";
        std::erase_if(server.flags, [&](const deploy::ServerFlag& flag) {
            return flag.name == kind.flag && (flag.value.origin() == deploy::ValueOrigin::Default || !content.isNull());
        });
        if (content.isNull())
            continue;
        add(std::string(kind.flag), path);
        server.files.push_back({.path = path,
            .document = deploy::makeDocument(formatYaml(content), {.file = server.location.file}),
            .mountLocation = server.location});
    }
}

/// Records the variables of the server's container, and the fields and chart values that nothing else reads.
void readRemainingFields(yaml::Node spec, deploy::DeployedServer& server)
{
    const std::string program = programName(server.kind);
    auto& others = server.platform.others;
    for (yaml::Node container : yaml::itemsOf(yaml::memberOf(&spec, "containers"))) {
        const std::string name = takeMember(container, "name").scalar;
        const yaml::Node variables = name == program ? takeMember(container, "env") : yaml::Node{};
        for (const yaml::Node& variable : variables.items)
            server.environment[memberText(&variable, "name")] = {.value = memberText(&variable, "value"),
                .location = server.location,
                .known = yaml::memberOf(&variable, "value") != nullptr};
        if (!container.members.empty())
            others["container " + name] = yaml::canonicalYaml(container);
    }
    std::erase_if(spec.members, [](const yaml::Member& member) { // these have become flags and settings
        const std::string& key = member.key.scalar;
        return (key == "additionalArgs" || key.starts_with("additionalAlert")) && !member.value.items.empty();
    });
    server.platform.readOthers(withoutMappedFields(server.kind, std::move(spec)),
        "containers replicas image version resources configSecret additionalScrapeConfigs alertingEndpoints "
        "replicaExternalLabelName prometheusExternalLabelName");
    if (!server.platform.chartValues)
        return;
    yaml::Node values = *server.platform.chartValues;
    const std::string prefix = "chart value ";
    server.platform.readOthers(
        values, "prometheus alertmanager additionalPrometheusRulesMap additionalPrometheusRules", prefix);
    server.platform.readOthers(takeMember(values, program),
        "enabled config stringConfig templateFiles " + program + "Spec", prefix + program + ".");
}

Status resolveOperatorServer(deploy::DeployedServer& server)
{
    if (!server.operatorGeneratedFiles.empty())
        server.files = server.operatorGeneratedFiles;
    yaml::Node spec = *server.platform.operatorSpec;
    if (const yaml::Node more = takeMember(spec, "additionalConfig"); !more.members.empty())
        deploy::kubernetes::mergePatch(spec, more);
    yaml::Node settings = fromOperatorFields(server.kind, spec);
    applyOperatorFlags(settings, server);
    readRemainingFields(spec, server);
    if (server.prometheus)
        completeAlertingSettings(*server.prometheus, spec, settings);
    const deploy::ServerFile* main = mainConfigFile(server);
    for (deploy::ServerFile& file : server.files) {
        deploy::SourceDocument& document = file.document;
        std::string text = document.text;
        if (&file == main && document.root) {
            // The user's lines in chart values have comments, but lack the defaults of the chart.
            auto editor =
                deploy::YamlEditor::open(document.originalText.empty() ? text : document.originalText, file.path);
            HALAB_TRY(editor);
            HALAB_TRY(addMissingMembers(*editor, server.prometheus ? settings : *document.root, {}));
            text = deploy::textOf(editor->lines());
        }
        if (server.platform.chartValues && server.prometheus &&
            yaml::memberOf(document.root.get(), "groups") == nullptr)
            replaceAll(text, escapedHelmBraces, "{{");
        if (text != document.text)
            document = deploy::makeDocument(text, document.location);
    }
    return {};
}

/// Turns `storage.tsdb.retention` of prometheus.yml into the flags that it overrides (Prometheus 3.13,
/// cmd/prometheus/main.go).
void applyRetentionSettings(deploy::DeployedServer& server)
{
    const deploy::ServerFile* main = server.kind == deploy::ServerKind::Prometheus ? mainConfigFile(server) : nullptr;
    for (const std::string key : {"time", "size"}) {
        const std::string name = "storage.tsdb.retention." + key;
        const yaml::Node* value = main != nullptr ? memberAt(main->document.root.get(), name) : nullptr;
        if (value == nullptr)
            continue;
        std::erase_if(server.flags, [&](const deploy::ServerFlag& flag) { return flag.name == name; });
        server.flags.push_back({.name = name, .value = deploy::scalarOf(value, main->document.location.file)});
    }
}

/// On real servers, the reader's mock for the chart's jobs would scrape every port of every pod.
void removeMockChartJob(deploy::DeployedServer& server)
{
    for (deploy::ServerFile& file : server.files) {
        if (&file != mainConfigFile(server))
            continue;
        yaml::Node root = yaml::parseResolvedYaml(file.document.text);
        if (std::erase_if(ensureMember(root, "scrape_configs").items, deploy::kubernetes::isMockChartJob) > 0)
            file.document = deploy::makeDocument(formatYaml(root), file.document.location);
    }
}

} // namespace

Result<deploy::Deployment> withoutOperator(deploy::Deployment deployment)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        if (server.platform.operatorSpec)
            HALAB_TRY(resolveOperatorServer(server));
        if (server.syntax == deploy::ServerSyntax::PrometheusChart)
            removeMockChartJob(server);
        applyRetentionSettings(server);
    }
    return deployment;
}

} // namespace halab::exports
