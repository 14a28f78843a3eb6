#pragma once

// Takes a one-time observation of a running cluster, for `halab check` and for copying the cluster into a lab.

#include "base/result.h"
#include "running/asker.h"
#include "running/discovery.h"
#include "running/observation.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::app {

/// Returns the HTTP client options for querying running servers: the settings in `httpConfigFile` (may be empty) and
/// the proxies from the environment.
Result<running::AskerOptions> askerOptions(const std::string& clientFile);

struct LookOptions {
    std::string clientFile{}; ///< The value of --http.config.file; may be empty.
    /// Decides whether to also query the servers discovered through the queried ones. If unset, they are not queried.
    std::function<bool(const std::vector<running::Further>&)> confirm{};
    /// Optional. Receives a status line, or an empty string to clear it.
    std::function<void(const std::string&)> progress{};
};

struct SeenCluster {
    running::Observation observation{};
    std::vector<running::Further> unasked{}; ///< Servers that were discovered but not queried.
};

/// Queries the servers, running an event loop until all have responded or timed out. Fails only for an invalid address
/// or HTTP configuration file.
Result<SeenCluster> lookAtCluster(const std::vector<std::string>& addresses, const LookOptions& options);

} // namespace halab::app
