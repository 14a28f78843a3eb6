#pragma once

// Implements `halab test notifications`: unit tests of routes, inhibition and notifications. Results are printed and
// returned in the same form as those of rule tests.

#include "alertmanager/traits.h"
#include "prometheus/ruletest/rule_tests.h"

namespace halab::routetest {

struct RouteTestOptions {
    std::string configFile; ///< If not empty, overrides `config_file` in each test file.
    /// Only cases whose name matches one of these regular expressions run. If empty, all run.
    std::vector<std::string> casePatterns;
    const alertmanager::Traits& alertmanagerTraits;
    /// The Prometheus options for evaluating rules. Only the release and the feature flags are used.
    const prometheus::Options& prometheusOptions;
};

/// Runs the test files, which are read from the host's disk, and returns one suite per file. Returns an error if one of
/// `options.casePatterns` is invalid.
Result<std::vector<prometheus::RuleTestSuite>> runTests(Host& host, const std::vector<std::string>& files,
    const prometheus::RuleTestOutput& output, const RouteTestOptions& options);

} // namespace halab::routetest
