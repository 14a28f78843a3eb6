#pragma once

// The steps that convert the manifests of one cluster into servers of the deployment, and the state that they share.

#include "deploy/sources/kubernetes/cluster.h"
#include "kubernetes/pod.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

/// The pods of one Kubernetes workload, with the properties that matter to Services, NetworkPolicies and
/// PodDisruptionBudgets.
struct PodGroup {
    std::string nameSpace;
    std::map<std::string, std::string> labels;
    std::vector<k8s::ContainerPortSpec> ports;
    /// The YAML spec that holds the pods' scheduling settings: `affinity` and `topologySpreadConstraints`.
    const yaml::Node* spec = nullptr;
    std::vector<int> hostPorts = {};
    /// The servers that run in these pods, as indexes into `Deployment::servers`.
    std::vector<std::size_t> serverIndexes;
    std::size_t resourceIndex = 0; ///< Index into `Deployment::resources`; valid only if `hasResource`.
    bool hasResource = false;
    /// For each of `serverIndexes`, the labels that its controller gives only this pod.
    std::vector<std::map<std::string, std::string>> ownLabels = {};
    const Manifest* manifest = nullptr; ///< The workload or operator resource.
    std::string container = {}; ///< The name of the container that runs the server.

    /// Returns the number of a named port, or 0 if there is none.
    std::uint16_t portNamed(const yaml::Node* name) const;
};

/// The state while one cluster is read: its manifests, the deployment being built, and the pod groups found so far.
struct ClusterContext {
    DeploymentInput& input;
    const ManifestCluster& cluster;
    Deployment& deployment = input.deployment;
    std::vector<PodGroup> podGroups = {};
};

/// Returns the DNS names of a Service, shortest first: "alertmanager", "alertmanager.monitoring" and so on.
std::vector<std::string> serviceDnsNames(const std::string& service, const std::string& nameSpace);

/// Gives `server` a unique name based on `name`. If another server already has `name`, adds the Kubernetes namespace,
/// the cluster's site name or a number.
void setUniqueName(
    DeployedServer& server, const ClusterContext& site, const std::string& name, const std::string& nameSpace);

/// Returns the port of --cluster.listen-address, or 9094 by default.
std::uint16_t gossipPortOf(const DeployedServer& server);

/// Returns the location of `metadata.name`, which findings about the object as a whole point to.
SourceLocation nameLocation(const Manifest& manifest);

/// Returns one "not checked" note (Gap) if the replica count in `countNode` is not a number or exceeds `modelledCount`.
/// `modelledCount` is the number of pods that HA Lab models. Otherwise returns an empty vector.
std::vector<Gap> replicaCountGaps(const yaml::Node* countNode, int modelledCount, const std::string& file);

/// Adds the servers of a Deployment, a StatefulSet, a DaemonSet or a Pod.
void addWorkload(ClusterContext& site, const Manifest& manifest);

/// Adds a ServiceFrontend (an address in front of several servers) for each Service and Ingress. Also records NodePort
/// and LoadBalancer ports as published.
void addFrontends(ClusterContext& site);
/// Records for each Alertmanager whether the NetworkPolicies allow gossip over TCP and UDP.
void applyNetworkPolicies(ClusterContext& site);
/// Determines for each workload whether its pods may run on the same Kubernetes node. Also gives each server a machine
/// and a zone.
void evaluatePlacement(ClusterContext& site);
/// Determines for each workload whether its PodDisruptionBudgets let a drain evict all its pods at once, and whether
/// they block every eviction.
void evaluateBudgets(ClusterContext& site);

} // namespace halab::deploy::kubernetes
