#pragma once

// Recognizes kustomizations in sibling folders that are applied to one cluster, such as prometheus/ and alertmanager/.

#include "deploy/sources/kubernetes/cluster.h"

#include <vector>

namespace halab::deploy::kubernetes {

/// Joins a cluster that has only Prometheus servers with one that has only Alertmanagers, if their folders have the
/// same parent and no other sibling has a server. Otherwise the siblings may be stages or sites, and stay apart.
std::vector<ManifestCluster> joinSiblingClusters(std::vector<ManifestCluster> clusters);

} // namespace halab::deploy::kubernetes
