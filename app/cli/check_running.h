#pragma once

// halab check http://…: asks running servers, and judges what they say.

#include "cli/asking.h"
#include "cli/check_output.h"

#include <string>
#include <vector>

namespace halab::app {

/// The exit code of `halab check`.
int checkRunning(const std::vector<std::string>& addresses, const AskingOptions& options, const CheckOutput& output);

} // namespace halab::app
