#pragma once

// The entry point of the linter: applies all rules to a deployment.

#include "deploy/sources/source.h"
#include "lint/finding.h"

#include <string_view>
#include <vector>

namespace halab::lint {

/// Runs all lint rules and returns their findings. Errors that prevent a server from starting come first. The other
/// findings follow, sorted by file and line. A finding is suppressed by a comment "halab: allow RULE" on its line or
/// the line above, in any kind of file.
std::vector<CheckFinding> checkDeployment(const deploy::DeploymentInput& input);

/// Returns true if the finding is an error from a configuration loader. An editor that runs the loaders itself omits
/// these.
bool isLoaderFinding(const CheckFinding& finding);

/// Returns true if `line` has a comment that suppresses `rule`, such as "# halab: allow same-node, single".
bool lineSuppressesRule(std::string_view line, std::string_view rule);

} // namespace halab::lint
