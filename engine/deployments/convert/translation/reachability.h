#pragma once

// Determines which connections between a deployment's servers are blocked, so that its lab can block them too.

#include "exercise/exercise.h"
#include "lint/deployment_view.h"

#include <optional>
#include <vector>

namespace halab::convert {

/// Returns which kind of traffic is blocked from the server `from` to the gossip port of `to`, or std::nullopt if
/// nothing is blocked. `findings` are the deployment's lint findings.
std::optional<lab::Blocked> blockedGossip(const lint::DeploymentView& view,
    const std::vector<lint::CheckFinding>& findings, const deploy::DeployedServer& from,
    const deploy::DeployedServer& to);

} // namespace halab::convert
