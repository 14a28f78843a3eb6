#pragma once

// Declares the lint rules for the table in rules.cpp, grouped by the file that defines them.

#include "check/rule.h"

namespace halab::deploy::lint {

// replica_labels.cpp: external labels that distinguish Prometheus replicas and must not reach Alertmanager
extern const Rule replicaLabelInAlerts, sameExternalLabels, replicaVariableUnset, replicaVariableNotExpanded;
// alert_delivery.cpp: the path of an alert from every Prometheus to every Alertmanager
extern const Rule alertsThroughLoadBalancer, alertmanagerNotTold, gossipPortAsTarget, pathPrefixMissing,
    alertmanagerUnknown;
// gossip.cpp: Alertmanagers that cannot reach each other
extern const Rule clusterNotConnected, gossipHalfOpen, clusterSwitchedOff, clusterPeerOnce, peerNotResolvable;
// membership.cpp: advertised addresses, cluster labels and peer names
extern const Rule advertiseAddressMissing, advertiseAddressIsAName, advertisedAddressUnreachable, clusterWithoutALabel,
    clusterLabelsDiffer, peerNamesEqual;
// notifying.cpp: routes, receivers and their timings
extern const Rule alertmanagerConfigsDiffer, repeatBeyondRetention, peerTimeoutTooShort, flushBeforeLastInLine;
// receivers.cpp: receivers that do not reach a person
extern const Rule labReceiverLeft, nobodyIsTold;
// ended_services.cpp: integrations whose service is being discontinued
extern const Rule opsgenieEnds, teamsWebhooksEnded;
// heartbeat.cpp: the always-firing alert that shows that monitoring works
extern const Rule noDeadMansSwitch, deadMansSwitchMuted;
// placement.cpp: replicas that fail together, disruption budgets and scheduling
extern const Rule oneMachine, oneZone, sameNode, single, drainedTogether, queriesTakeTurns;
extern const Rule budgetBlocksDrains, budgetRefused, podUnschedulable;
// storage.cpp: data directories, volumes and mounts
extern const Rule sharedDataFolder, forgetful, fileMountedAlone, networkFileSystem, killedWhileReplaying;
// alerts.cpp: alerts that fail to fire, or fire falsely
extern const Rule goneTargetNotDown, forShorterThanAScrape, ruleFileMissing, valueInLabel;
// pairs.cpp: replicas that should have the same configuration and monitor each other
extern const Rule prometheusServersDiffer, nobodyWatches, downWithoutAlert;
// refusals.cpp: flags and files that the deployed release rejects
extern const Rule flagRefused, keyRefused, fileRefused, alertApiRefused;
// scrapes.cpp: the path at which a server of the deployment is scraped
extern const Rule scrapePathWrong;
// surroundings.cpp: the operator, Helm charts and exposed endpoints
extern const Rule namespaceMatcher, chartIgnoresIt, openToBeStopped;

} // namespace halab::deploy::lint
