#pragma once

// Groups manifests into sets that are applied to the same Kubernetes cluster.

#include "deploy/sources/kubernetes/manifest.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

/// Objects that are applied together: plain manifests, or the output of a kustomization or chart.
struct ManifestCluster {
    /// Names the network scope in which the cluster's host names resolve. Becomes the DeployedServer::site of its
    /// servers.
    std::string site;
    std::vector<Manifest> objects;
    bool isComplete = true; ///< False if some objects could not be read, so an absent object may still exist.
    /// The file by which messages refer to this cluster. If empty, the file of the cluster's first server is used.
    std::string file = {};
    std::vector<Gap> gaps = {}; ///< Unknown or assumed facts that apply to all servers of the cluster.
    std::vector<std::string> joinedFiles = {}; ///< The kustomizations beside `file` that are applied separately.

    /// Records in `gaps` that part of the cluster's manifests was not read, and sets `isComplete` to false.
    void markIncomplete(
        Gap::Reason reason, SourceLocation location, std::string text, ServerAspect aspect = ServerAspect::Other);

    void addObjectsOfFile(DeploymentInput& input, const std::string& name);
    /// Returns the Kubernetes object with this kind, namespace and name, or nullptr. If an object was renamed, for
    /// example by a kustomization, both its original and its final name match.
    const Manifest* find(std::string_view kind, std::string_view nameSpace, std::string_view name) const;
};

/// Returns true for a workload with a server, an operator resource, or an object that installs a chart.
bool mayDefineServer(const Manifest& manifest);

/// Reads the Kubernetes objects of all input files, grouped into sets that are applied together. Files used by a
/// kustomization are not also read as plain manifests.
std::vector<ManifestCluster> readClusters(DeploymentInput& input);

/// Returns one set of Kubernetes objects for each kustomization that no other kustomization includes. Adds the files
/// that the kustomizations use to `consumedFiles`.
std::vector<ManifestCluster> kustomizedClusters(DeploymentInput& input, std::set<std::string>& consumedFiles);

} // namespace halab::deploy::kubernetes
