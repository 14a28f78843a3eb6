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

/// Returns what listens on the port that an address leads to on `server`. `reach` is the resolved address, and `host`
/// is the address's host name.
ServerPortRole portRoleAt(const lint::DeploymentView& view, const DeployedServer& server,
    const lint::ResolvedAddress& reach, const std::string& host);

/// Returns which traffic `from` cannot send to the gossip port of `to`, or std::nullopt if none is blocked. `findings`
/// are those of the deployment.
std::optional<lab::Blocked> blockedGossip(const lint::DeploymentView& view,
    const std::vector<lint::CheckFinding>& findings, const DeployedServer& from, const DeployedServer& to);

/// Returns true if a lab does not reproduce the finding, because it replaces what causes it: machines, disks or a
/// failing start.
bool isMaskedByLab(const lint::CheckFinding& finding);

} // namespace halab::deploy
