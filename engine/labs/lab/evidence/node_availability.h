#pragma once

// Finds and describes nodes that a check needs but that are not running.

#include "lab/evidence/evidence.h"

#include <vector>

namespace halab::lab {

/// Returns whether a node in this state stays unresponsive until somebody starts or resumes it.
bool isNodeUnavailable(NodeState state);

/// Returns the nodes in `names` that will not respond until somebody starts or resumes them. Each entry is a node name
/// or a role that stands for a node, as returned by Predicate::needs().
std::vector<std::string> unavailableNodes(const std::vector<std::string>& names, const Evidence& evidence);

/// Describes why `node` is unavailable, such as "webhook is stopped". The wording does not imply a mistake, because an
/// exercise step may have asked the student to stop the node.
std::string describeUnavailableNode(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
