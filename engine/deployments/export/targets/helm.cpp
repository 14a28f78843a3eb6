// Export target "helm": writes values.yaml for kube-prometheus-stack, the most widely used chart.

#include "base/edit/yaml_nodes.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "deploy/upstream_releases.h"
#include "export/configuration/prometheus_edits.h"
#include "export/configuration/reasons.h"
#include "export/documents/markdown.h"
#include "export/documents/shipped_tests.h"
#include "export/targets/embedded_yaml.h"
#include "export/targets/operator_fields.h"
#include "export/targets/operator_translator.h"
#include "export/targets/writers.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

constexpr std::string_view releaseValuesTemplate =
    R"yaml(# For the chart kube-prometheus-stack @CHART@, installed as the release @NAME@.
fullnameOverride: @FULLNAME@
namespaceOverride: @NAMESPACE@
prometheusOperator:
  # Set this to false if your cluster has an operator already.
  enabled: true
  # Keeps this operator away from the servers of others.
  prometheusInstanceSelector: release=@NAME@
  alertmanagerInstanceSelector: release=@NAME@
  thanosRulerInstanceSelector: release=@NAME@

@COMPONENTS@
)yaml";

constexpr std::string_view prometheusValuesTemplate = R"yaml(
prometheus:
  prometheusSpec:
    image: {tag: @VERSION@}
    # The default of the chart is a single server.
    replicas: @REPLICAS@
    @SHARDS@
    # Never two on one node. If your cluster has only one node, use "soft".
    podAntiAffinity: hard
    @ZONES@
    @RESOURCES@
    @SELECTORS@
    @FIELDS@
    # Keeps the samples when the pod is deleted.
    storageSpec:
      volumeClaimTemplate:
        spec:
          @CLAIM@
  @MONITOR@
  @OWN-MONITORS@
  podDisruptionBudget:
    enabled: @BUDGET@
  service:
    # The servers hold slightly different samples. Without affinity, graphs would jump at each refresh.
    sessionAffinity: ClientIP
)yaml";

constexpr std::string_view alertmanagerValuesTemplate = R"yaml(
alertmanager:
  alertmanagerSpec:
    image: {tag: @VERSION@}
    @WHY-THREE@
    replicas: @REPLICAS@
    podAntiAffinity: hard
    @ZONES@
    @RESOURCES@
    # By default, every AlertmanagerConfig of the cluster would add its routes.
    alertmanagerConfigSelector:
      matchLabels: {release: @NAME@}
    @FIELDS@
    storage:
      volumeClaimTemplate:
        spec:
          @CLAIM@
  @MONITOR@
  podDisruptionBudget:
    enabled: @BUDGET@
    minAvailable: @LEAST@
  # Helm merges this into the chart's own configuration, so it sets every key that the chart has a value for.
  config:
)yaml";

constexpr std::string_view targetsConfigMapHeader = R"yaml(
# The target lists that jobs read. Prometheus notices changes by itself.
extraManifests:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: prometheus-@NAME@-targets
  data:
)yaml";

/// The parts that the chart installs unless they are disabled.
constexpr auto chartComponents =
    std::to_array<std::string_view>({"grafana", "kubeStateMetrics", "nodeExporter", "kubernetesServiceMonitors"});

/// The top-level values that decide what the chart's own monitors scrape and which of its alerts exist.
constexpr auto chartAlertingValues = std::to_array<std::string_view>({"commonLabels", "coreDns", "customRules",
    "defaultRules", "kube-state-metrics", "kubeApiServer", "kubeControllerManager", "kubeDns", "kubeEtcd", "kubeProxy",
    "kubeScheduler", "kubeStateMetrics", "kubelet", "kubernetesServiceMonitors", "nodeExporter",
    "prometheus-node-exporter", "prometheus-windows-exporter", "windowsMonitoring"});

/// Returns the user's values if the input is a release of this chart, or nullptr.
const yaml::Node* inputChartValues(const ExportPlan& plan) { return originalSender(plan).platform.chartValues.get(); }

/// Returns values of the input as YAML, without their secrets.
std::string redactedValuesYaml(const ExportPlan& plan, const yaml::Node& values)
{
    return values.isNull() ? "" : redact::Redactor(plan.redactor).redactFile("values.yaml", formatYaml(values));
}

/// Returns the values for the chart's other parts and its rules. They are all off, unless the input is a release of
/// this chart.
yaml::Node componentValues(const ExportPlan& plan)
{
    const yaml::Node disabled = yaml::parseResolvedYaml("enabled: false");
    yaml::Node out;
    if (const yaml::Node* input = inputChartValues(plan)) {
        for (const auto& [key, value] : input->members)
            if (std::ranges::contains(chartAlertingValues, key.scalar))
                ensureMember(out, key.scalar) = value;
            else if (memberText(&value, "enabled") == "false" && key.scalar != "alertmanager" &&
                !key.scalar.starts_with("prometheus"))
                ensureMember(out, key.scalar) = disabled;
    } else {
        out = yaml::parseResolvedYaml("defaultRules: {create: false}");
        for (const std::string_view component : chartComponents)
            ensureMember(out, component) = disabled;
    }
    for (const auto& [name, value] : plan.selection.objectLabels)
        ensureMember(ensureMember(out, "commonLabels"), name) = yaml::makeStringNode(value);
    return out;
}

/// Returns the monitors that the user has written into the values.
std::string ownMonitorsYaml(const ExportPlan& plan)
{
    yaml::Node out;
    for (const std::string key : {"additionalServiceMonitors", "additionalPodMonitors"})
        if (const yaml::Node* monitors = memberAt(inputChartValues(plan), "prometheus." + key))
            ensureMember(out, key) = *monitors;
    return yaml::indentedText(redactedValuesYaml(plan, out), 2);
}

/// Returns the kept selectors in the notation of the chart, which takes an empty value for its default.
std::string prometheusSelectorsYaml(const ExportPlan& plan)
{
    yaml::Node out;
    for (const auto& [key, selector] : plan.selection.selectors.members)
        if (!selector.members.empty())
            ensureMember(out, key.scalar) = selector;
        else if (!key.scalar.ends_with("NamespaceSelector"))
            ensureMember(out, key.scalar + "NilUsesHelmValues") = yaml::parseResolvedYaml("false");
    return out.isNull() ? "" : "# The selectors of your input.\n" + formatYaml(out);
}

std::string escapeHelmTemplate(std::string text)
{
    replaceAll(text, "{{", escapedHelmBraces);
    return text;
}

/// Returns the group's operator fields under the names that the chart has for them.
std::string chartSpecYaml(const ServerGroup& group)
{
    yaml::Node fields = group.operatorFields;
    for (const std::string label : {"replicaExternalLabelName", "prometheusExternalLabelName"})
        if (yaml::memberOf(&fields, label) != nullptr && memberText(&fields, label).empty()) {
            takeMember(fields, label);
            ensureMember(fields, label + "Clear") = yaml::parseResolvedYaml("true");
        }
    if (yaml::Node alerting = takeMember(fields, "alerting"); !alerting.isNull())
        ensureMember(fields, "alertingEndpoints") = takeMember(alerting, "alertmanagers");
    const char* const withoutValue = group.kind == deploy::ServerKind::Prometheus ? "rules" : "enableFeatures";
    if (yaml::Node value = takeMember(fields, withoutValue); !value.isNull())
        ensureMember(ensureMember(fields, "additionalConfig"), withoutValue) = std::move(value);
    return deploy::textOf(embeddableLines({}, fields));
}

/// Returns additionalScrapeConfigs. The chart scrapes its servers itself, so a job for them stays only if a rule needs
/// it.
std::string chartJobsYaml(const ExportPlan& plan, const std::vector<EmbeddedJob>& jobs)
{
    const auto& setup = plan.prometheus.members.front().server->prometheus;
    std::string out;
    for (const EmbeddedJob& job : jobs)
        if (!plan.usesChartMonitors() || !isSelfMonitoringJob(plan, job.node) ||
            (setup && isJobNamedByRules(*setup, job.name)))
            out += deploy::textOf(job.lines);
    return out.empty() ? out : "additionalScrapeConfigs:\n" + out;
}

/// Returns the TLS settings for the chart's ServiceMonitor of `group`, taken from the job that scrapes the group.
std::string chartMonitorYaml(const ServerGroup& group, const std::vector<EmbeddedJob>& jobs)
{
    const std::string& host = group.members.front().host;
    const auto job = std::ranges::find_if(
        jobs, [&](const EmbeddedJob& candidate) { return deploy::textOf(candidate.lines).contains(host); });
    if (!group.web.hasTls || job == jobs.end())
        return {};
    yaml::Node tls = toOperatorTlsConfig(yaml::memberOf(&job->node, "tls_config"));
    if (yaml::memberOf(&tls, "serverName") == nullptr)
        ensureMember(tls, "serverName") = yaml::makeStringNode(host);
    return "  serviceMonitor:\n    scheme: https\n    tlsConfig:\n" + yaml::indentedText(formatYaml(tls), 6);
}

/// Returns the `prometheus` or `alertmanager` section of values.yaml.
deploy::AnnotatedLines programValues(
    const ExportPlan& plan, const ServerGroup& group, const std::vector<EmbeddedJob>& jobs)
{
    if (group.empty())
        return deploy::linesOf(
            "\n# The chart starts one by default.\n" + programName(group.kind) + ":\n  enabled: false\n");
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    deploy::AnnotatedLines out = annotateGeneratedText(fillPlaceholders(
        isPrometheus ? prometheusValuesTemplate : alertmanagerValuesTemplate,
        {{"NAME", plan.platform.name}, {"VERSION", group.release.imageTag()}, {"SHARDS", shardsYaml(group, 4)},
            {"WHY-THREE", yaml::indentedText(threeReplicasComment(group), 4)},
            {"REPLICAS", std::to_string(group.replicaCount())},
            {"ZONES", zoneSpreadYaml(group, plan.platform.selectorOf(group.kind), 4)},
            {"RESOURCES", kubernetesResourcesYaml(group, 4)}, {"CLAIM", claimSpecYaml(group, 10)},
            {"BUDGET", group.size() > 1 ? "true" : "false # it would block every drain of the only pod"},
            {"LEAST", std::to_string(std::max<std::size_t>(group.size(), 2) - 1)},
            {"MONITOR", chartMonitorYaml(group, jobs)}, {"OWN-MONITORS", ownMonitorsYaml(plan)},
            {"SELECTORS", yaml::indentedText(prometheusSelectorsYaml(plan), 4)},
            {"FIELDS",
                yaml::indentedText(
                    escapeHelmTemplate(chartSpecYaml(group) + (isPrometheus ? chartJobsYaml(plan, jobs) : "")), 4)}}));
    if (isPrometheus)
        return out;
    const ConfigFiles& files = group.files.front();
    deploy::AnnotatedLines configuration = files.back().lines;
    std::erase_if(
        configuration, [](const deploy::AnnotatedLine& line) { return line.reason.text == reasons::sharedFile.text; });
    appendLines(out,
        deploy::indented(embeddableLines(configuration, yaml::parseResolvedYaml(deploy::textOf(configuration))), 4));
    if (files.size() > 1)
        out.push_back({.text = "  templateFiles:"});
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        appendLines(out, deploy::indented(fileEntry(files[i].path, files[i].lines), 2));
    return out;
}

/// Returns the values with the rules, and adds the tests of the added ones to `result`. `hasChartRules` means that the
/// chart's own rules watch the servers and send the heartbeat.
deploy::AnnotatedLines ruleValues(const ExportPlan& plan, bool hasChartRules, ExportResult& result)
{
    auto files = collectRuleFiles(plan);
    std::erase_if(files, [&](const EmbeddedRuleFile& file) { return file.isGenerated && hasChartRules; });
    const AddedRules downRule = renderChartDownRule(plan);
    std::set<std::string> names;
    bool hasDownRule = false; // an earlier export may have added it
    for (const EmbeddedRuleFile& file : files) {
        const std::string text = deploy::textOf(file.groups);
        names.insert(file.name);
        hasDownRule = hasDownRule || text == downRule.text ||
            (!file.isGenerated && text.contains("endpoint=\"http-web\"} == 1) <"));
    }
    if (plan.prometheus.size() > 1 && !hasDownRule)
        files.push_back({.name = claimResourceName("servers", names), .groups = deploy::linesOf(downRule.text)});
    for (const EmbeddedRuleFile& file : files)
        if (file.isGenerated || deploy::textOf(file.groups) == downRule.text)
            addRuleTestFile(result, file.name, "rules/" + file.name + ".yml",
                file.isGenerated ? plan.addedRules.front().tests : downRule.tests);
    std::ranges::sort(files, {}, &EmbeddedRuleFile::name);
    deploy::AnnotatedLines out = deploy::linesOf(files.empty() ? "" : "\nadditionalPrometheusRulesMap:\n");
    for (EmbeddedRuleFile& file : files) {
        appendLines(out, deploy::linesOf("  " + quotedForYaml(file.name) + ":\n    groups:\n"));
        appendLines(out, deploy::indented(std::move(file.groups), 4));
    }
    return out;
}

} // namespace

void writeHelm(const ExportPlan& plan, ExportResult& out)
{
    const PlatformTraits& platform = plan.platform;
    const std::string version(deploy::bundles::stackChart.version);
    const yaml::Node components = componentValues(plan);
    const bool hasChartRules = memberText(yaml::memberOf(&components, "defaultRules"), "create") != "false";
    deploy::AnnotatedLines values = deploy::linesOf(fillPlaceholders(releaseValuesTemplate,
        {{"CHART", version}, {"NAME", platform.name}, {"FULLNAME", platform.chartFullName},
            {"NAMESPACE", platform.nameSpace},
            {"COMPONENTS",
                "# The chart's other parts and its own alerts are on only if you had them before.\n" +
                    redactedValuesYaml(plan, components)}}));
    const auto jobs = plan.prometheus.empty() ? std::vector<EmbeddedJob>{} : collectScrapeJobs(plan);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        appendLines(values, programValues(plan, *group, jobs));
    if (!plan.prometheus.empty()) {
        appendLines(values, ruleValues(plan, hasChartRules, out));
        if (const deploy::AnnotatedLines lists = targetFileEntries(plan.prometheus); !lists.empty())
            appendLines(values,
                deploy::linesOf(fillPlaceholders(targetsConfigMapHeader, {{"NAME", platform.name}}) +
                    yaml::indentedText(escapeHelmTemplate(deploy::textOf(lists)), 2)));
        if (plan.usesChartMonitors())
            out.omissionNotes.emplace_back("A fixed list of the servers: the chart discovers them, so `up == 0` does "
                                           "not notice a missing pod. With "
                                           "several replicas, the alert `PrometheusDown` in values.yaml does.");
    }
    out.files.push_back({.path = "values.yaml", .lines = std::move(values)});
    reportDifferingExternalUrls(plan, out);
    out.runbook.prerequisites.emplace_back(
        "Helm 3 or later, and the right to create resource definitions and cluster roles. If the cluster has a "
        "prometheus-operator already, set `prometheusOperator.enabled` to `false` in values.yaml.");
    if (const std::string& former = plan.selection.formerRelease; !former.empty())
        out.runbook.prerequisites.push_back("No other release of this chart named " + markdownCode(former) +
            ". The servers still select the rules and monitors with its label, so they would load the chart's own "
            "twice. "
            "To upgrade that release instead, export again with " +
            markdownCode("--name=" + former) + ".");
    if (memberText(yaml::memberOf(&components, "nodeExporter"), "enabled") != "false")
        out.runbook.prerequisites.emplace_back(
            "A namespace that allows privileged pods, for the chart's node exporter.");
    const std::string release = platform.name +
        " kube-prometheus-stack --repo https://prometheus-community.github.io/helm-charts --version " + version +
        " --namespace " + platform.nameSpace + " --values values.yaml" +
        joined(plan.secretChartValues, "",
            [](const auto& value) { return " --set-file " + quotedForShell(value.first + "=" + value.second); });
    addKubernetesSteps(plan, out,
        {.install = "helm install " + release,
            .update = "helm upgrade " + release,
            .remove = "helm uninstall " + platform.name + " --namespace " + platform.nameSpace});
}

} // namespace halab::exports
