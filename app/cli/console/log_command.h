#pragma once

// The command `log` of `halab run`.

#include "cli/console/command_set.h"

namespace halab::app {

void addLogCommand(CommandSet& commands);

} // namespace halab::app
