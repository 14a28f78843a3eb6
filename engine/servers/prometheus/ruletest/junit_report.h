#pragma once

// Formats the results of rule tests as JUnit XML, for CI systems.

#include <string>
#include <vector>

namespace halab::prometheus {

struct RuleTestCase {
    std::string name;
    std::vector<std::string> failures;
};

/// The results of one test file.
struct RuleTestSuite {
    std::string file;
    /// When the file's tests started, formatted as 2006-01-02T15:04:05. Empty if the file could not be read.
    std::string startTime;
    std::vector<RuleTestCase> cases;
    std::string error; ///< why the tests could not run; empty if they did

    bool hasPassed() const;
};

std::string junitReport(const std::vector<RuleTestSuite>& suites);

} // namespace halab::prometheus
