#pragma once

// Recognises an Alertmanager's failed attempts to join its peers. The trace has them only as log lines, which are those
// of Alertmanager's cluster package.

#include "host/trace.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the IP addresses at which `event` reports a failed attempt to join. Empty for any other event.
std::vector<std::string> findFailedJoins(const Event& event);

} // namespace halab::lab
