#pragma once

// Emulates prometheus-operator: turns its resources into servers, including everything that the operator adds.

#include "deploy/sources/kubernetes/cluster_context.h"

#include <string>
#include <string_view>

namespace halab::deploy::kubernetes {

/// The scrape job that replaces the servers' own ServiceMonitors in DeployedServer::operatorGeneratedFiles.
inline constexpr std::string_view selfMonitoringJobName = "monitoring";

/// The API group of the operator's custom resources.
inline constexpr std::string_view operatorGroup = "monitoring.coreos.com";

/// Adds the servers of all `Alertmanager` and `Prometheus` resources, and the headless Services that the operator
/// creates for them.
void addOperatorServers(ClusterContext& site);

/// Fills in the rules, jobs and Alertmanager targets of the operator's Prometheus servers. Call it after
/// addFrontends().
void addOperatorSetups(ClusterContext& site);

/// Generates the files that the operator would write for each Prometheus, and stores them in the server.
void addOperatorFiles(ClusterContext& site);

/// Returns whether the label and namespace selectors of `owner` match `candidate`. `selectorPrefix` chooses the
/// selector fields: "rule", "serviceMonitor" and so on.
Tristate selectsResource(
    const ManifestCluster& cluster, const Manifest& owner, std::string_view selectorPrefix, const Manifest& candidate);

/// Returns the first {name, key} reference in `node` whose Secret is among the files, but lacks that key. Returns
/// nullptr if there is none, or if `node` is nullptr.
const yaml::Node* findMissingSecretKey(const ManifestCluster& cluster, const Manifest& owner, const yaml::Node* node);

/// Sets the configuration of an operator-managed Alertmanager. The configuration Secret goes into the server's `files`.
/// The result of merging it with the selected AlertmanagerConfigs goes into `operatorGeneratedFiles`.
void addOperatorConfiguration(ClusterContext& site, const Manifest& manifest, DeployedServer& server);

/// Finds AlertmanagerConfig routes that miss their intended alerts, and records them as ignored settings. This happens
/// because the Prometheus Operator adds a namespace matcher to each route, so an alert without a `namespace` label
/// cannot match.
void recordNamespaceMismatches(ClusterContext& site);

} // namespace halab::deploy::kubernetes
