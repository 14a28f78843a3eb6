#pragma once

// Finds what each server would reject in its files, and maps the errors to locations in the user's sources. A
// placeholder, or a key that a later release may know, is not a certain error: it is replaced or removed, and the file
// is validated again.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy::lint {

/// An error that a server would report when it loads one of its files.
struct FileRejection {
    /// Why the error may not occur in the real deployment.
    enum class Uncertainty {
        None,
        Placeholder, ///< the value may be substituted before deployment
        LaterRelease, ///< a newer release may know the key or function
        CompletedAtDeployment, ///< a wrapper script or additional Helm values may add what is missing
    };

    const DeployedServer* server = nullptr;
    SourceLocation location;
    std::string message; ///< the upstream error message
    std::string release; ///< the release that produces the message, such as "0.28"
    bool isKeyError = false; ///< a key is unknown, or two keys are mutually exclusive
    bool isInRuleResource = false; ///< the error is in a PrometheusRule, which the operator reads
    Uncertainty uncertainty = Uncertainty::None;
};

/// Validates every file that the servers load. A file that servers of the same release share is reported once.
std::vector<FileRejection> findFileRejections(const Deployment& deployment);

} // namespace halab::deploy::lint
