#pragma once

// Finds and describes nodes that a check needs but that are not running.

#include "lab/evidence/evidence.h"

#include <vector>

namespace halab::lab {

/// Returns whether a node in this state stays unresponsive until somebody starts or resumes it.
bool isNodeUnavailable(NodeState state);

/// Resolves node names and roles, such as those of Predicate::needs(), and returns the nodes that are unavailable.
std::vector<std::string> unavailableNodes(const std::vector<std::string>& names, const Evidence& evidence);

/// Returns a text such as "webhook is stopped". It is neutral, because a step may have asked the student to stop the
/// node.
std::string describeUnavailableNode(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
