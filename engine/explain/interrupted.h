#pragma once

// Notifications that were on their way when their Alertmanager stopped, ended or read a new configuration. The receiver
// may have got them, and nobody has noted it: so they are sent again.

#include "explain/attempts.h"

#include <string>
#include <vector>

namespace halab::explain {

/// What happened to the member just before it gave up: "a was stopped before the answer came". Empty for a failure of
/// another kind.
std::string interruptionOf(const Record& record, const Fact& gaveUp);

/// Of members that had to notify first, and whose logs say nothing more about it: they were killed, or have crashed.
std::vector<Sending> sendingsCutShort(const Record& record, const Cluster& cluster, const GroupHistory& history);

} // namespace halab::explain
