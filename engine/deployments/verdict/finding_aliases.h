#pragma once

// Keeps the finding IDs that users have stored in .halab.yaml valid. Earlier releases grouped findings by symptoms
// alone, shortened node names to 50 characters, and drilled all deployments of a folder together, with qualified names.

#include "drill/report.h"
#include "verdict/drill_input.h"

#include <set>
#include <string>
#include <vector>

namespace halab::verdict {

/// Returns, for each finding, its ID and the IDs under which earlier releases reported it.
std::vector<std::set<std::string>> listFindingAliases(
    const DrillInput& input, const std::vector<drill::DrillFinding>& findings);

} // namespace halab::verdict
