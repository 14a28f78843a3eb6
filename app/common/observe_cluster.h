#pragma once

// Takes a one-time observation of a running cluster, for `halab check` and for copying the cluster into a lab.

#include "base/result.h"
#include "observe/cluster_api_client.h"
#include "observe/discovery.h"
#include "observe/observation.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::app {

/// Returns the HTTP client options for querying running servers: the settings in `httpConfigFile` (may be empty) and
/// the proxies from the environment.
Result<observe::ClusterApiClientOptions> loadClientOptions(const std::string& httpConfigFile);

struct ObserveClusterOptions {
    std::string httpConfigFile{}; ///< The value of --http.config.file; may be empty.
    /// Decides whether to also query the servers discovered through the queried ones. If unset, they are not queried.
    std::function<bool(const std::vector<observe::DiscoveredServer>&)> confirmDiscovered{};
    /// Optional. Receives a status line, or an empty string to clear it.
    std::function<void(const std::string&)> progress{};
};

struct ObservedCluster {
    observe::ClusterObservation observation{};
    std::vector<observe::DiscoveredServer> unqueried{}; ///< Servers that were discovered but not queried.
};

/// Queries the servers, running an event loop until all have responded or timed out. Fails only for an invalid address
/// or HTTP configuration file.
Result<ObservedCluster> observeCluster(const std::vector<std::string>& addresses, const ObserveClusterOptions& options);

} // namespace halab::app
