#pragma once

// Handles containers that start their program through a shell: `sh -c "exec alertmanager …"`.

#include "settings/source_value.h"

#include <vector>

namespace halab::deploy::shell {

/// Returns the Prometheus or Alertmanager command line inside an `sh -c` command. Returns `command` unchanged if it is
/// not a shell invocation or starts neither server.
std::vector<SourceValue> unwrapShellCommand(std::vector<SourceValue> command);

} // namespace halab::deploy::shell
