#pragma once

// Finds the alerts that a new, empty Prometheus may fire although all is well, because they look further back than
// its samples go.

#include "deploy/deployment.h"

#include <map>
#include <string>

namespace halab::pairing {

/// Returns, by alert name, how old the new server must be to judge the rules of that name as the first does.
std::map<std::string, Duration> findRulesThatNeedHistory(const deploy::DeployedServer& prometheus);

} // namespace halab::pairing
