#pragma once

// Words the advice of `halab check` and the drill in the syntax of the file that the user edits.

#include "deploy/deployment.h"
#include "lint/finding.h"
#include "lint/rule.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

/// Returns how to fix a finding of `rule` in the file that defines `server`. Returns an empty string if the rule's
/// general advice applies.
std::string adviceFor(const LintRule& rule, const deploy::Deployment& deployment, const deploy::DeployedServer& server);

/// Replaces the general advice of each finding for which adviceFor() has a specific one.
void tailorAdvice(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings);

} // namespace halab::lint
