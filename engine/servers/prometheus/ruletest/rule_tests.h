#pragma once

// Unit tests of rules: `halab test rules`, which is `promtool test rules`.
//
// Every test group gets a storage of its own that begins at the epoch. At each evaluation interval the input so far is
// appended and all groups of rules are evaluated; alerts are compared as they stand at that moment, expressions at the
// end. Formats, words and exit codes: Prometheus cmd/promtool/unittest.go, of the release that is asked for.

#include "host/host.h"
#include "prometheus/flags/options.h"
#include "prometheus/ruletest/junit_report.h"
#include "prometheus/ruletest/rule_test_group.h"

#include <string>
#include <vector>

namespace halab::prometheus {

/// Reads the files from the host's disk, tests and prints. A pattern of `choices.run` that cannot be read is an error.
/// `options`: whose PromQL and rule files; of them only the release and the features count.
Result<std::vector<RuleTestSuite>> runRuleTests(Host& host, const std::vector<std::string>& files,
    const RuleTestOutput& output, const Options& options, const RuleTestChoices& choices = {});

/// SUCCESS, or FAILED and why.
void printSuite(const RuleTestSuite& suite, const RuleTestOutput& output);

} // namespace halab::prometheus
