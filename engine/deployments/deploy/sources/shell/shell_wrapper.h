#pragma once

// Handles containers that start their program through a shell: `sh -c "exec alertmanager …"`.

#include "settings/source_value.h"

#include <vector>

namespace halab::deploy::shell {

/// Returns the Prometheus or Alertmanager command line inside an `sh -c` command. If the script starts neither server,
/// but ends with promtool or amtool, returns that command line. Otherwise returns `command` unchanged.
std::vector<SourceValue> unwrapShellCommand(std::vector<SourceValue> command);

} // namespace halab::deploy::shell
