#pragma once

// The rules by name, for the table in rules.cpp. A small family shares a file.

#include "check/rule.h"

namespace halab::deploy::lint {

// replica_labels.cpp: what tells two Prometheus servers apart, and whom it must not trouble
extern const Rule replicaLabelInAlerts, sameExternalLabels, replicaVariableUnset, replicaVariableNotExpanded;
// telling.cpp: the way of an alert from every Prometheus to every Alertmanager
extern const Rule alertsThroughLoadBalancer, alertmanagerNotTold, gossipPortAsTarget, pathPrefixMissing,
    alertmanagerUnknown;
// gossip.cpp: Alertmanagers that do not hear each other
extern const Rule clusterNotConnected, gossipHalfOpen, clusterSwitchedOff, clusterPeerOnce, peerNotResolvable;
// membership.cpp: what members call themselves and each other
extern const Rule advertiseAddressMissing, advertiseAddressIsAName, advertisedAddressUnreachable, clusterWithoutALabel,
    clusterLabelsDiffer, peerNamesEqual;
// notifying.cpp: routes, receivers and their timings
extern const Rule alertmanagerConfigsDiffer, repeatBeyondRetention, peerTimeoutTooShort, flushBeforeLastInLine;
// receivers.cpp: where notifications end
extern const Rule labReceiverLeft, nobodyIsTold;
// ended_services.cpp
extern const Rule opsgenieEnds, teamsWebhooksEnded;
// heartbeat.cpp
extern const Rule noDeadMansSwitch, deadMansSwitchMuted;
// placement.cpp: what fails together
extern const Rule oneMachine, oneZone, sameNode, single, drainedTogether, queriesTakeTurns;
extern const Rule budgetBlocksDrains, budgetRefused, podUnschedulable;
// storage.cpp
extern const Rule sharedDataFolder, forgetful, fileMountedAlone, networkFileSystem, killedWhileReplaying;
// alerts.cpp: alerts that stay quiet, or cry for nothing
extern const Rule goneTargetNotDown, forShorterThanAScrape, ruleFileMissing, valueInLabel;
// pairs.cpp: servers that should do the same, and watch each other
extern const Rule prometheusServersDiffer, nobodyWatches, downWithoutAlert;
// refusals.cpp: what a release does not know
extern const Rule flagRefused, keyRefused, fileRefused, alertApiRefused;
// scrapes.cpp: the path at which a server of the deployment is scraped
extern const Rule scrapePathWrong;
// surroundings.cpp: what is around the servers
extern const Rule namespaceMatcher, chartIgnoresIt, openToBeStopped;

} // namespace halab::deploy::lint
