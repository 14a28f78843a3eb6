// Export target "helm": writes values.yaml for kube-prometheus-stack, the most widely used chart.

#include "export/operator_translator.h"
#include "export/reasons.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>
#include <iterator>

namespace halab::deploy {

namespace {

constexpr std::string_view prometheusValuesTemplate =
    R"yaml(# For the chart kube-prometheus-stack @CHART@. Contains the settings for high availability, and your own alerts.
prometheus:
  prometheusSpec:
    image: {tag: @VERSION@}
    # The default of the chart is a single server.
    replicas: @REPLICAS@
    @LABELS@
    # Never two on one node. If your cluster has only one node, use "soft".
    podAntiAffinity: hard
    @ZONES@
    @GLOBAL@
    retention: @RETENTION@
    retentionSize: @SIZE@
    @SECRETS@
    @LISTS@
    @JOBS@
    # Keeps the samples when the pod is deleted.
    storageSpec:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 20Gi}
  podDisruptionBudget:
    enabled: true
  service:
    # The servers hold slightly different samples. Without affinity, graphs would jump at each refresh.
    sessionAffinity: ClientIP

)yaml";

constexpr std::string_view alertmanagerValuesTemplate = R"yaml(alertmanager:
  alertmanagerSpec:
    image: {tag: @VERSION@}
    @WHY-THREE@
    replicas: @REPLICAS@
    podAntiAffinity: hard
    @ZONES@
    retention: @RETENTION@
    @SECRETS@
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 1Gi}
  @TEMPLATES@
  podDisruptionBudget:
    enabled: true
    minAvailable: @LEAST@
  # Your alertmanager.yml. Helm merges it into the chart's own file, which sends no notifications. The inhibition rules
  # of the chart stay. "stringConfig" would not work here: it needs "tplConfig", and then Helm replaces {{ }} in texts.
  config:
)yaml";

/// A Helm values template that disables Prometheus or Alertmanager. The chart starts both by default.
constexpr std::string_view disabledProgramTemplate = R"yaml(# The chart starts one by default.
@PROGRAM@:
  enabled: false

)yaml";

constexpr std::string_view additionalRulesHeader =
    R"yaml(# The chart already has a Watchdog and rules for its own servers.
additionalPrometheusRulesMap:
  high-availability:
    groups:
)yaml";

constexpr std::string_view targetsConfigMapHeader =
    R"yaml(# The target lists that jobs read. Prometheus notices changes by itself.
extraManifests:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: prometheus-ha-targets
  data:
)yaml";

/// Escapes every "{{", because the chart evaluates extraManifests as a template.
AnnotatedLines escapeHelmTemplates(AnnotatedLines lines)
{
    constexpr std::string_view open = "{{", quoted = "{{ \"{{\" }}";
    for (AnnotatedLine& line : lines)
        for (auto at = line.text.find(open); at != std::string::npos; at = line.text.find(open, at + quoted.size()))
            line.text.replace(at, open.size(), quoted);
    return lines;
}

void appendValueLines(AnnotatedLines& to, AnnotatedLines more) { std::ranges::move(more, std::back_inserter(to)); }

/// Rule group that alerts when a Prometheus stops. The chart discovers its servers, so a missing pod has no `up` series
/// that could be 0. The rule therefore counts the running servers. The endpoint filter excludes each pod's config
/// reloader, which the chart scrapes under the same job.
constexpr std::string_view chartPrometheusDownRule = R"yaml(    - name: servers
      rules:
      - alert: PrometheusDown
        expr: count(up{job=~".+-prometheus", endpoint="http-web"} == 1) < @N@
        for: 5m
        labels:
          severity: @SEVERITY@
        annotations:
          summary: "Only {{ $value }} of @N@ Prometheus servers are up."
)yaml";

/// Returns the `prometheus` section of values.yaml. Reports untranslatable settings in `exported`.
AnnotatedLines prometheusValues(const ExportPlan& plan, ExportResult& exported)
{
    const ServerGroup& group = plan.prometheus;
    const OperatorTranslator translator(plan, exported);
    AnnotatedLines jobs; // the chart scrapes its own servers
    for (const OperatorTranslator::Job& job : translator.jobs())
        if (!job.isSelfMonitoring)
            appendValueLines(jobs, job.text);
    return annotateGeneratedText(fillPlaceholders(prometheusValuesTemplate,
        {{"REPLICAS", std::to_string(group.size())}, {"LABELS", indentedText(translator.externalLabelsYaml(), 4)},
            {"ZONES", zoneSpreadYaml(group, "", 4)}, {"GLOBAL", indentedText(translator.intervalsYaml(false), 4)},
            {"RETENTION", retentionTime(group)}, {"SIZE", group.flagValue("storage.tsdb.retention.size", "16GB")},
            {"SECRETS", indentedText(operatorSecretsYaml(plan.prometheusSecrets) + operatorFlagsYaml(group), 4)},
            {"LISTS", targetFileEntries(group).empty() ? "" : "    configMaps: [prometheus-ha-targets]\n"},
            {"JOBS", jobs.empty() ? "" : "    additionalScrapeConfigs:\n" + indentedText(textOf(jobs), 4)},
            {"VERSION", std::string(versions::prometheus)}, {"CHART", std::string(versions::kubePrometheusStack)}}));
}

/// Returns the `alertmanager` section of values.yaml.
AnnotatedLines alertmanagerValues(const ExportPlan& plan)
{
    const ServerGroup& group = plan.alertmanager;
    const ConfigFiles& files = group.files.front();
    std::string templates;
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        templates += "    " + files[i].path + ": |\n" + indentedText(textOf(files[i].lines), 6);
    AnnotatedLines out = annotateGeneratedText(fillPlaceholders(alertmanagerValuesTemplate,
        {{"WHY-THREE", indentedText(threeReplicasComment(group), 4)}, {"REPLICAS", std::to_string(group.size())},
            {"RETENTION", group.flagValue("data.retention", "120h")}, {"ZONES", zoneSpreadYaml(group, "", 4)},
            {"SECRETS", indentedText(operatorSecretsYaml(plan.alertmanagerSecrets) + operatorFlagsYaml(group), 4)},
            {"TEMPLATES", templates.empty() ? "" : "  templateFiles:\n" + templates},
            {"VERSION", std::string(versions::alertmanager)},
            {"LEAST", std::to_string(std::max<std::size_t>(group.size(), 2) - 1)}}));
    AnnotatedLines configuration = files.back().lines;
    if (!configuration.empty() && configuration.front().reason.text == reasons::sharedFile.text)
        configuration.erase(configuration.begin()); // drop the "use the same file" header: a chart has only one
    appendValueLines(out, indented(std::move(configuration), 4));
    return out;
}

} // namespace

void writeHelm(const ExportPlan& plan, ExportResult& out)
{
    AnnotatedLines values;
    if (!plan.prometheus.empty())
        values = prometheusValues(plan, out);
    else
        values = linesOf(fillPlaceholders(disabledProgramTemplate, {{"PROGRAM", "prometheus"}}));
    if (!plan.alertmanager.empty())
        appendValueLines(values, alertmanagerValues(plan));
    else
        appendValueLines(values, linesOf(fillPlaceholders(disabledProgramTemplate, {{"PROGRAM", "alertmanager"}})));
    AnnotatedLines groups =
        plan.prometheus.empty() ? AnnotatedLines{} : indented(collectRuleGroups(plan.prometheus, false), 4);
    const auto isPrometheusDownAlert = [](const AnnotatedLine& line) {
        return line.text.ends_with("- alert: PrometheusDown");
    };
    // an earlier export may already have added the alert
    if (plan.prometheus.size() > 1 && std::ranges::none_of(groups, isPrometheusDownAlert)) {
        groups.resize(groups.empty() ? 0 : groups.size() + 1);
        appendValueLines(groups,
            linesOf(fillPlaceholders(chartPrometheusDownRule,
                {{"N", std::to_string(plan.prometheus.size())}, {"SEVERITY", quotedForYaml(plan.severity)}})));
    }
    if (plan.heartbeatAlert != "Watchdog")
        appendValueLines(values,
            linesOf("\n# Your rules have a heartbeat of their own.\ndefaultRules:\n  disabled:\n    Watchdog: true\n"));
    if (!groups.empty()) {
        values.emplace_back();
        appendValueLines(values, linesOf(additionalRulesHeader));
        appendValueLines(values, std::move(groups));
    }
    if (AnnotatedLines lists = plan.prometheus.empty() ? AnnotatedLines{} : targetFileEntries(plan.prometheus);
        !lists.empty()) {
        if (!values.back().text.empty())
            values.emplace_back();
        appendValueLines(values, linesOf(targetsConfigMapHeader));
        appendValueLines(values, indented(escapeHelmTemplates(std::move(lists)), 2));
    }
    out.trialPlan.prometheusDownAlert = plan.prometheus.size() > 1 ? "PrometheusDown" : "";
    out.files.push_back({.path = "values.yaml", .lines = std::move(values)});
    reportDifferingExternalUrls(plan, out);
    out.omissionNotes.emplace_back(
        "The targets and rules with which the servers watch themselves: the chart has its own. "
        "It discovers its servers, so `up == 0` does not notice a missing pod. The alert "
        "`PrometheusDown` in values.yaml does.");
    addOperatorVerificationSteps(plan, out,
        "helm repo add prometheus-community https://prometheus-community.github.io/helm-charts && "
        "helm upgrade --install monitoring prometheus-community/kube-prometheus-stack --version " +
            std::string(versions::kubePrometheusStack) +
            " --namespace monitoring --create-namespace --values values.yaml",
        "monitoring-kube-prometheus-alertmanager");
}

} // namespace halab::deploy
