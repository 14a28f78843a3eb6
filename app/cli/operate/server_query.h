#pragma once

// Queries running servers for the subcommands that accept server addresses, and defines the flags for that. A server
// may name further servers, such as its peers. Those are queried only with the user's permission.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/observe_cluster.h"
#include "convert/cluster_note.h"

#include <string>
#include <vector>

namespace halab::app {

struct ServerQueryOptions {
    bool followDiscovered = false; ///< --follow: query discovered servers without prompting.
    std::string httpConfigFile{}; ///< The value of --http.config.file.

    void registerFlags(Flags& flags);
};

/// Returns true if `argument` is a server URL, or has the form HOST:PORT and no file has that name. For HOST:PORT,
/// queryServers() later reports that the scheme is missing.
bool looksLikeAddress(const std::string& argument);

/// Queries the running servers at `addresses`. On a terminal, prompts before querying servers discovered through them.
/// The result lists the discovered servers that were not queried.
Result<ObservedCluster> queryServers(const std::vector<std::string>& addresses, const ServerQueryOptions& options);

/// Returns one line per server, such as "  http://alertmanager-2:9093, named by prometheus-1".
std::string formatDiscoveredServers(const std::vector<observe::DiscoveredServer>& servers);

/// Writes a copy of the running cluster as a lab and returns its folder. Lists the omitted servers on standard error.
/// `notes` receives remarks about the copy.
Result<std::string> copyRunningCluster(
    const std::vector<std::string>& addresses, const ServerQueryOptions& options, convert::ClusterNotes& notes);

/// Runs `halab http://prometheus-1:9090 … [window flags]`: copies the running cluster and opens the copy in the GUI.
/// Returns the exit code.
int openClusterCopyInWindow(const Arguments& arguments);

} // namespace halab::app
