// Classifies the values of the three emulated charts. Declared in tables.h.

#include "deploy/fields/tables.h"

namespace halab::deploy::fields {

using enum AlertingImpact;

namespace {

/// Returns the values that `prometheus` and `alertmanager` have in common in kube-prometheus-stack.
const FieldTable& sharedStackFields()
{
    static const FieldTable table{
        {"", modelled, "enabled networkPolicy podDisruptionBudget"},
        {"", irrelevant,
            "additionalLabels annotations extraSecret ingress ingressPerReplica podSecurityPolicy route "
            "routePerReplica serviceAccount servicePerReplica verticalPodAutoscaler"},
        {"serviceMonitor", irrelevant, "additionalEndpoints additionalLabels enableHttp2"},
        {"serviceMonitor", Detection,
            "bearerTokenFile interval labelLimit=0 labelNameLengthLimit=0 labelValueLengthLimit=0 "
            "metricRelabelings proxyUrl relabelings sampleLimit=0 scheme=http selfMonitor=true targetLimit=0 "
            "tlsConfig"},
    };
    return table;
}

} // namespace

const FieldTable& stackChart()
{
    static const FieldTable ownFields{
        {"", modelled,
            "additionalPrometheusRules additionalPrometheusRulesMap cleanPrometheusOperatorObjectNames "
            "defaultRules extraManifests fullnameOverride nameOverride namespaceOverride"},
        // Misplaced values are findings.
        {"", modelled, "alertmanagerSpec prometheusSpec"},
        {"", irrelevant,
            "coreDns crds customRules enabled grafana kube-state-metrics kubeApiServer "
            "kubeControllerManager kubeDns kubeEtcd kubeProxy kubeScheduler kubeStateMetrics "
            "kubeTargetVersionOverride kubeVersionOverride kubelet kubernetesServiceMonitors nodeExporter "
            "prometheus-node-exporter prometheus-windows-exporter windowsMonitoring"},
        {"", Detection, "commonLabels"},
        {"global", irrelevant, "*"}, // an umbrella chart passes down any values
        {"global.rbac", irrelevant, "createAggregateClusterRoles pspAnnotations pspEnabled"},
        {"global.rbac", Delivery, "create=true"},
        {"thanosRuler", Detection, "enabled"},
        {"thanosRuler", irrelevant,
            "annotations extraSecret ingress podDisruptionBudget route service serviceAccount serviceMonitor "
            "thanosRulerSpec"},
        {"prometheusOperator", irrelevant,
            "admissionWebhooks affinity annotations automountServiceAccountToken configReloaderCpu "
            "configReloaderMemory containerSecurityContext createCustomResource dnsConfig enabled env "
            "extraVolumeMounts extraVolumes fullnameOverride hostNetwork hostUsers image "
            "kubeletEndpointSliceEnabled kubeletEndpointsEnabled kubeletService labels lifecycle livenessProbe "
            "logFormat logLevel networkPolicy nodeSelector podAnnotations podDisruptionBudget podLabels "
            "priorityClassName prometheusConfigReloader readinessProbe resources revisionHistoryLimit "
            "secretFieldSelector securityContext service serviceAccount serviceMonitor strategy "
            "terminationGracePeriodSeconds thanosImage thanosRulerInstanceNamespaces thanosRulerInstanceSelector "
            "tls tlsProxy tolerations verticalPodAutoscaler"},
        {"prometheusOperator", Delivery,
            "alertmanagerConfigNamespaces alertmanagerInstanceNamespaces alertmanagerInstanceSelector "
            "denyNamespaces extraArgs featureGates namespaces prometheusInstanceNamespaces "
            "prometheusInstanceSelector"},
        {"prometheus", modelled, "service"},
        {"prometheus", irrelevant,
            "additionalRulesForClusterRole thanosIngress thanosService thanosServiceExternal thanosServiceMonitor"},
        {"prometheus", Detection, "additionalPodMonitors additionalServiceMonitors"},
        {"prometheus", Delivery, "agentMode"},
        {"prometheus.prometheusSpec", modelled,
            "disableAlerting podAntiAffinity podAntiAffinityTopologyKey podMonitorSelectorNilUsesHelmValues "
            "probeSelectorNilUsesHelmValues prometheusExternalLabelNameClear replicaExternalLabelNameClear "
            "ruleSelectorNilUsesHelmValues scrapeConfigSelectorNilUsesHelmValues "
            "serviceMonitorSelectorNilUsesHelmValues storageSpec"},
        {"prometheus.prometheusSpec", irrelevant,
            "additionalPrometheusSecretsAnnotations additionalRemoteRead additionalRemoteWrite "
            "remoteWriteDashboards"},
        {"prometheus.prometheusSpec", Detection, "additionalScrapeConfigsSecret"},
        {"prometheus.prometheusSpec", Delivery,
            "additionalAlertManagerConfigsSecret additionalAlertRelabelConfigsSecret additionalConfig "
            "additionalConfigString alerting"},
        {"prometheus.prometheusSpec", Timing, "storage"},
        {"prometheus.prometheusSpec.alertingEndpoints", modelled, "name namespace pathPrefix port"},
        {"prometheus.prometheusSpec.alertingEndpoints", Delivery, "apiVersion=v2|V2 scheme=http|HTTP"},
        {"alertmanager", modelled, "config stringConfig templateFiles tplConfig"},
        {"alertmanager", irrelevant, "forceDeployDashboards secret"},
        {"alertmanager", Delivery, "apiVersion=v2|V2 enableFeatures namespaceOverride"},
        {"alertmanager.service", modelled, "clusterPort"},
        {"alertmanager.service", irrelevant,
            "additionalPorts annotations clusterIP externalIPs externalTrafficPolicy ipDualStack labels "
            "loadBalancerIP loadBalancerSourceRanges nodePort port sessionAffinity sessionAffinityConfig type"},
        {"alertmanager.service", Delivery, "enabled=true targetPort=9093"},
        {"alertmanager.alertmanagerSpec", modelled, "podAntiAffinity podAntiAffinityTopologyKey useExistingSecret"},
        {"alertmanager.alertmanagerSpec", Delivery, "additionalConfig additionalConfigString scheme=http tlsConfig"},
    };
    static const FieldTable table = FieldTable(ownFields)
                                        .include("prometheus", sharedStackFields())
                                        .include("alertmanager", sharedStackFields())
                                        .include("prometheus.prometheusSpec", prometheusResource())
                                        .include("alertmanager.alertmanagerSpec", alertmanagerResource());
    return table;
}

const FieldTable& prometheusChart()
{
    static const FieldTable ownFields{
        {"", modelled,
            "alertRelabelConfigs alertmanagerFiles extraManifests extraScrapeConfigs fullnameOverride ruleFiles "
            "scrapeConfigs serverFiles"},
        {"", irrelevant,
            "commonMetaLabels configmapReload enabled global imagePullSecrets kube-state-metrics kubeStateMetrics "
            "nodeExporter podSecurityPolicy prometheus-node-exporter prometheus-pushgateway pushgateway "
            "serviceAccounts"},
        {"", Detection, "scrapeConfigFiles"},
        {"", Delivery, "forceNamespace nameOverride networkPolicy"},
        {"rbac", Delivery, "create=true"},
        {"server", modelled,
            "affinity alertmanagers baseURL configFromSecret configMapOverrideName env extraArgs "
            "extraConfigmapMounts extraFlags extraSecretMounts extraVolumeMounts extraVolumes global image "
            "nodeSelector persistentVolume podAntiAffinity podAntiAffinityTopologyKey podDisruptionBudget "
            "prefixURL replicaCount retention retentionSize service statefulSet topologySpreadConstraints"},
        {"server", irrelevant,
            "clusterRoleNameOverride configMapAnnotations containerSecurityContext deploymentAnnotations emptyDir "
            "enableServiceLinks exemplars extraConfigmapLabels extraHostPathMounts extraInitContainers "
            "fullnameOverride ingress livenessProbeFailureThreshold livenessProbeInitialDelay "
            "livenessProbePeriodSeconds livenessProbeSuccessThreshold livenessProbeTimeout name otlp "
            "podAnnotations podLabels portName priorityClassName probeHeaders readinessProbeFailureThreshold "
            "readinessProbeInitialDelay readinessProbePeriodSeconds readinessProbeSuccessThreshold "
            "readinessProbeTimeout remoteRead remoteWrite resources revisionHistoryLimit route runtimeClassName "
            "securityContext sidecarContainers sidecarTemplateValues startupProbe strategy tcpSocketProbeEnabled "
            "terminationGracePeriodSeconds tolerations tsdb useExistingClusterRoleName verticalAutoscaler"},
        {"server", Timing, "storagePath"},
        {"server", Delivery,
            "command configPath=/etc/config/prometheus.yml daemonSet defaultFlagsOverride dnsConfig "
            "dnsPolicy=ClusterFirst|ClusterFirstWithHostNet hostAliases enabled=true hostNetwork namespaces "
            "probeScheme=HTTP releaseNamespace"},
        {"alertmanager", modelled, "prefixURL"},
    };
    static const FieldTable table = FieldTable(ownFields).include("alertmanager", alertmanagerChart());
    return table;
}

const FieldTable& alertmanagerChart()
{
    static const FieldTable table{
        {"", modelled,
            "additionalPeers affinity baseURL config enabled extraArgs fullnameOverride image nodeSelector "
            "persistence podAntiAffinity podAntiAffinityTopologyKey podDisruptionBudget replicaCount templates "
            "topologySpreadConstraints"},
        {"", irrelevant,
            "automountServiceAccountToken configAnnotations configmapReload containerPortName extraContainers "
            "extraEnv extraInitContainers extraSecretMounts extraVolumeMounts extraVolumes global hostUsers "
            "imagePullSecrets ingress ingressPerReplica livenessProbe minReadySeconds podAnnotations podLabels "
            "podSecurityContext priorityClassName readinessProbe resources revisionHistoryLimit route "
            "securityContext serviceAccount serviceMonitor servicePerReplica statefulSet testFramework "
            "tolerations verticalPodAutoscaler"},
        {"", Delivery,
            "command dnsConfig extraPodConfigs hostAliases nameOverride namespaceOverride "
            "schedulerName=default-scheduler"},
        {"service", irrelevant,
            "annotations externalTrafficPolicy extraPorts ipDualStack labels loadBalancerIP "
            "loadBalancerSourceRanges nodePort type"},
        {"service", Clustering, "clusterPort=9094"},
        {"service", Delivery, "port=9093"},
    };
    return table;
}

} // namespace halab::deploy::fields
