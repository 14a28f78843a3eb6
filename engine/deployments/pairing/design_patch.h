#pragma once

// The way back from an edited design to the user's files, including the replicas that the user has added.

#include "convert/deployment_patch.h"
#include "pairing/pair.h"

namespace halab::pairing {

struct DesignPatch : convert::DeploymentPatch {
    PairResult pair = {}; ///< The warnings and the rollout, if the patch adds servers.
};

/// Like convert::makeDeploymentPatch(), but a single server that has a replica in `design` gets one by planPair().
/// The files never refer to a server that the patch does not add. `folder` is as in PairOptions.
Result<DesignPatch> makeDesignPatch(
    const deploy::DeploymentInput& input, lab::ClusterDesign design, const std::string& folder = {});

/// Like makeDesignPatch(), but only with the edits of the servers that `input` has. The caller makes the pair.
Result<convert::DeploymentPatch> makePatchWithoutReplicas(
    const deploy::DeploymentInput& input, lab::ClusterDesign design);

} // namespace halab::pairing
