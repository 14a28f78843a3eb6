// Export target "operator": writes custom resources for prometheus-operator.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/image_user.h"
#include "export/configuration/reasons.h"
#include "export/documents/shipped_tests.h"
#include "export/targets/embedded_yaml.h"
#include "export/targets/operator_translator.h"
#include "export/targets/writers.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

/// Marks the objects that a reload deletes if the files no longer have them. The user's own may have the other labels.
constexpr char ownerLabel[] = "halab.export";

constexpr std::string_view alertmanagerResourceTemplate =
    R"yaml(# The operator sets the peers, the advertised address and the cluster label by itself.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: @NAME@
  namespace: @NAMESPACE@
spec:
  version: @VERSION@
  @WHY-THREE@
  replicas: @REPLICAS@
  configSecret: alertmanager-@NAME@
  @FIELDS@
  @WRITABLE@
  affinity:
    podAntiAffinity:
      # Never two on one node. With fewer than three nodes, use two replicas or
      # preferredDuringSchedulingIgnoredDuringExecution.
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: @PODS@
  @ZONES@
  @RESOURCES@
  # Keeps silences and the notification log when the pods are deleted.
  storage:
    volumeClaimTemplate:
      spec:
        @CLAIM@
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: alertmanager-@NAME@
  namespace: @NAMESPACE@
spec:
  maxUnavailable: 1
  selector:
    matchLabels: @PODS@
---
# Prometheus sends alerts to each pod behind this Service. The operator's own Service would also select all other
# Alertmanagers of the namespace.
apiVersion: v1
kind: Service
metadata:
  name: alertmanager-@NAME@
  namespace: @NAMESPACE@
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: @PODS@
  ports:
  - {name: web, port: 9093, targetPort: web}
---
# Contains alertmanager.yml. An AlertmanagerConfig would not work here: it adds a namespace matcher to each route, and
# these alerts have no namespace.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-@NAME@
  namespace: @NAMESPACE@
stringData:
)yaml";

constexpr std::string_view prometheusResourceTemplate = R"yaml(apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: @NAME@
  namespace: @NAMESPACE@
spec:
  version: @VERSION@
  # @WHO@
  replicas: @REPLICAS@
  @SHARDS@
  @FIELDS@
  serviceAccountName: prometheus-@NAME@
  @WRITABLE@
  @SELECTORS@
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: @PODS@
  @ZONES@
  # A new server has time to scrape and evaluate before the next one stops.
  minReadySeconds: 120
  @RESOURCES@
  storage:
    volumeClaimTemplate:
      spec:
        @CLAIM@
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: prometheus-@NAME@
  namespace: @NAMESPACE@
spec:
  maxUnavailable: 1
  selector:
    matchLabels: @PODS@
---
)yaml";

/// The pods' securityContext as YAML. It makes new volumes writable: they belong to root, but Prometheus and
/// Alertmanager run as a non-root user.
constexpr std::string_view podSecurityContext =
    R"yaml(  # Makes the volumes writable for the server, which does not run as root.
  securityContext:
    runAsNonRoot: true
    runAsUser: @USER-ID@
    runAsGroup: @USER-ID@
    fsGroup: @USER-ID@
    seccompProfile: {type: RuntimeDefault}
)yaml";

constexpr std::string_view serviceAccountManifests =
    R"yaml(# Prometheus needs these rights to find the Alertmanagers behind their Service.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus-@NAME@
  namespace: @NAMESPACE@
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prometheus-@NAME@
  namespace: @NAMESPACE@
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
  name: prometheus-@NAME@
  namespace: @NAMESPACE@
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus-@NAME@}
subjects:
- {kind: ServiceAccount, name: prometheus-@NAME@, namespace: @NAMESPACE@}
)yaml";

/// Returns the selectors that the input had, and selectors for the export's own rules and jobs where it had none.
std::string selectorsYaml(const ExportPlan& plan)
{
    const KeptSelection& kept = plan.selection;
    std::string out = kept.selectors.isNull() ? "" : "# The selectors of your input.\n" + formatYaml(kept.selectors);
    for (const std::string field : {"ruleSelector", "scrapeConfigSelector"})
        if (yaml::memberOf(&kept.selectors, field) == nullptr)
            out += field + ":\n  matchLabels: {app.kubernetes.io/instance: halab-" + plan.platform.name + "}\n";
    return yaml::indentedText(out, 2);
}

/// Fills in a template for the resource of `group`.
deploy::AnnotatedLines renderOperatorTemplate(
    const ExportPlan& plan, const ServerGroup& group, std::string_view text, const yaml::Node& fields)
{
    const std::string pods = plan.platform.selectorOf(group.kind);
    return annotateGeneratedText(fillPlaceholders(text,
        {{"NAME", plan.platform.name}, {"NAMESPACE", plan.platform.nameSpace}, {"PODS", pods},
            {"WHO",
                group.shardCount > 1 ? "The replicas of a shard scrape the same targets."
                    : group.size() == 1
                    ? "A single server."
                    : "The servers are independent: each one scrapes all targets and evaluates all rules."},
            {"WHY-THREE", yaml::indentedText(threeReplicasComment(group), 2)},
            {"REPLICAS", std::to_string(group.replicaCount())}, {"WRITABLE", std::string(podSecurityContext)},
            {"USER-ID", std::to_string(deploy::imageUserId(group.release.imageTag()))},
            {"ZONES", zoneSpreadYaml(group, pods, 2)}, {"RESOURCES", kubernetesResourcesYaml(group, 2)},
            {"CLAIM", claimSpecYaml(group, 8)}, {"VERSION", group.release.imageTag()}, {"SHARDS", shardsYaml(group, 2)},
            {"SELECTORS", selectorsYaml(plan)}, {"FIELDS", yaml::indentedText(formatYaml(fields), 2)}}));
}

/// Returns an object that belongs to the Prometheus resource, with `body` under the top-level key `section`.
deploy::AnnotatedLines renderOwnedObject(const ExportPlan& plan, const std::string& apiVersion, const std::string& kind,
    const std::string& name, const std::string& section, deploy::AnnotatedLines body)
{
    deploy::AnnotatedLines out = deploy::linesOf("apiVersion: " + apiVersion + "\nkind: " + kind +
        "\nmetadata:\n  name: " + name + "\n  namespace: " + plan.platform.nameSpace +
        "\n  labels: " + ownedObjectLabels(plan) + "\n" + section + ":\n");
    appendLines(out, std::move(body));
    out.push_back({.text = "---"});
    return out;
}

/// Returns the spec of a ScrapeConfig for a job with only static targets and basic settings, or std::nullopt.
std::optional<yaml::Node> toScrapeConfigSpec(yaml::Node job)
{
    static constexpr auto fields = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"job_name", "jobName"}, {"scrape_interval", "scrapeInterval"}, {"scrape_timeout", "scrapeTimeout"},
            {"metrics_path", "metricsPath"}, {"scheme", "scheme"},
            {"fallback_scrape_protocol", "fallbackScrapeProtocol"}, {"static_configs", "staticConfigs"}});
    yaml::Node spec;
    for (const auto& [key, field] : fields)
        if (yaml::Node value = takeMember(job, key); !value.isNull())
            ensureMember(spec, field) = std::move(value);
    // The resource needs a non-empty set of targets, and its jobName would overwrite a label `job`.
    const auto fitsResource = [](const yaml::Node& config) {
        const auto& targets = yaml::itemsOf(&config, "targets");
        std::set<std::string> distinct;
        for (const yaml::Node& target : targets)
            distinct.insert(target.scalar);
        return !targets.empty() && distinct.size() == targets.size() && memberAt(&config, "labels.job") == nullptr &&
            config.find("labels") == yaml::memberOf(&config, "labels");
    };
    if (!job.members.empty() || !std::ranges::all_of(yaml::itemsOf(&spec, "staticConfigs"), fitsResource))
        return std::nullopt;
    convertToStrings(spec);
    return spec;
}

deploy::AnnotatedLines renderAlertmanagerResources(const ExportPlan& plan)
{
    const ServerGroup& group = plan.alertmanager;
    deploy::AnnotatedLines out =
        renderOperatorTemplate(plan, group, alertmanagerResourceTemplate, group.operatorFields);
    const ConfigFiles& files = group.files.front();
    appendLines(out, fileEntry("alertmanager.yaml", files.back().lines));
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        appendLines(out, fileEntry(files[i].path, files[i].lines));
    return out;
}

deploy::AnnotatedLines renderPrometheusResources(const ExportPlan& plan)
{
    const ServerGroup& group = plan.prometheus;
    const std::string name = plan.platform.name, account = "prometheus-" + name;
    deploy::AnnotatedLines objects, otherJobs, secretEntries;
    std::set<std::string> jobNames;
    for (const EmbeddedJob& job : collectScrapeJobs(plan))
        if (const auto spec = toScrapeConfigSpec(job.node))
            appendLines(objects,
                renderOwnedObject(plan, "monitoring.coreos.com/v1alpha1", "ScrapeConfig",
                    name + "-" + claimResourceName(job.name, jobNames), "spec",
                    deploy::indented(deploy::linesOf(formatYaml(*spec)), 2)));
        else
            appendLines(otherJobs, job.lines);
    yaml::Node fields = group.operatorFields;
    const auto storeInSecret = [&](const std::string& field, const std::string& key, deploy::AnnotatedLines list) {
        if (list.empty())
            return;
        appendLines(secretEntries, fileEntry(key, std::move(list)));
        ensureMember(fields, field) = yaml::parseResolvedYaml("{name: " + account + "-jobs, key: " + key + "}");
    };
    storeInSecret("additionalScrapeConfigs", "jobs.yaml", std::move(otherJobs));
    for (const std::string field : {"additionalAlertRelabelConfigs", "additionalAlertManagerConfigs"})
        storeInSecret(field, field + ".yaml", deploy::linesOf(formatYaml(takeMember(fields, field))));
    if (!secretEntries.empty())
        appendLines(objects,
            renderOwnedObject(plan, "v1", "Secret", account + "-jobs", "stringData", std::move(secretEntries)));
    if (deploy::AnnotatedLines lists = targetFileEntries(group); !lists.empty())
        appendLines(
            objects, renderOwnedObject(plan, "v1", "ConfigMap", account + "-targets", "data", std::move(lists)));
    for (EmbeddedRuleFile& file : collectRuleFiles(plan)) {
        file.groups.insert(file.groups.begin(), {.text = "groups:"});
        appendLines(objects,
            renderOwnedObject(plan, "monitoring.coreos.com/v1", "PrometheusRule",
                file.isGenerated ? name : name + "-" + file.name, "spec", deploy::indented(std::move(file.groups), 2)));
    }
    deploy::AnnotatedLines out = renderOperatorTemplate(plan, group, prometheusResourceTemplate, fields);
    appendLines(out, std::move(objects));
    appendLines(out, renderOperatorTemplate(plan, group, serviceAccountManifests, {}));
    appendLines(out, deploy::linesOf(discoveryRbacManifests(plan, account, false)));
    return out;
}

} // namespace

std::string ownedObjectLabels(const ExportPlan& plan)
{
    auto labels = plan.selection.objectLabels;
    labels.try_emplace("app.kubernetes.io/instance", "halab-" + plan.platform.name);
    labels.try_emplace(ownerLabel, plan.platform.name);
    const auto formatLabel = [](const auto& label) {
        return quotedForYaml(label.first) + ": " + quotedForYaml(label.second);
    };
    return "{" + joined(labels, ", ", formatLabel) + "}";
}

void writeOperator(const ExportPlan& plan, ExportResult& out)
{
    if (!plan.alertmanager.empty())
        out.files.push_back({.path = "alertmanager.yaml", .lines = renderAlertmanagerResources(plan)});
    if (!plan.prometheus.empty())
        out.files.push_back({.path = "prometheus.yaml", .lines = renderPrometheusResources(plan)});
    std::string files; // by name, because the folder may hold other manifests
    for (const ExportedFile& file : out.files)
        files += " --filename " + file.path;
    reportDifferingExternalUrls(plan, out);
    if (!plan.addedRules.empty() && !plan.addedRules.front().text.empty())
        addRuleTestFile(out, "ha", "rules/" + plan.platform.name + ".yml", plan.addedRules.front().tests);
    const std::string prune = " --output=name >applied.txt && " + kubectlPrefix(plan) +
        "get prometheusrule,scrapeconfig --selector " + ownerLabel + "=" + plan.platform.name +
        " --output=name | grep -vxFf applied.txt | xargs -r " + kubectlPrefix(plan) + "delete && rm applied.txt";
    out.runbook.prerequisites.emplace_back(
        "prometheus-operator 0.93 or later with its resource definitions, watching this namespace. To install it, see "
        "https://prometheus-operator.dev/docs/getting-started/installation/.");
    const std::string apply = "kubectl apply --server-side";
    addKubernetesSteps(plan, out,
        {.install = "kubectl create --dry-run=server" + files + " && " + apply + files,
            .update = apply + " --force-conflicts --dry-run=server" + files + " && " + apply + " --force-conflicts" +
                files + (plan.prometheus.empty() ? "" : prune),
            .remove = "kubectl delete" + files});
}

} // namespace halab::exports
