#pragma once

// The table of the rules that check files. A new rule needs its declaration and its row here.

#include "lint/rule.h"

#include <array>

namespace halab::lint {

// replica_labels.cpp: external labels that distinguish Prometheus replicas and must not reach Alertmanager
extern const LintRule replicaLabelInAlerts, sameExternalLabels, replicaVariableUnset, replicaVariableNotExpanded;
// alert_delivery.cpp: the path of an alert from every Prometheus to every Alertmanager
extern const LintRule alertsThroughLoadBalancer, alertmanagerNotTargeted, gossipPortAsTarget, pathPrefixMissing,
    alertmanagerUnknown;
// addresses.cpp: targets and receivers that are not reached, and ports that are taken twice
extern const LintRule scrapeAddressWrong, receiverAddressWrong, portTakenTwice;
// shared_targets.cpp: targets that only one replica reaches, or that have the labels of another
extern const LintRule targetReachedByOneReplica, targetsWithSameLabels;
// gossip.cpp: Alertmanagers that cannot reach each other
extern const LintRule clusterNotConnected, gossipHalfOpen, clusterSwitchedOff, duplicatePeerKeyInHelmValues,
    peerNotResolvable;
// membership.cpp: advertised addresses, cluster labels and peer names
extern const LintRule advertiseAddressMissing, advertiseAddressIsAName, advertisedAddressUnreachable,
    clusterWithoutALabel, clusterLabelsDiffer, peerNamesEqual;
// notifying.cpp: routes, receivers and their timings
extern const LintRule alertmanagerConfigsDiffer, repeatBeyondRetention, longGroupWait, peerTimeoutTooShort,
    peerWaitExceedsGroupInterval;
// receivers.cpp: receivers that reach nobody, or the same people twice
extern const LintRule leftoverLabReceiver, nobodyIsNotified, repeatedIntegration;
// routing.cpp: alerts that the configuration keeps from their receivers
extern const LintRule receiverUnreached, routeUnreached, alwaysInhibited, alertMuted, alertAlwaysDropped;
// sending.cpp: notifications that cannot be sent
extern const LintRule templateUndefined, receiverOnLocalhost, secretNotMounted, mailNeedsTlsTwice;
// unscraped_series.cpp: alerts on series that no server stores
extern const LintRule seriesNotScraped;
// web_access.cpp: connections that an Alertmanager does not accept
extern const LintRule alertsNotAccepted;
// discontinued_services.cpp: integrations whose service is being discontinued
extern const LintRule opsgenieEnds, teamsWebhooksEnded;
// heartbeat.cpp: the always-firing alert that shows that monitoring works
extern const LintRule noDeadMansSwitch, deadMansSwitchMuted;
// placement.cpp: replicas that fail together, disruption budgets and scheduling
extern const LintRule replicasOnOneMachine, replicasInOneZone, replicasOnSameNode, singleReplica, drainedTogether,
    queriesAlternateBetweenReplicas;
extern const LintRule budgetBlocksDrains, disruptionBudgetRejected, podUnschedulable;
// kubernetes_pods.cpp: claims, update strategies and the DNS names of pods
extern const LintRule claimNeverBinds, updateWaitsForVolume, updateSkipsPods, serviceNotHeadless;
// storage.cpp: data directories, volumes and mounts
extern const LintRule sharedDataFolder, storageNotPersistent, fileMountedAlone, networkFileSystem, killedWhileReplaying;
// alerts.cpp: alerts that fail to fire, or fire falsely
extern const LintRule vanishedTargetNotDetected, forShorterThanAScrape, ruleFileMissing, valueInLabel;
extern const LintRule alertNeverFires, rangeTooShort, ruleNotLoaded;
// pairs.cpp: replicas that should have the same configuration and monitor each other
extern const LintRule prometheusServersDiffer, serverNotMonitored, downWithoutAlert;
// refusals.cpp: flags and files that the deployed release rejects
extern const LintRule flagRejected, configKeyRejected, fileRejected, alertApiVersionRejected;
// scrapes.cpp: the path at which a server of the deployment is scraped
extern const LintRule scrapePathWrong;
// operator_resources.cpp: resources that the operator does not use
extern const LintRule operatorWritesNoConfig, operatorIgnoresSecret, operatorSkipsConfig;
// surroundings.cpp: the operator, Helm charts and exposed endpoints
extern const LintRule operatorRefusesKey, namespaceMatcher, chartIgnoresValue, lifecycleApiExposed;

/// The rules for the most common problems come first.
inline constexpr auto builtInRules = std::to_array<const LintRule*>({
    &replicaLabelInAlerts,
    &alertsThroughLoadBalancer,
    &clusterNotConnected,
    &gossipHalfOpen,
    &noDeadMansSwitch,
    &deadMansSwitchMuted,
    &advertiseAddressMissing,
    &alertmanagerConfigsDiffer,
    &replicasOnOneMachine,
    &replicasInOneZone,
    &replicasOnSameNode,
    &singleReplica,
    &repeatBeyondRetention,
    &sharedDataFolder,
    &alertmanagerNotTargeted,
    &gossipPortAsTarget,
    &vanishedTargetNotDetected,
    &storageNotPersistent,
    &drainedTogether,
    &budgetBlocksDrains,
    &disruptionBudgetRejected,
    &podUnschedulable,
    &claimNeverBinds,
    &updateWaitsForVolume,
    &updateSkipsPods,
    &serviceNotHeadless,
    &killedWhileReplaying,
    &peerTimeoutTooShort,
    &peerWaitExceedsGroupInterval,
    &sameExternalLabels,
    &replicaVariableUnset,
    &replicaVariableNotExpanded,
    &prometheusServersDiffer,
    &serverNotMonitored,
    &downWithoutAlert,
    &flagRejected,
    &configKeyRejected,
    &fileRejected,
    &alertApiVersionRejected,
    &clusterSwitchedOff,
    &duplicatePeerKeyInHelmValues,
    &advertiseAddressIsAName,
    &advertisedAddressUnreachable,
    &pathPrefixMissing,
    &scrapePathWrong,
    &scrapeAddressWrong,
    &targetReachedByOneReplica,
    &targetsWithSameLabels,
    &portTakenTwice,
    &clusterWithoutALabel,
    &clusterLabelsDiffer,
    &peerNamesEqual,
    &peerNotResolvable,
    &forShorterThanAScrape,
    &alertNeverFires,
    &ruleNotLoaded,
    &valueInLabel,
    &queriesAlternateBetweenReplicas,
    &fileMountedAlone,
    &operatorRefusesKey,
    &operatorWritesNoConfig,
    &operatorIgnoresSecret,
    &operatorSkipsConfig,
    &namespaceMatcher,
    &chartIgnoresValue,
    &leftoverLabReceiver,
    &networkFileSystem,
    &lifecycleApiExposed,
    &alertmanagerUnknown,
    &ruleFileMissing,
    &nobodyIsNotified,
    &alertsNotAccepted,
    &receiverUnreached,
    &routeUnreached,
    &alwaysInhibited,
    &alertMuted,
    &alertAlwaysDropped,
    &templateUndefined,
    &receiverOnLocalhost,
    &receiverAddressWrong,
    &repeatedIntegration,
    &secretNotMounted,
    &mailNeedsTlsTwice,
    &longGroupWait,
    &rangeTooShort,
    &seriesNotScraped,
    &teamsWebhooksEnded,
    &opsgenieEnds,
});

} // namespace halab::lint
