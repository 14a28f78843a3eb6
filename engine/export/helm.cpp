// Export target "helm": writes values.yaml for kube-prometheus-stack, the most widely used chart.

#include "export/operators_words.h"
#include "export/reasons.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>
#include <iterator>

namespace halab::deploy {

namespace helm_detail {

constexpr std::string_view prometheus =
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

constexpr std::string_view alertmanager = R"yaml(alertmanager:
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

/// Disables Prometheus or Alertmanager. The chart starts both by default.
constexpr std::string_view none = R"yaml(# The chart starts one by default.
@PROGRAM@:
  enabled: false

)yaml";

constexpr std::string_view rules = R"yaml(# The chart already has a Watchdog and rules for its own servers.
additionalPrometheusRulesMap:
  high-availability:
    groups:
)yaml";

constexpr std::string_view targets = R"yaml(# The target lists that jobs read. Prometheus notices changes by itself.
extraManifests:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: prometheus-ha-targets
  data:
)yaml";

/// Escapes every "{{", because the chart evaluates extraManifests as a template.
Lines withoutTemplates(Lines lines)
{
    constexpr std::string_view open = "{{", quoted = "{{ \"{{\" }}";
    for (Line& line : lines)
        for (auto at = line.text.find(open); at != std::string::npos; at = line.text.find(open, at + quoted.size()))
            line.text.replace(at, open.size(), quoted);
    return lines;
}

void append(Lines& to, Lines more) { std::ranges::move(more, std::back_inserter(to)); }

/// Rule group that alerts when a Prometheus stops. It counts the running servers, because the chart discovers them and
/// a missing pod has no `up` series that could be 0. It filters by endpoint, because the chart scrapes each pod's
/// config reloader under the same job.
constexpr std::string_view stops = R"yaml(    - name: servers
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
Lines prometheusValues(const Plan& plan, Export& written)
{
    const Fleet& fleet = plan.prometheus;
    const OperatorsWords words(plan, written);
    Lines jobs; // the chart scrapes its own servers
    for (const OperatorsWords::Job& job : words.jobs())
        if (!job.isOfPair)
            append(jobs, job.text);
    return explained(fillBlanks(prometheus,
        {{"REPLICAS", std::to_string(fleet.size())}, {"LABELS", indentedText(words.labels(), 4)},
            {"ZONES", zoneSpread(fleet, "", 4)}, {"GLOBAL", indentedText(words.intervals(false), 4)},
            {"RETENTION", retentionTime(fleet)}, {"SIZE", fleet.argument("storage.tsdb.retention.size", "16GB")},
            {"SECRETS", indentedText(secretsList(plan.prometheusSecrets) + additionalArguments(fleet), 4)},
            {"LISTS", targetLists(fleet).empty() ? "" : "    configMaps: [prometheus-ha-targets]\n"},
            {"JOBS", jobs.empty() ? "" : "    additionalScrapeConfigs:\n" + indentedText(textOf(jobs), 4)},
            {"VERSION", std::string(versions::prometheus)}, {"CHART", std::string(versions::kubePrometheusStack)}}));
}

/// Returns the `alertmanager` section of values.yaml.
Lines alertmanagerValues(const Plan& plan)
{
    const Fleet& fleet = plan.alertmanager;
    const ConfigFiles& files = fleet.files.front();
    std::string templates;
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        templates += "    " + files[i].path + ": |\n" + indentedText(textOf(files[i].lines), 6);
    Lines out = explained(fillBlanks(alertmanager,
        {{"WHY-THREE", indentedText(whyThree(fleet), 4)}, {"REPLICAS", std::to_string(fleet.size())},
            {"RETENTION", fleet.argument("data.retention", "120h")}, {"ZONES", zoneSpread(fleet, "", 4)},
            {"SECRETS", indentedText(secretsList(plan.alertmanagerSecrets) + additionalArguments(fleet), 4)},
            {"TEMPLATES", templates.empty() ? "" : "  templateFiles:\n" + templates},
            {"VERSION", std::string(versions::alertmanager)},
            {"LEAST", std::to_string(std::max<std::size_t>(fleet.size(), 2) - 1)}}));
    Lines configuration = files.back().lines;
    if (!configuration.empty() && configuration.front().reason.says == reasons::oneFile.says)
        configuration.erase(configuration.begin()); // drop the "use the same file" header: a chart has only one
    append(out, indented(std::move(configuration), 4));
    return out;
}

} // namespace helm_detail

void writeHelm(const Plan& plan, Export& out)
{
    namespace detail = helm_detail;
    Lines values;
    if (!plan.prometheus.empty())
        values = detail::prometheusValues(plan, out);
    else
        values = linesOf(fillBlanks(detail::none, {{"PROGRAM", "prometheus"}}));
    if (!plan.alertmanager.empty())
        detail::append(values, detail::alertmanagerValues(plan));
    else
        detail::append(values, linesOf(fillBlanks(detail::none, {{"PROGRAM", "alertmanager"}})));
    Lines groups = plan.prometheus.empty() ? Lines{} : indented(ruleGroups(plan.prometheus, false), 4);
    const auto isOurs = [](const Line& line) { return line.text.ends_with("- alert: PrometheusDown"); };
    // an earlier export may already have added the alert
    if (plan.prometheus.size() > 1 && std::ranges::none_of(groups, isOurs)) {
        groups.resize(groups.empty() ? 0 : groups.size() + 1);
        detail::append(groups,
            linesOf(fillBlanks(detail::stops,
                {{"N", std::to_string(plan.prometheus.size())}, {"SEVERITY", quotedForYaml(plan.severity)}})));
    }
    if (plan.heartbeatAlert != "Watchdog")
        detail::append(values,
            linesOf("\n# Your rules have a heartbeat of their own.\ndefaultRules:\n  disabled:\n    Watchdog: true\n"));
    if (!groups.empty()) {
        values.emplace_back();
        detail::append(values, linesOf(detail::rules));
        detail::append(values, std::move(groups));
    }
    if (Lines lists = plan.prometheus.empty() ? Lines{} : targetLists(plan.prometheus); !lists.empty()) {
        if (!values.back().text.empty())
            values.emplace_back();
        detail::append(values, linesOf(detail::targets));
        detail::append(values, indented(detail::withoutTemplates(std::move(lists)), 2));
    }
    out.trial.stopAlert = plan.prometheus.size() > 1 ? "PrometheusDown" : "";
    out.files.push_back({.path = "values.yaml", .lines = std::move(values)});
    tellOwnUrls(plan, out);
    out.leftOut.emplace_back("The targets and rules with which the servers watch themselves: the chart has its own. "
                             "It discovers its servers, so `up == 0` does not notice a missing pod. The alert "
                             "`PrometheusDown` in values.yaml does.");
    addOperatorsProofs(plan, out,
        "helm repo add prometheus-community https://prometheus-community.github.io/helm-charts && "
        "helm upgrade --install monitoring prometheus-community/kube-prometheus-stack --version " +
            std::string(versions::kubePrometheusStack) +
            " --namespace monitoring --create-namespace --values values.yaml",
        "monitoring-kube-prometheus-alertmanager");
}

} // namespace halab::deploy
