#pragma once

// Finds what applies the user's manifests: a script that runs kubectl, or a controller that follows a Git repository.

#include "deploy/sources/kubernetes/cluster.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// A file or folder that a script passes to `kubectl apply`, `create` or `replace`.
struct AppliedPath {
    std::string path;
    std::string nameSpace; ///< Empty if the command names none.
    bool isRecursive = false;

    bool covers(const std::string& file) const;
};

std::vector<AppliedPath> findAppliedPaths(const DeploymentInput& input);

/// Removes each object that a script does not apply, if it applies another definition of it.
void dropUnappliedDuplicates(const DeploymentInput& input, std::vector<ManifestCluster>& clusters);

struct GitOpsController {
    std::string name; ///< "Flux" or "Argo CD".
    SourceLocation location; ///< One of its objects.
    std::string targetNamespace; ///< Empty unless all its objects that name one agree.
};

/// Returns the controller that has objects in `clusters`, or std::nullopt if there is none.
std::optional<GitOpsController> findGitOpsController(const std::vector<ManifestCluster>& clusters);

} // namespace halab::deploy::kubernetes
