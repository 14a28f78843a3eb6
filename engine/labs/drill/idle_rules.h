#pragma once

// Finds the rules that cannot have a result in a drill, because stand-ins do not export their metrics. In a stock
// Kubernetes stack, these rules would take half of the drill's time.

#include "drill/servers.h"

#include <set>
#include <string>

namespace halab::drill {

/// Returns the names that only such alerting and recording rules of `server` have.
std::set<std::string> findIdleRules(const ServerInventory::Prometheus& server);

} // namespace halab::drill
