#pragma once

// halab check http://…: queries running servers and checks their configuration and state.

#include "cli/asking.h"
#include "cli/check_output.h"

#include <string>
#include <vector>

namespace halab::app {

/// Checks the servers at `addresses`, prints the findings and returns the exit code of `halab check`.
int checkRunning(const std::vector<std::string>& addresses, const AskingOptions& options, const CheckOutput& output);

} // namespace halab::app
