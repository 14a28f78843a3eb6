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

/// Parses all YAML documents in `text` and adds their objects to `out`. Returns the errors in line order. `original`
/// holds the lab's initial objects, or is nullptr. If it is given, a new StatefulSet or an unsupported change to an
/// existing one is an error, because the model cannot apply it.
std::vector<ManifestError> readManifest(
    const std::string& text, ManifestObjects& out, const ManifestObjects* original = nullptr);

/// Parses several manifests. `files` maps each path to the file's text. On failure, returns only the first error, with
/// its location if it has one.
Result<ManifestObjects> readManifests(
    const std::map<std::string, std::string>& files, const ManifestObjects* original = nullptr);

} // namespace halab::lab::kubernetes
