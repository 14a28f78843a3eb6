#pragma once

// halab check http://…: queries running servers and checks their configuration and state.

#include "cli/operate/check_output.h"
#include "cli/operate/server_query.h"

#include <string>
#include <vector>

namespace halab::app {

/// Checks the servers at `addresses`, prints the findings and returns the exit code of `halab check`.
int checkRunningServers(
    const std::vector<std::string>& addresses, const ServerQueryOptions& options, const CheckOutputOptions& output);

} // namespace halab::app
