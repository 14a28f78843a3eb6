#pragma once

// Unit tests of routes, inhibition and notifications: `halab test notifications`. Results are printed and returned as
// those of rule tests are.

#include "alertmanager/traits.h"
#include "prometheus/ruletest/rule_tests.h"

namespace halab::deploy::routetest {

struct Choices {
    std::string configFile; ///< in place of each file's `config_file`
    std::vector<std::string> run; ///< cases whose name matches one of these expressions; empty = all
    const alertmanager::Traits& alertmanager;
    const prometheus::Options& prometheus; ///< only its release and features count
};

/// Reads the files from the host's disk, and uses nothing else of it. An error: a pattern of `run` is wrong.
Result<std::vector<prometheus::RuleTestSuite>> runTests(Host& host, const std::vector<std::string>& files,
    const prometheus::RuleTestOutput& output, const Choices& choices);

} // namespace halab::deploy::routetest
