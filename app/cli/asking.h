#pragma once

// What all subcommands share that take the addresses of running servers: their flags, and the question whether those
// may be asked, too, that the servers name.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/look_at_cluster.h"

#include <string>
#include <vector>

namespace halab::app {

struct AskingOptions {
    bool follows = false; ///< asks whom the servers name without a question
    std::string clientFile{}; ///< of --http.config.file

    void bindTo(Flags& flags);
};

/// An address, or HOST:PORT where no file is called so. askServers() says what the second one lacks.
bool isMeantAsAddress(const std::string& word);

/// Looks at the cluster. On a terminal the user is asked about further servers; who is not asked is in `unasked`.
Result<SeenCluster> askServers(const std::vector<std::string>& addresses, const AskingOptions& options);

/// "  http://alertmanager-2:9093, named by prometheus-1", a line each.
std::string listOf(const std::vector<running::Further>& servers);

/// Writes the twin of running servers, to be opened as a lab. Says on standard error what it has left out.
Result<std::string> copyServers(
    const std::vector<std::string>& addresses, const AskingOptions& options, std::vector<std::string>& notes);

/// `halab http://prometheus-1:9090 … [flags of the window]`: opens the twin in the window.
int rehearse(const Arguments& arguments);

} // namespace halab::app
