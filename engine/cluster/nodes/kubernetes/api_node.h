#pragma once

// The node of the kind `kubernetes`. Its files are manifests, and a start or a reload applies them as
// `kubectl apply --prune` does. What follows from them is the Controller's work.

#include "base/flags.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <string>

namespace halab::lab::kubernetes {

struct ApiOptions {
    std::string folder = "/manifests";
};

void bindFlags(Flags& flags, ApiOptions& options);
std::unique_ptr<Node> makeApiNode(Host& host, const NodeSpec& spec, const ApiOptions& options);

/// What such a node has applied last: another object after each time. Null of any other node.
std::shared_ptr<const Objects> appliedBy(const Node* node);

/// Whether a lab has at most one such node, its files can be read, and each of their pods is a node.
Status checkNodes(const std::vector<NodeSpec>& nodes);

} // namespace halab::lab::kubernetes
