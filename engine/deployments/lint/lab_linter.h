#pragma once

// Applies the rules of `halab check` to the nodes of a lab, for the lab loader, the checks and the editor.

#include "exercise/node_linter.h"

#include <vector>

namespace halab::lint {

/// Returns the findings about all nodes together, errors first.
std::vector<lab::LintFinding> lintNodes(const std::vector<lab::NodeSpec>& nodes);

/// Makes this linter the one that labs use. Each program that loads a lab calls it first.
void passLinterToLabs();

} // namespace halab::lint
