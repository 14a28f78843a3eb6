#pragma once

// Finds what each server would reject in its files, and maps the errors to locations in the user's sources. Some errors
// are uncertain: a value may be a placeholder, or a key may belong to a later release. Such a value is replaced, or
// such a key removed, and the file is validated again.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

/// An error that a server would report when it loads one of its files.
struct FileRejection {
    /// Why the error may not occur in the real deployment.
    enum class Uncertainty {
        None,
        Placeholder, ///< the value may be substituted before deployment
        /// The error may not occur in the real deployment, because a newer release may support the configuration key or
        /// function.
        LaterRelease,
        /// The server's release is newer than those that HA Lab emulates, and may have this key, value or template
        /// function. This is a gap and no finding.
        NotEmulated,
        /// The error may not occur in the real deployment, because a wrapper script or additional Helm values may add
        /// what is missing.
        CompletedAtDeployment,
    };

    const deploy::DeployedServer* server = nullptr;
    SourceLocation location;
    std::string message; ///< the upstream error message
    /// The Prometheus or Alertmanager release that rejects the file with `message`, such as "0.28".
    std::string release;
    /// True if the file was rejected because of an unknown key, or because of two mutually exclusive keys.
    bool isKeyError = false;
    /// True if the error is in a PrometheusRule resource, which the Prometheus Operator reads.
    bool isInRuleResource = false;
    Uncertainty uncertainty = Uncertainty::None;
    std::vector<const deploy::DeployedServer*> otherServers = {}; ///< These load the same file, and reject it too.
    std::string key = {}; ///< The key that is unknown, or whose value is refused. May be empty.
};

/// Validates every file that the servers load. If several servers of the same release share a file, its errors are
/// reported once.
std::vector<FileRejection> findFileRejections(const deploy::Deployment& deployment);

/// Returns a valid dummy value for the configuration key `key`, or std::nullopt if none is known. The dummy replaces an
/// unexpanded placeholder, so that validation can continue.
std::optional<std::string> dummyValueFor(std::string_view key);

} // namespace halab::lint
