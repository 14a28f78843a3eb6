#pragma once

// Manifests as the model reads them. A field that it cannot play is a mistake, also where Kubernetes has it: nothing
// that somebody writes is ignored.

#include "base/result.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "kubernetes/field.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab::kubernetes {

using k8s::Mistake;

/// Adds the objects of all documents in a file. Returns its mistakes in the order of their lines. `given` has the
/// StatefulSets as the lab was written, where they are known: the model cannot make others.
std::vector<Mistake> readManifest(const std::string& text, Objects& out, const Objects* given = nullptr);

/// The same of several files by their paths. The error is the first mistake, with its place.
Result<Objects> readManifests(const std::map<std::string, std::string>& files, const Objects* given = nullptr);

} // namespace halab::lab::kubernetes
