#pragma once

// Determines which connections between a deployment's servers are blocked, so that its lab can block them too.

#include "exercise/exercise.h"
#include "lint/deployment_view.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::convert {

/// What listens on a port of a server.
enum class ServerPortRole {
    Web,
    Gossip,
    Closed, ///< Nothing listens on the port.
    Other, ///< The port is not the server's, but another program on the same machine or pod may listen on it.
};

/// Classifies the port that an address reaches on `server`. `reach` is the resolved address, and `host` is the
/// address's host name. Assumes the web port if the port cannot be determined.
ServerPortRole portRoleAt(const lint::DeploymentView& view, const deploy::DeployedServer& server,
    const lint::ResolvedAddress& reach, const std::string& host);

/// Returns which kind of traffic is blocked from the server `from` to the gossip port of `to`, or std::nullopt if
/// nothing is blocked. `findings` are the deployment's lint findings.
std::optional<lab::Blocked> blockedGossip(const lint::DeploymentView& view,
    const std::vector<lint::CheckFinding>& findings, const deploy::DeployedServer& from,
    const deploy::DeployedServer& to);

/// Returns true if the problem in `finding` disappears when the deployment is run as a lab. A lab uses its own machines
/// and disks, and works around settings that would keep a server from starting. Always false for findings of severity
/// "hint".
bool isMaskedByLab(const lint::CheckFinding& finding);

} // namespace halab::convert
