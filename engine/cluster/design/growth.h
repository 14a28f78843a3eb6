#pragma once

// How a cluster grows and shrinks, as values: what a further node is like, and what that changes in the files and flags
// of the others. The text of their files stays as its author wrote it.

#include "base/result.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// A further node of this kind, as its siblings are configured; where there are none, as the workshop has it.
/// `taken`: names that it cannot have besides those of the others.
NodeSpec furtherNode(const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& taken);

/// The nodes with this one among them: whoever scrapes, tells or joins its siblings does so with it, and a
/// receiver gets a route. Errors: a file
/// into which nothing can be written, with its line.
Result<std::vector<NodeSpec>> grown(std::vector<NodeSpec> nodes, NodeSpec node);

/// The nodes without it: nobody scrapes it, tells it, or looks for it as a peer.
Result<std::vector<NodeSpec>> parted(std::vector<NodeSpec> nodes, const std::string& name);

} // namespace halab::lab
