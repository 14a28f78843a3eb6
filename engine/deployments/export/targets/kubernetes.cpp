// Export target "kubernetes": writes plain manifests and a kustomization.yaml that combines them.

#include "base/text.h"
#include "deploy/image_user.h"
#include "export/targets/writers.h"

namespace halab::exports {

namespace {

constexpr std::string_view kustomizationTemplate = R"yaml(apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The namespace is not among the resources, so that removing them leaves it alone.
namespace: @NAMESPACE@
resources:
@RESOURCES@
# The generated names contain a hash of the content. If you change a file, the pods restart one by one.
@GENERATORS@
images:
- name: prom/prometheus
  newTag: @PROMETHEUS@
- name: prom/alertmanager
  newTag: @ALERTMANAGER@
)yaml";

constexpr std::string_view alertmanagerManifestTemplate = R"yaml(# Gives each Alertmanager its own name: @PODS@.
# This is not a load balancer. Do not put one between Prometheus and the Alertmanagers.
apiVersion: v1
kind: Service
metadata:
  name: @PREFIX@alertmanager
  labels: @ALERTMANAGER-PODS@
spec:
  clusterIP: None
  # The Alertmanagers must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: @ALERTMANAGER-PODS@
  ports:
  - {name: web, port: 9093}
  # Gossip needs both: UDP for probes, TCP for full state syncs.
  - {name: gossip-tcp, port: 9094, protocol: TCP}
  - {name: gossip-udp, port: 9094, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: @PREFIX@alertmanager
spec:
  # Draining nodes stops only one Alertmanager at a time.
  maxUnavailable: 1
  selector:
    matchLabels: @ALERTMANAGER-PODS@
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: @PREFIX@alertmanager
  labels: @ALERTMANAGER-PODS@
spec:
  serviceName: @PREFIX@alertmanager
  replicas: @REPLICAS@
  # Numbers the pods from 1, as in the lab. This needs Kubernetes 1.27. Older versions start with 0. Then also change
  # the numbers in the configuration.
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A new pod has time to get the notification log before the next one stops.
  minReadySeconds: 30
  selector:
    matchLabels: @ALERTMANAGER-PODS@
  template:
    metadata:
      labels: @ALERTMANAGER-PODS@
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          # Never two on one node. If your cluster has only one node, the second pod never starts. Use
          # preferredDuringSchedulingIgnoredDuringExecution there.
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: @ALERTMANAGER-PODS@
      @ZONES@
      securityContext:
        runAsNonRoot: true
        runAsUser: @USER-ID@
        runAsGroup: @USER-ID@
        fsGroup: @USER-ID@
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 60
      containers:
      - name: alertmanager
        image: prom/alertmanager
        args:
        - --config.file=/etc/alertmanager/alertmanager.yml
        - --storage.path=/alertmanager
        @MORE@
        # Without this flag, Alertmanager looks for a private address. In some clusters, pods have none.
        # The brackets suit IPv4 and IPv6.
        - --cluster.advertise-address=[$(POD_IP)]:9094
        @PEERS@
        # Pod addresses are reused. The label keeps Alertmanagers of other clusters out. The timeout makes Alertmanager
        # forget a dead address after 5 minutes, not after 6 hours.
        - --cluster.label=@NAMESPACE@/@PREFIX@alertmanager
        - --cluster.reconnect-timeout=5m
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        @ENV@
        ports:
        - {name: web, containerPort: 9093}
        - {name: gossip-tcp, containerPort: 9094, protocol: TCP}
        - {name: gossip-udp, containerPort: 9094, protocol: UDP}
        readinessProbe:
          @READY@
        livenessProbe:
          @HEALTHY@
          failureThreshold: 10
        @RESOURCES@
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: config, mountPath: /etc/alertmanager, readOnly: true}
        - {name: data, mountPath: /alertmanager}
      volumes:
      - name: config
        @CONFIG@
  # Each Alertmanager needs its own volume, for silences and the notification log.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      @CLAIM@
)yaml";

constexpr std::string_view prometheusManifestTemplate = R"yaml(# Gives each server its own name: @PODS@.
apiVersion: v1
kind: Service
metadata:
  name: @PREFIX@prometheus
  labels: @PROMETHEUS-PODS@
spec:
  clusterIP: None
  selector: @PROMETHEUS-PODS@
  ports:
  - {name: web, port: 9090}
---
# For dashboards. @THE-TWO@ hold slightly different samples. Without affinity, graphs would jump at each refresh.
apiVersion: v1
kind: Service
metadata:
  name: @PREFIX@prometheus-query
  labels: @PROMETHEUS-PODS@
spec:
  sessionAffinity: ClientIP
  selector: @PROMETHEUS-PODS@
  ports:
  - {name: web, port: 9090, targetPort: web}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: @PREFIX@prometheus
spec:
  maxUnavailable: 1
  selector:
    matchLabels: @PROMETHEUS-PODS@
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: @PREFIX@prometheus
  labels: @PROMETHEUS-PODS@
spec:
  serviceName: @PREFIX@prometheus
  replicas: @REPLICAS@
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  # A new server has time to scrape and evaluate before the next one stops.
  minReadySeconds: 120
  selector:
    matchLabels: @PROMETHEUS-PODS@
  template:
    metadata:
      labels: @PROMETHEUS-PODS@
    spec:
      @ACCOUNT@
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: @PROMETHEUS-PODS@
      @ZONES@
      securityContext:
        runAsNonRoot: true
        runAsUser: @USER-ID@
        runAsGroup: @USER-ID@
        fsGroup: @USER-ID@
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 300
      containers:
      - name: prometheus
        image: prom/prometheus
        args:
        - --config.file=/etc/prometheus/prometheus.yml
        - --storage.tsdb.path=/prometheus
        - --storage.tsdb.retention.time=@RETENTION@
        @SIZE@
        @MORE@
        env:
        # Becomes the label that tells @THEM@ apart. Everything else is the same.
        - name: REPLICA
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        @ENV@
        ports:
        - {name: web, containerPort: 9090}
        # Replaying the write-ahead log can take minutes. Until then, Kubernetes must not restart the server.
        startupProbe:
          @READY@
          periodSeconds: 15
          failureThreshold: 60
        readinessProbe:
          @READY@
        livenessProbe:
          @HEALTHY@
          failureThreshold: 6
        @RESOURCES@
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: config, mountPath: /etc/prometheus, readOnly: true}
        - {name: data, mountPath: /prometheus}
      volumes:
      - name: config
        @CONFIG@
  # Each server needs its own volume. Never share one, and never use NFS.
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      @CLAIM@
)yaml";

constexpr std::string_view networkPolicyManifest =
    R"yaml(# Limits which pods can connect to the Alertmanagers. Remove it if your network does not support policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: @PREFIX@alertmanager
spec:
  podSelector:
    matchLabels: @ALERTMANAGER-PODS@
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: @PROMETHEUS-PODS@
    ports:
    - {port: web, protocol: TCP}
  - from:
    - podSelector:
        matchLabels: @ALERTMANAGER-PODS@
    ports:
    # Gossip needs both. With only one, the Alertmanagers lose each other.
    - {port: gossip-tcp, protocol: TCP}
    - {port: gossip-udp, protocol: UDP}
)yaml";

/// Lists the group's files, the main configuration first: "conf/prometheus.yml, conf/rules.yml".
std::string formatConfigFileList(const ServerGroup& group)
{
    const ConfigFiles& files = group.files.front();
    std::string out = "conf/" + files.back().path;
    for (std::size_t i = 0; i + 1 < files.size(); ++i)
        out += ", conf/" + files[i].path;
    return out;
}

std::string secretGeneratorEntry(const std::vector<std::string>& secretFiles, const std::string& program)
{
    const auto list =
        joined(secretFiles, ", ", [&](const std::string& name) { return "secrets/" + program + "/" + name; });
    return secretFiles.empty() ? "" : "- name: @PREFIX@" + program + "-secrets\n  files: [" + list + "]\n";
}

std::string kustomizeGenerators(const ExportPlan& plan)
{
    std::string out;
    if (!plan.prometheus.empty())
        out = "configMapGenerator:\n- name: @PREFIX@prometheus\n  files: [" + formatConfigFileList(plan.prometheus) +
            "]\n";
    std::string secrets;
    if (!plan.alertmanager.empty())
        secrets =
            "# A Secret, because the URLs of receivers are usually secret.\n- name: @PREFIX@alertmanager\n  files: [" +
            formatConfigFileList(plan.alertmanager) + "]\n";
    secrets += secretGeneratorEntry(plan.alertmanager.secretFiles, "alertmanager") +
        secretGeneratorEntry(plan.prometheus.secretFiles, "prometheus");
    return out + (secrets.empty() ? "" : "secretGenerator:\n" + secrets);
}

/// Returns the Kubernetes volume source (configMap, secret or projected) as YAML. The volume holds a server's
/// configuration and secret files.
std::string configVolumeSource(const std::vector<std::string>& secrets, bool isPrometheus)
{
    const std::string name = isPrometheus ? "@PREFIX@prometheus" : "@PREFIX@alertmanager";
    if (secrets.empty())
        return isPrometheus ? "        configMap: {name: @PREFIX@prometheus}\n"
                            : "        secret: {secretName: @PREFIX@alertmanager}\n";
    std::string out = "        projected:\n          sources:\n          - " +
        std::string(isPrometheus ? "configMap" : "secret") + ": {name: " + name +
        "}\n          - secret:\n              name: " + name + "-secrets\n              items:\n";
    for (const std::string& secret : secrets)
        out += fillPlaceholders("              - {key: @ONE@, path: secrets/@ONE@}\n", {{"ONE", secret}});
    return out;
}

/// Returns the --web.external-url value for the pods of `group`. If the user set the same URL on all servers, returns
/// that URL. Otherwise, if the servers have a path prefix, returns a per-pod URL, because a prefix requires the flag.
/// Returns an empty string if the flag is not needed.
std::string podExternalUrl(const ExportPlan& plan, const ServerGroup& group)
{
    std::string url = sharedExternalUrl(group);
    const std::string path = externalUrlPath(group);
    if (!url.empty() || path.empty())
        return url;
    return group.web.urlPrefix() +
        plan.platform.hostNameOf(
            group.kind, group.kind == deploy::ServerKind::Prometheus ? "$(REPLICA)" : "$(POD_NAME)") +
        ":" + std::to_string(defaultWebPort(group.kind)) + path;
}

std::string renderProbeAction(const ServerGroup& group, const std::string& path)
{
    if (group.web.mayNeedCredentials)
        return "tcpSocket: {port: web} # an HTTP probe has no credentials";
    return "httpGet: {path: " + routePrefixOf(group) + path + ", port: web" +
        (group.web.hasTls ? ", scheme: HTTPS}" : "}");
}

/// Adds a file after filling in the names and labels of this export.
void addManifestFile(const ExportPlan& plan, ExportResult& out, const std::string& path, std::string_view text)
{
    const PlatformTraits& platform = plan.platform;
    addGeneratedFile(out, path,
        fillPlaceholders(text,
            {{"PREFIX", platform.namePrefix}, {"NAMESPACE", platform.nameSpace},
                {"PROMETHEUS-PODS", platform.selectorOf(deploy::ServerKind::Prometheus)},
                {"ALERTMANAGER-PODS", platform.selectorOf(deploy::ServerKind::Alertmanager)}}));
}

std::string renderGroupManifest(const ExportPlan& plan, const ServerGroup& group)
{
    const std::string url = podExternalUrl(plan, group);
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const std::string size = group.flagValue("storage.tsdb.retention.size", "");
    std::string peers;
    for (const PlannedServer& member : group.members)
        if (group.size() > 1)
            peers += "        - --cluster.peer=" + member.host + ":9094\n";
    return fillPlaceholders(isPrometheus ? prometheusManifestTemplate : alertmanagerManifestTemplate,
        {{"PODS", joined(group.members, ", ", &PlannedServer::host)}, {"PEERS", peers},
            {"REPLICAS", std::to_string(group.size())}, {"RETENTION", retentionTime(group)},
            {"USER-ID", std::to_string(deploy::imageUserId(group.release.imageTag()))},
            {"SIZE",
                size.empty() ? ""
                             : "        # Deletes the oldest blocks before the volume is full.\n        - "
                               "--storage.tsdb.retention.size=" +
                        size + "\n"},
            {"THEM", group.size() == 2 ? "the two" : "them"}, {"THE-TWO", group.size() == 2 ? "The two" : "They"},
            {"MORE",
                formatExtraFlags(group, "        - @A@\n", quotedForYaml) +
                    (url.empty() ? "" : "        - " + quotedForYaml("--web.external-url=" + url) + "\n")},
            {"READY", renderProbeAction(group, "/-/ready")}, {"HEALTHY", renderProbeAction(group, "/-/healthy")},
            {"ZONES", zoneSpreadYaml(group, plan.platform.selectorOf(group.kind), 6)},
            {"RESOURCES", kubernetesResourcesYaml(group, 8)}, {"CLAIM", claimSpecYaml(group, 6)},
            {"ENV", formatEnvironment(group, "        - {name: @K@, value: '@V@'}\n")},
            {"ACCOUNT",
                usesInClusterDiscovery(plan) ? "      serviceAccountName: @PREFIX@prometheus\n"
                                             : "      automountServiceAccountToken: false\n"},
            {"CONFIG", configVolumeSource(group.secretFiles, isPrometheus)}});
}

/// Adds an error if the files of a program do not fit into one ConfigMap or Secret.
void reportOversizedFiles(const ExportPlan& plan, ExportResult& out)
{
    constexpr std::size_t objectSizeMax = std::size_t{1024} * 1024;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        std::size_t size = 0;
        for (const ExportedFile& file : group->empty() ? ConfigFiles() : group->files.front())
            size += deploy::textOf(file.lines).size();
        if (size > objectSizeMax)
            out.newErrors.push_back("The files of " + programName(group->kind) +
                " are larger than the 1 MiB that Kubernetes allows for one object. The targets operator and helm "
                "distribute rules over several objects.");
    }
}

} // namespace

void writeKubernetes(const ExportPlan& plan, ExportResult& out)
{
    std::string resources;
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus}) {
        if (group->empty())
            continue;
        const std::string name = programName(group->kind) + ".yaml";
        resources += "- " + name + "\n";
        const bool isPrometheus = group->kind == deploy::ServerKind::Prometheus;
        addManifestFile(plan, out, name,
            renderGroupManifest(plan, *group) +
                (isPrometheus ? discoveryRbacManifests(plan, plan.platform.statefulSetOf(group->kind), true) : ""));
    }
    if (!plan.alertmanager.empty()) {
        resources += "- network-policy.yaml\n";
        out.runbook.prerequisites.emplace_back(
            "Only if Grafana, an Ingress or another client must reach the Alertmanagers: "
            "a rule for it in `network-policy.yaml`. That policy admits only these Prometheus servers.");
        addManifestFile(plan, out, "network-policy.yaml", networkPolicyManifest);
    }
    addManifestFile(plan, out, "kustomization.yaml",
        fillPlaceholders(kustomizationTemplate,
            {{"RESOURCES", resources}, {"GENERATORS", kustomizeGenerators(plan)},
                {"PROMETHEUS", plan.prometheus.release.imageTag()},
                {"ALERTMANAGER", plan.alertmanager.release.imageTag()}}));
    addConfigFiles(plan, out);
    reportDifferingExternalUrls(plan, out);

    reportOversizedFiles(plan, out);
    // A client-side apply copies each object into an annotation, which holds only 256 KiB.
    addKubernetesSteps(plan, out,
        {.install = "kubectl create --dry-run=server --kustomize . && kubectl apply --server-side --kustomize .",
            .update = "kubectl apply --server-side --force-conflicts --kustomize .",
            .remove = "kubectl delete --kustomize ."});
}

} // namespace halab::exports
