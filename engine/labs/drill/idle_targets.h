#pragma once

// Removes the scrape targets that cannot change the result of a drill. In a large fleet, scraping them would take most
// of the drill's time.

#include "drill/scenario.h"
#include "drill/test_files.h"

#include <set>
#include <string>
#include <vector>

namespace halab::drill {

/// Makes `server` drop the targets that no failure reaches and whose absence no rule can tell, if there are many. Such
/// a target is healthy, is no server, is on no known machine, and is not read by `testRules`. `idleRules` are the names
/// of the rules that have no result. Returns true if targets were dropped.
bool dropIdleTargets(Scenario& scenario, const ServerInventory::Prometheus& server,
    const std::set<std::string>& idleRules, const std::vector<TestRule>& testRules);

} // namespace halab::drill
