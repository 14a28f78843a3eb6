#pragma once

// Determines which connections between a deployment's servers are blocked, so that its lab can block them too.

#include "check/deployment_view.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// What listens on a port of a server.
enum class ServerPortRole {
    Web,
    Gossip,
    Closed, ///< Nothing listens there.
    Other, ///< Another program on the same machine or pod may listen there.
};

/// Classifies the port that an address reaches on `server`. `reach` is the resolved address, and `host` is the
/// address's host name. Assumes the web port if the port cannot be determined.
ServerPortRole portRoleAt(const lint::DeploymentView& view, const DeployedServer& server,
    const lint::ResolvedAddress& reach, const std::string& host);

/// Returns which traffic `from` cannot send to the gossip port of `to`, or std::nullopt if none is blocked. `findings`
/// are those of the deployment.
std::optional<lab::Blocked> blockedGossip(const lint::DeploymentView& view,
    const std::vector<lint::CheckFinding>& findings, const DeployedServer& from, const DeployedServer& to);

/// Returns true if the fault in `finding` does not occur in a lab. A lab uses its own machines and disks, and works
/// around settings that would make the start fail. Always false for hints.
bool isMaskedByLab(const lint::CheckFinding& finding);

} // namespace halab::deploy
