#pragma once

// Determines whether an Alertmanager accepts the connections of a Prometheus. Used by a lint rule, and to keep a
// refused connection refused in the simulated copy.

#include "deploy/deployment.h"
#include "lint/finding_message.h"

#include <string>

namespace halab::deploy::lint {

struct AlertAccess {
    Tristate isAccepted = Tristate::Yes; ///< Unknown if it depends on a password or certificate that was not checked.
    FindingMessage problem = {}; ///< Set if the alerts are refused, like `fix`.
    std::string fix = {};
    SourceLocation location = {};
};

/// Compares `entry` of the Prometheus `from` with the NetworkPolicies and the --web.config.file of `to`.
AlertAccess checkAlertAccess(const DeployedServer& from, const AlertmanagerTargets& entry, const DeployedServer& to);

} // namespace halab::deploy::lint
