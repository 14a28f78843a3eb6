#pragma once

// Parses the manifests of a lab. A field that the model cannot simulate is an error even if Kubernetes supports it, so
// that nothing is silently ignored.

#include "base/result.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "kubernetes/manifest_field.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab::kubernetes {

using k8s::ManifestError;

/// Adds the objects of all documents in `text` to `out`, and returns the errors in line order. `original`, if not
/// nullptr, has the lab's initial StatefulSets, because the model cannot create others.
std::vector<ManifestError> readManifest(
    const std::string& text, ManifestObjects& out, const ManifestObjects* original = nullptr);

/// Parses several files, given by path. Returns the first error with its location.
Result<ManifestObjects> readManifests(
    const std::map<std::string, std::string>& files, const ManifestObjects* original = nullptr);

} // namespace halab::lab::kubernetes
