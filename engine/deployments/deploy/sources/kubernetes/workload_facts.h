#pragma once

// Fills in the KubernetesWorkload of each workload and operator resource that runs a server.

#include "deploy/kubernetes_workload.h"
#include "deploy/sources/kubernetes/cluster_context.h"

#include <memory>
#include <vector>

namespace halab::deploy::kubernetes {

/// Returns the volumes, storage classes and budgets of those of `clusters` that have no server. They are often applied
/// apart from a chart or a kustomization.
std::vector<const Manifest*> findLooseClusterObjects(const std::vector<ManifestCluster>& clusters);

/// Sets WorkloadResource::kubernetes. `looseObjects` are those of findLooseClusterObjects().
void describeWorkloads(ClusterContext& site, const std::vector<const Manifest*>& looseObjects);

struct WorkloadOfPods {
    const PodGroup* pods;
    std::shared_ptr<KubernetesWorkload> workload;
};

/// Returns the PersistentVolumeClaim that a volume of `pods` names, or nullptr.
const Manifest* findClaimOf(const ManifestCluster& cluster, const PodGroup& pods, const yaml::Node& volume);
/// Records in `workloads` whether the volumes and storage classes among `objects` supply their claims.
void bindClaims(const ClusterContext& site, const std::vector<WorkloadOfPods>& workloads,
    const std::vector<const Manifest*>& objects);

} // namespace halab::deploy::kubernetes
