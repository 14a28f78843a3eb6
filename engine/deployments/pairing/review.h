#pragma once

// Judges the changed files by reading them again, and says what the pair leaves open.

#include "lint/finding.h"
#include "pairing/platform.h"

#include <vector>

namespace halab::pairing {

/// Returns the findings of `halab check` for one deployment of `input`.
std::vector<lint::CheckFinding> checkSelection(deploy::DeploymentInput input, deploy::Deployment selected);

/// Returns true if the finding says that replicas exist, but do not work together.
bool isDisconnection(const lint::CheckFinding& finding);

/// Fails if the changes are unsafe, or leave an error that a pair must not have. `before` are the input's findings.
Status reviewChanges(PairPlatform& platform, const std::vector<lint::CheckFinding>& before);
/// Returns the finding with its place and its fix.
std::string formatFinding(const lint::CheckFinding& finding);
void reportFinding(PairDraft& draft, const lint::CheckFinding& finding);
/// Fails if the changes would harm another deployment. Warns if they change one without harm.
Status checkSharedFiles(PairDraft& draft);
/// Lists each sender that reaches only one of the Alertmanagers as still single.
void reportOtherSenders(PairDraft& draft);
void reportWhatIsSingle(PairDraft& draft, const std::vector<lint::CheckFinding>& findings);

/// Returns what the user can add by hand to `deployment` after `refusal`. Returns no lines if they would not help.
std::vector<std::string> listManualLines(const deploy::DeploymentInput& input, const deploy::Deployment& deployment,
    const PairOptions& options, const Error& refusal);

} // namespace halab::pairing
