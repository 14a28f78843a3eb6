#pragma once

// Finds the alerts that a new, empty Prometheus may fire although all is well, because they look further back than
// its samples go.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::pairing {

struct HistoryRule {
    std::string alert;
    Duration range; ///< How old the new server must be to judge the rule as the first does.
};

/// Returns each alert name once, with its longest range.
std::vector<HistoryRule> findRulesThatNeedHistory(const deploy::DeployedServer& prometheus);

} // namespace halab::pairing
