#include "prometheus/ruletest/junit_report.h"

#include "base/html.h"
#include "prometheus/ruletest/alert_format.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

std::string xmlAttribute(const char* name, const std::string& value)
{
    return std::string(" ") + name + "=\"" + escapeXml(value) + "\"";
}

std::string xmlElement(const char* name, const std::string& text)
{
    return std::string("<") + name + ">" + escapeXml(stripAnsiColours(text)) + "</" + name + ">";
}

std::string testCaseXml(const RuleTestCase& test)
{
    std::string out = "<testcase" + xmlAttribute("name", test.name) + ">";
    for (const std::string& failure : test.failures)
        out += xmlElement("failure", failure);
    return out + "</testcase>";
}

std::string testSuiteXml(const RuleTestSuite& suite)
{
    std::size_t failures = 0;
    std::string cases;
    for (const RuleTestCase& test : suite.cases) {
        failures += test.failures.size();
        cases += testCaseXml(test);
    }
    const bool isAborted = !suite.error.empty();
    if (isAborted)
        cases = "<testcase name=\"unknown\">" + xmlElement("error", suite.error) + "</testcase>";
    return "<testsuite" + xmlAttribute("name", suite.file) +
        xmlAttribute("tests", std::to_string(isAborted ? 1 : suite.cases.size())) +
        xmlAttribute("failures", std::to_string(failures)) + xmlAttribute("errors", isAborted ? "1" : "0") +
        xmlAttribute("skipped", "0") + xmlAttribute("timestamp", suite.startTime) + ">" + cases + "</testsuite>";
}

} // namespace

bool RuleTestSuite::hasPassed() const
{
    return error.empty() && std::ranges::all_of(cases, [](const RuleTestCase& test) { return test.failures.empty(); });
}

std::string junitReport(const std::vector<RuleTestSuite>& suites)
{
    std::string out = R"(<testsuites name="halab test">)"; // The name allows the next report to replace this one.
    for (const RuleTestSuite& suite : suites)
        out += testSuiteXml(suite);
    return out + "</testsuites>";
}

} // namespace halab::prometheus
