#pragma once

// A cluster on its way into the model: its servers, and what services, policies and budgets see of their pods.

#include "deploy/sources/kubernetes/cluster.h"
#include "kubernetes/pod.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

/// Those of one resource.
struct Pods {
    std::string nameSpace;
    std::map<std::string, std::string> labels;
    std::vector<k8s::ContainerPort> ports;
    const yaml::Node* spec = nullptr; ///< with `affinity` and `topologySpreadConstraints`
    std::vector<int> hostPorts = {};
    std::vector<std::size_t> servers; ///< of `Deployment::servers`
    std::size_t resource = 0; ///< of `Deployment::resources`; only where `hasResource`
    bool hasResource = false;

    /// Returns the number of a named port, or 0 if there is none.
    std::uint16_t portNamed(const yaml::Node* name) const;
};

struct Site {
    Site(Reading& itsReading, const Cluster& itsCluster)
        : reading(itsReading)
        , deployment(itsReading.deployment)
        , cluster(itsCluster)
    {
    }

    Reading& reading;
    Deployment& deployment;
    const Cluster& cluster;
    std::vector<Pods> pods;
};

/// What a Service is called by: "alertmanager", "alertmanager.monitoring" and so on.
std::vector<std::string> namesOfService(const std::string& service, const std::string& nameSpace);

/// A name that no server has yet: with more of where it is, if need be.
std::string freeServerName(const Site& site, const std::string& name, const std::string& nameSpace);

/// 9094, unless the server is told another.
std::uint16_t portForPeers(const Server& server);

/// Where findings about an object as a whole point to: its name.
Place placeOfName(const Manifest& manifest);

/// Where the model has another number of pods (`shown`) than is written, or that is no number. Else nothing.
std::vector<Gap> gapsOfCount(const yaml::Node* written, int shown, const std::string& file);

/// Adds the servers of a Deployment, a StatefulSet, a DaemonSet or a Pod.
void addWorkload(Site& site, const Manifest& manifest);

/// Services and Ingresses: what stands in front of pods, and lets others in from outside.
void addFronts(Site& site);
/// NetworkPolicies: what gossip gets through.
void addPolicies(Site& site);
/// Decides whether the pods of each resource may share a node, and gives each server a machine and a zone.
void judgePlacement(Site& site);
/// Decides whether a drain may evict all pods of a resource, or none.
void judgeBudgets(Site& site);

} // namespace halab::deploy::kubernetes
