#pragma once

// The way back from an edited design to the files that it was opened from.

#include "base/edit/text_edit.h"
#include "cluster/design/document.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::convert {

struct DeploymentPatch {
    edit::FileTexts files; ///< The new texts of the files that change, by their names in the input.
    std::vector<std::string> omissions; ///< A sentence for each edit that is not in `files`, with the reason.
};

/// Returns the smallest changes to the files of `input` that give its servers the files and flags of `design`. New
/// addresses of servers are written as the deployment knows them. Fails if `input` cannot run as a lab.
Result<DeploymentPatch> makeDeploymentPatch(const deploy::DeploymentInput& input, const lab::ClusterDesign& design);

} // namespace halab::convert
