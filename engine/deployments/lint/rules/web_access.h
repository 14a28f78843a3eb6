#pragma once

// Determines whether an Alertmanager accepts the connections of a Prometheus. Used by a lint rule, and to keep a
// refused connection refused in the simulated copy.

#include "deploy/deployment.h"
#include "lint/finding_message.h"

#include <string>

namespace halab::lint {

struct AlertAccess {
    deploy::Tristate isAccepted =
        deploy::Tristate::Yes; ///< Unknown if it depends on a password or certificate that was not checked.
    FindingMessage problem = {}; ///< Set if the alerts are refused, like `fix`.
    std::string fix = {};
    SourceLocation location = {};
};

/// Compares `entry` of the Prometheus `from` with the NetworkPolicies and the --web.config.file of `to`.
AlertAccess checkAlertAccess(
    const deploy::DeployedServer& from, const deploy::AlertmanagerTargets& entry, const deploy::DeployedServer& to);

} // namespace halab::lint
