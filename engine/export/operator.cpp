// Export target "operator": writes custom resources for prometheus-operator.

#include "export/operator_translator.h"
#include "export/reasons.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

constexpr std::string_view alertmanagerResourceTemplate =
    R"yaml(# The operator sets the peers, the advertised address and the cluster label by itself.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: ha
  namespace: monitoring
spec:
  version: @VERSION@
  @WHY-THREE@
  replicas: @REPLICAS@
  configSecret: alertmanager-ha
  @SECRETS@
  @MORE@
  # Must be longer than every repeat_interval. Otherwise forgotten notifications are sent again.
  retention: @RETENTION@
  @WRITABLE@
  affinity:
    podAntiAffinity:
      # Never two on one node. With fewer than three nodes, use two replicas or
      # preferredDuringSchedulingIgnoredDuringExecution.
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: alertmanager, alertmanager: ha}
  @ZONES@
  resources:
    requests: {cpu: 10m, memory: 64Mi}
    limits: {memory: 256Mi}
  # Keeps silences and the notification log when the pods are deleted.
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests: {storage: 1Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: alertmanager-ha
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: alertmanager, alertmanager: ha}
---
# Contains alertmanager.yml. An AlertmanagerConfig would not work here: it adds a namespace matcher to each route, and
# these alerts have no namespace.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-ha
  namespace: monitoring
stringData:
)yaml";

constexpr std::string_view prometheusResourceTemplate = R"yaml(apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: ha
  namespace: monitoring
spec:
  version: @VERSION@
  # @WHO@
  replicas: @REPLICAS@
  @GLOBAL@
  retention: @RETENTION@
  retentionSize: @SIZE@
  @ALERTING@
  @SECRETS@
  @LISTS@
  @JOBS@
  serviceAccountName: prometheus-ha
  @WRITABLE@
  ruleSelector:
    matchLabels: {prometheus: ha}
  scrapeConfigSelector:
    matchLabels: {prometheus: ha}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/name: prometheus, prometheus: ha}
  @ZONES@
  # A new server has time to scrape and evaluate before the next one stops.
  minReadySeconds: 120
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 2Gi}
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests: {storage: 20Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: prometheus-ha
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus, prometheus: ha}
---
)yaml";

/// The pods' securityContext as YAML. It makes new volumes writable: they belong to root, but Prometheus and
/// Alertmanager run as a non-root user.
constexpr std::string_view podSecurityContext =
    R"yaml(  # Makes the volumes writable for the server, which does not run as root.
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    runAsGroup: 65534
    fsGroup: 65534
    seccompProfile: {type: RuntimeDefault}
)yaml";

constexpr std::string_view prometheusRuleHeader = R"yaml(apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: ha
  namespace: monitoring
  labels: {prometheus: ha}
spec:
  groups:
)yaml";

constexpr std::string_view serviceAccountManifests = R"yaml(---
# Prometheus needs these rights to find the Alertmanagers behind alertmanager-operated.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus-ha
  namespace: monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prometheus-ha
  namespace: monitoring
rules:
- apiGroups: [""]
  resources: [services, endpoints, pods]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prometheus-ha
  namespace: monitoring
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus-ha}
subjects:
- {kind: ServiceAccount, name: prometheus-ha, namespace: monitoring}
)yaml";

/// Converts a job name into a valid Kubernetes resource name.
std::string toResourceName(std::string_view job)
{
    std::string out;
    for (const char c : job)
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            out += c;
        else if (c >= 'A' && c <= 'Z')
            out += static_cast<char>(c - 'A' + 'a');
        else if (!out.empty() && out.back() != '-')
            out += '-';
    while (out.ends_with('-'))
        out.pop_back();
    return out.empty() ? "job" : out.substr(0, 60);
}

std::string renderScrapeConfig(const OperatorTranslator::Job& job, const std::string& name)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 4> keyMapping{
        {{"scrape_interval", "scrapeInterval"}, {"scrape_timeout", "scrapeTimeout"}, {"metrics_path", "metricsPath"},
            {"scheme", "scheme"}}};
    std::string out = "apiVersion: monitoring.coreos.com/v1alpha1\nkind: ScrapeConfig\nmetadata:\n  name: " + name +
        "\n  namespace: monitoring\n  labels: {prometheus: ha}\nspec:\n  jobName: " + quotedForYaml(job.name) + "\n";
    for (const auto& [prometheusKey, operatorKey] : keyMapping)
        if (const yaml::Node* value = job.node->find(prometheusKey))
            out += "  " + std::string(operatorKey) + ": " + quotedForYaml(value->scalar) + "\n";
    out += "  staticConfigs:\n";
    const yaml::Node* configs = job.node->find("static_configs");
    for (std::size_t i = 0; configs != nullptr && i < configs->items.size(); ++i) {
        out += "  - targets:\n";
        if (const yaml::Node* targets = configs->items[i].find("targets"))
            for (const yaml::Node& target : targets->items)
                out += "    - " + quotedForYaml(target.scalar) + "\n";
        const yaml::Node* labels = configs->items[i].find("labels");
        out += labels != nullptr ? "    labels:\n" : "";
        for (std::size_t k = 0; labels != nullptr && k < labels->members.size(); ++k)
            out += "      " + quotedForYaml(labels->members[k].key.scalar) + ": " +
                quotedForYaml(labels->members[k].value.scalar) + "\n";
    }
    return out + "---\n";
}

void appendManifestLines(AnnotatedLines& to, AnnotatedLines more) { std::ranges::move(more, std::back_inserter(to)); }

AnnotatedLines renderAlertmanagerResources(const ExportPlan& plan)
{
    const ServerGroup& group = plan.alertmanager;
    AnnotatedLines out = annotateGeneratedText(fillPlaceholders(alertmanagerResourceTemplate,
        {{"WHY-THREE", indentedText(threeReplicasComment(group), 2)}, {"REPLICAS", std::to_string(group.size())},
            {"SECRETS", indentedText(operatorSecretsYaml(plan.alertmanagerSecrets), 2)},
            {"WRITABLE", std::string(podSecurityContext)}, {"MORE", indentedText(operatorFlagsYaml(group), 2)},
            {"ZONES", zoneSpreadYaml(group, ", alertmanager: ha", 2)},
            {"RETENTION", group.flagValue("data.retention", "120h")},
            {"VERSION", std::string(versions::alertmanager)}}));
    const ConfigFiles& files = group.files.front();
    for (std::size_t i = files.size(); i-- > 0;) { // main configuration first
        const std::string name = files[i].path == "alertmanager.yml" ? "alertmanager.yaml" : files[i].path;
        appendManifestLines(out, linesOf("  " + name + ": |\n"));
        appendManifestLines(out, indented(files[i].lines, 4));
    }
    return out;
}

/// Returns the Prometheus Operator manifests for the scrape jobs. A job with only static targets and basic settings
/// becomes a ScrapeConfig resource. All other jobs are copied verbatim into a Secret.
AnnotatedLines renderScrapeJobs(const OperatorTranslator& translator)
{
    constexpr std::string_view headerComment =
        "# These targets are listed by name. With discovery, a missing pod would "
        "disappear from the list, and no alert would fire.\n";
    AnnotatedLines out, additionalJobs;
    std::set<std::string> names;
    for (const OperatorTranslator::Job& job : translator.jobs()) {
        if (!job.isSimple) {
            appendManifestLines(additionalJobs, indented(job.text, 4));
            continue;
        }
        std::string name = toResourceName(job.name);
        while (!names.insert(name).second)
            name += "-2";
        appendManifestLines(
            out, linesOf((out.empty() ? std::string(headerComment) : std::string()) + renderScrapeConfig(job, name)));
    }
    if (!additionalJobs.empty()) {
        appendManifestLines(out,
            linesOf("apiVersion: v1\nkind: Secret\nmetadata:\n  name: prometheus-ha-jobs\n  namespace: "
                    "monitoring\nstringData:\n  "
                    "jobs.yaml: |\n"));
        appendManifestLines(out, std::move(additionalJobs));
        appendManifestLines(out, linesOf("---\n"));
    }
    return out;
}

AnnotatedLines renderPrometheusResources(const ExportPlan& plan, ExportResult& exported)
{
    const ServerGroup& group = plan.prometheus;
    const OperatorTranslator translator(plan, exported);
    const bool hasAdditionalJobs =
        std::ranges::any_of(translator.jobs(), [](const auto& job) { return !job.isSimple; });
    const std::string path = routePrefixOf(plan.alertmanager);
    const std::string alerting = plan.alertmanager.empty()
        ? ""
        : "  alerting:\n    alertmanagers:\n"
          "    # The operator creates this headless service. Prometheus sends alerts to every Alertmanager behind it.\n"
          "    - {namespace: monitoring, name: alertmanager-operated, port: web" +
            (path.empty() ? "" : ", pathPrefix: " + path) + "}\n";
    AnnotatedLines lists = targetFileEntries(group);
    const std::string replicasComment = group.size() == 1
        ? "A single server."
        : "The servers are independent: each one scrapes all targets and evaluates all rules.";
    AnnotatedLines out = annotateGeneratedText(fillPlaceholders(prometheusResourceTemplate,
        {{"WHO", replicasComment}, {"ZONES", zoneSpreadYaml(group, ", prometheus: ha", 2)},
            {"WRITABLE", std::string(podSecurityContext)}, {"REPLICAS", std::to_string(group.size())},
            {"GLOBAL", indentedText(translator.externalLabelsYaml() + translator.intervalsYaml(true), 2)},
            {"RETENTION", retentionTime(group)}, {"SIZE", group.flagValue("storage.tsdb.retention.size", "16GB")},
            {"ALERTING", alerting},
            {"SECRETS", indentedText(operatorSecretsYaml(plan.prometheusSecrets) + operatorFlagsYaml(group), 2)},
            {"LISTS", lists.empty() ? "" : "  configMaps: [prometheus-ha-targets]\n"},
            {"JOBS",
                hasAdditionalJobs ? "  additionalScrapeConfigs: {name: prometheus-ha-jobs, key: jobs.yaml}\n" : ""},
            {"VERSION", std::string(versions::prometheus)}}));
    appendManifestLines(out, renderScrapeJobs(translator));
    if (!lists.empty()) {
        appendManifestLines(out,
            linesOf("# The target lists that jobs read. Prometheus notices changes by itself.\napiVersion: v1\nkind: "
                    "ConfigMap\nmetadata:\n  name: prometheus-ha-targets\n  namespace: monitoring\ndata:\n"));
        appendManifestLines(out, std::move(lists));
        appendManifestLines(out, linesOf("---\n"));
    }
    if (AnnotatedLines groups = collectRuleGroups(group, true); !groups.empty()) {
        appendManifestLines(out, linesOf(prometheusRuleHeader));
        appendManifestLines(out, indented(std::move(groups), 2));
    }
    appendManifestLines(
        out, linesOf(std::string(serviceAccountManifests) + discoveryRbacManifests(plan, "prometheus-ha", false)));
    return out;
}

} // namespace

void writeOperator(const ExportPlan& plan, ExportResult& out)
{
    if (!plan.alertmanager.empty())
        out.files.push_back({.path = "alertmanager.yaml", .lines = renderAlertmanagerResources(plan)});
    if (!plan.prometheus.empty())
        out.files.push_back({.path = "prometheus.yaml", .lines = renderPrometheusResources(plan, out)});
    reportDifferingExternalUrls(plan, out);
    addOperatorVerificationSteps(plan, out, "kubectl create namespace monitoring; kubectl apply --filename .", "ha");
}

} // namespace halab::deploy
