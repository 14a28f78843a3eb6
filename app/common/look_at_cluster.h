#pragma once

// One look at a running cluster, for whoever wants to know it: `halab check`, and the twin in a lab.

#include "base/result.h"
#include "running/asker.h"
#include "running/discovery.h"
#include "running/observation.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::app {

/// How running servers are asked: with the file of --http.config.file, if there is one, and through the proxies of this
/// process' environment.
Result<running::AskerOptions> askerOptions(const std::string& clientFile);

struct LookOptions {
    std::string clientFile{}; ///< of --http.config.file; empty = none
    /// Whether to ask those, too, that the asked ones name. Without this call nobody else is asked.
    std::function<bool(const std::vector<running::Further>&)> confirm{};
    std::function<void(const std::string&)> progress{}; ///< gets a line for people; may be empty
};

struct SeenCluster {
    running::Observation observation{};
    std::vector<running::Further> unasked{}; ///< named by the servers, and left alone
};

/// Runs an event loop until all have answered, or taken too long. Errors are those of an address or of the client's
/// file.
Result<SeenCluster> lookAtCluster(const std::vector<std::string>& addresses, const LookOptions& options);

} // namespace halab::app
