#pragma once

// Chooses one of the deployments in a repository. `check` judges all of them, but a drill, a lab, a diagram or an
// export is made of one.

#include "deploy/sources/source.h"
#include "lint/finding.h"

#include <string>
#include <vector>

namespace halab::convert {

struct SelectedDeployment {
    deploy::Deployment
        deployment; ///< It has a gap for each deployment that was left out, with the command that selects it.
    std::string name; ///< The value of --deployment that selects it, usually the path of its main file.
    std::vector<std::string> otherNames; ///< The deployments that were left out, best first.
};

/// Returns the deployment that `input.options` names, or else the most complete one, after assumeMissingFiles(). If the
/// input has the settings of an export, they complete it.
/// Returns an error with the likely reason if the input has no Prometheus or Alertmanager.
Result<SelectedDeployment> selectDeployment(const deploy::DeploymentInput& input);

/// Removes the findings of `halab check` that concern only the deployments which selectDeployment() leaves out.
void keepFindingsOfSelection(const deploy::DeploymentInput& input, std::vector<lint::CheckFinding>& findings);

/// Returns the user's command with the flag that selects the deployment `name`.
std::string commandForDeployment(const deploy::ReadOptions& options, const std::string& name);

} // namespace halab::convert
