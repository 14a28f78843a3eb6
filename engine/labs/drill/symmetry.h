#pragma once

// Finds the failures of a drill that differ only in which replica they hit, so that one simulation represents all.

#include "drill/run_result.h"
#include "drill/scenario.h"
#include "drill/servers.h"

#include <map>
#include <string>

namespace halab::drill {

/// Returns, for each node of `scenario`, the first node that can take its place, which may be itself. Two servers can
/// if they have the same files, flags and links, and if no rule, route or test alert tells them apart.
std::map<std::string, std::string> findInterchangeableNodes(const Scenario& scenario, const ServerInventory& servers);

/// Returns a key that is equal for failures with the same effect. Even interchangeable servers differ in two ways: an
/// Alertmanager's position decides when it notifies, and a Prometheus may see a problem earlier than the others.
std::string symmetryKeyOf(const Scenario& scenario, const RunResult& baseline, const DrillFailure& failure);

} // namespace halab::drill
