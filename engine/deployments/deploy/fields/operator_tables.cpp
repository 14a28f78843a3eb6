// Classifies the fields of the resources of prometheus-operator. Declared in tables.h.

#include "deploy/fields/tables.h"

namespace halab::deploy::fields {

using enum AlertingImpact;

namespace {

/// Returns the fields that Prometheus and Alertmanager resources have in common.
const FieldTable& sharedServerFields()
{
    static const FieldTable table{
        {"", modelled,
            "additionalArgs affinity containers externalUrl hostNetwork image minReadySeconds nodeSelector "
            "podMetadata portName replicas retention routePrefix serviceAccountName serviceName storage "
            "topologySpreadConstraints version"},
        {"", irrelevant,
            "baseImage enableServiceLinks hostUsers imagePullPolicy imagePullSecrets initContainers logFormat "
            "logLevel persistentVolumeClaimRetentionPolicy podManagementPolicy priorityClassName resources "
            "secrets securityContext terminationGracePeriodSeconds tolerations updateStrategy volumeMounts volumes"},
        {"", Delivery,
            "dnsConfig dnsPolicy=ClusterFirst|ClusterFirstWithHostNet hostAliases paused "
            "schedulerName=default-scheduler sha tag"},
        {"web", irrelevant, "httpConfig"},
    };
    return table;
}

/// Returns the fields that monitors and ScrapeConfigs have in common.
const FieldTable& sharedScrapeFields()
{
    static const FieldTable table{
        {"", irrelevant,
            "convertClassicHistogramsToNHCB keepDroppedTargets nativeHistogramBucketLimit "
            "nativeHistogramMinBucketFactor scrapeClassicHistograms scrapeNativeHistograms scrapeProtocols"},
        {"", Detection,
            "bodySizeLimit fallbackScrapeProtocol labelLimit=0 labelNameLengthLimit=0 labelValueLengthLimit=0 "
            "sampleLimit=0 scrapeClass targetLimit=0"},
    };
    return table;
}

const FieldTable& endpointFields()
{
    static const FieldTable table{
        {"", modelled, "interval metricRelabelings path port portNumber relabelings scrapeTimeout targetPort"},
        {"", irrelevant,
            "enableHttp2 filterRunning followRedirects honorTimestamps noProxy params trackTimestampsStaleness"},
        {"", Detection,
            "authorization basicAuth bearerTokenFile bearerTokenSecret honorLabels oauth2 proxyConnectHeader "
            "proxyFromEnvironment proxyUrl scheme=http|HTTP tlsConfig"},
    };
    return table;
}

} // namespace

const FieldTable& prometheusResource()
{
    static const FieldTable ownFields{
        {"", modelled,
            "additionalAlertRelabelConfigs additionalScrapeConfigs configMaps enableAdminAPI enableFeatures "
            "evaluationInterval externalLabels maximumStartupDurationSeconds podMonitorNamespaceSelector "
            "podMonitorSelector probeNamespaceSelector probeSelector prometheusExternalLabelName "
            "replicaExternalLabelName retentionSize ruleNamespaceSelector ruleSelector "
            "scrapeConfigNamespaceSelector scrapeConfigSelector scrapeInterval scrapeTimeout "
            "serviceMonitorNamespaceSelector serviceMonitorSelector shards"},
        {"", irrelevant,
            "allowOverlappingBlocks convertClassicHistogramsToNHCB disableCompaction enableOTLPReceiver "
            "enableRemoteWriteReceiver enforcedKeepDroppedTargets excludedFromEnforcement exemplars "
            "keepDroppedTargets nameEscapingScheme nameValidationScheme otlp overrideHonorTimestamps "
            "prometheusRulesExcludedFromEnforce queryLogFile reloadStrategy remoteRead remoteWrite "
            "remoteWriteReceiverMessageVersions runtime scrapeClassicHistograms scrapeFailureLogFile "
            "scrapeNativeHistograms scrapeProtocols serviceDiscoveryRole shardRetentionPolicy thanos "
            "tracingConfig tsdb walCompression"},
        {"", Detection,
            "arbitraryFSAccessThroughSMs bodySizeLimit enforcedBodySizeLimit enforcedLabelLimit "
            "enforcedLabelNameLengthLimit enforcedLabelValueLengthLimit enforcedSampleLimit enforcedTargetLimit "
            "ignoreNamespaceSelectors labelLimit=0|false labelNameLengthLimit=0|false "
            "labelValueLengthLimit=0|false listenLocal overrideHonorLabels podTargetLabels sampleLimit=0|false "
            "scrapeClasses shardingStrategy targetLimit=0|false"},
        {"", Timing, "ruleQueryOffset=0s"},
        // Prometheus finds its Alertmanagers through the API server.
        {"", Delivery,
            "additionalAlertManagerConfigs apiserverConfig automountServiceAccountToken=true "
            "enforcedNamespaceLabel"},
        {"alerting.alertmanagers", modelled, "name namespace pathPrefix port"},
        {"alerting.alertmanagers", irrelevant, "enableHttp2 noProxy"},
        {"alerting.alertmanagers", Timing, "timeout=10s"},
        {"alerting.alertmanagers", Delivery,
            "alertRelabelings apiVersion=v2|V2 authorization basicAuth bearerTokenFile proxyConnectHeader "
            "proxyFromEnvironment proxyUrl relabelings scheme=http|HTTP sigv4 tlsConfig"},
        {"query", irrelevant, "maxConcurrency"},
        {"query", Delivery, "lookbackDelta=5m maxSamples timeout"},
        {"rules.alert", Timing, "forGracePeriod=10m forOutageTolerance=1h resendDelay=1m"},
        {"web", irrelevant, "maxConnections pageTitle"},
        {"web", Detection, "tlsConfig"},
    };
    static const FieldTable table = FieldTable(ownFields).include("", sharedServerFields());
    return table;
}

const FieldTable& alertmanagerResource()
{
    static const FieldTable ownFields{
        {"", modelled,
            "additionalPeers alertmanagerConfigMatcherStrategy alertmanagerConfigNamespaceSelector "
            "alertmanagerConfigSelector clusterAdvertiseAddress clusterGossipInterval clusterLabel "
            "clusterPeerTimeout clusterPushpullInterval configSecret forceEnableClusterMode listenLocal"},
        {"", irrelevant, "automountServiceAccountToken configMaps"},
        {"", Clustering, "clusterTLS limits"},
        {"", Delivery, "enableFeatures"},
        {"alertmanagerConfiguration", modelled, "global name"},
        {"alertmanagerConfiguration", Delivery, "templates"},
        {"web", irrelevant, "getConcurrency"},
        // Operator 0.93 writes the timeout without a unit, which Alertmanager refuses.
        {"web", Delivery, "timeout=0 tlsConfig"},
    };
    static const FieldTable table = FieldTable(ownFields).include("", sharedServerFields());
    return table;
}

const FieldTable& alertmanagerConfigResource()
{
    static const FieldTable table{
        {"", modelled, "inhibitRules muteTimeIntervals timeIntervals"},
        {"route", modelled,
            "activeTimeIntervals continue groupBy groupInterval groupWait matchers muteTimeIntervals receiver "
            "repeatInterval routes"},
        {"receivers", modelled,
            "discordConfigs emailConfigs msteamsConfigs msteamsv2Configs name opsgenieConfigs pagerdutyConfigs "
            "pushoverConfigs rocketchatConfigs slackConfigs snsConfigs telegramConfigs victoropsConfigs "
            "webexConfigs webhookConfigs wechatConfigs"},
    };
    return table;
}

const FieldTable& ruleResource()
{
    static const FieldTable table{
        {"groups", modelled, "interval labels limit name query_offset"},
        {"groups", irrelevant, "partial_response_strategy"},
        {"groups.rules", modelled, "alert annotations expr for keep_firing_for labels record"},
    };
    return table;
}

const FieldTable& monitorResource()
{
    static const FieldTable ownFields{
        {"", modelled, "jobLabel namespaceSelector podTargetLabels selector targetLabels"},
        {"", irrelevant, "attachMetadata selectorMechanism serviceDiscoveryRole"},
    };
    static const FieldTable table = FieldTable(ownFields)
                                        .include("", sharedScrapeFields())
                                        .include("endpoints", endpointFields())
                                        .include("podMetricsEndpoints", endpointFields());
    return table;
}

const FieldTable& scrapeConfigResource()
{
    static const FieldTable ownFields{
        {"", modelled, "jobName metricsPath scheme scrapeInterval scrapeTimeout staticConfigs"},
        // A job with service discovery is reported as a gap of its own.
        {"", modelled,
            "azureSDConfigs consulSDConfigs digitalOceanSDConfigs dnsSDConfigs dockerSDConfigs "
            "dockerSwarmSDConfigs ec2SDConfigs eurekaSDConfigs fileSDConfigs gceSDConfigs hetznerSDConfigs "
            "httpSDConfigs ionosSDConfigs kubernetesSDConfigs kumaSDConfigs lightSailSDConfigs linodeSDConfigs "
            "nomadSDConfigs openstackSDConfigs ovhcloudSDConfigs puppetDBSDConfigs scalewaySDConfigs"},
        {"", irrelevant,
            "enableCompression enableHTTP2 honorTimestamps nameEscapingScheme nameValidationScheme noProxy params "
            "trackTimestampsStaleness"},
        {"", Detection,
            "authorization basicAuth honorLabels metricRelabelings oauth2 proxyConnectHeader proxyFromEnvironment "
            "proxyUrl relabelings tlsConfig"},
    };
    static const FieldTable table = FieldTable(ownFields).include("", sharedScrapeFields());
    return table;
}

} // namespace halab::deploy::fields
