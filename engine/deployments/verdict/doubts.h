#pragma once

// Keeps a drill from passing or blaming on a guess. Whatever was not read, is not modelled or was supplied by HA Lab
// becomes a doubt about some promises. Such a promise never counts as kept, and counts as broken only if `halab check`
// finds the cause in the user's own files.

#include "verdict/deployment_drill.h"

#include <vector>

namespace halab::verdict {

std::vector<drill::DrillPromise> promisesAffectedBy(deploy::AlertingImpact impact);

/// Returns the doubts that follow from the gaps of `deployment`, and from the files that could not be parsed.
std::vector<drill::DrillDoubt> findDoubts(const deploy::Deployment& deployment, const std::vector<Error>& brokenFiles);
drill::DrillDoubt makeMockRulesDoubt(const deploy::Deployment& deployment);

/// Withdraws the verdicts and findings of `result` that are in doubt, and updates its headline. `checkFindings` are
/// those of DrillInput::checkedDeployment().
void applyDoubts(
    const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings, DeploymentDrillResult& result);

} // namespace halab::verdict
