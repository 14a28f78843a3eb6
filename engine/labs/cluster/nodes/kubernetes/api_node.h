#pragma once

// The node of the kind `kubernetes`. Its files are manifests. Starting or reloading the node applies them, like
// `kubectl apply --prune`. The ClusterController acts on the applied objects.

#include "base/flags.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>

namespace halab::lab::kubernetes {

struct ApiOptions {
    std::string manifestFolder = "/manifests";
};

void bindFlags(Flags& flags, ApiOptions& options);
std::unique_ptr<Node> makeApiNode(Host& host, const NodeSpec& spec, const ApiOptions& options);

/// Returns the Kubernetes objects that the lab's `kubernetes` node last applied. Every apply yields a new pointer.
/// Returns nullptr if `node` is of another kind.
std::shared_ptr<const ManifestObjects> appliedObjectsOf(const Node* node);

/// Checks that the lab has at most one `kubernetes` node, that its manifests are valid, and that each of their pods is
/// a lab node.
Status validateKubernetesNodes(const std::vector<NodeSpec>& nodes);

} // namespace halab::lab::kubernetes
