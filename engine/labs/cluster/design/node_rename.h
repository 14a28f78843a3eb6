#pragma once

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Renames a node, and updates what refers to it: addresses in all files and flags, its own replica labels and
/// variables, and the receivers in alertmanager.yml that stand for it. Its aliases (NodeSpec::names) stay.
void renameNode(std::vector<NodeSpec>& nodes, const std::string& name, const std::string& newName);

} // namespace halab::lab
