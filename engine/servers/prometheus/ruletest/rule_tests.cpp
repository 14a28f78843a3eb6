#include "prometheus/ruletest/rule_tests.h"

#include "base/file_path.h"
#include "base/regex.h"
#include "base/text.h"
#include "base/timezone.h"
#include "base/display_escape.h"
#include "host/glob_pattern.h"
#include "host/standard_input.h"
#include "prometheus/ruletest/rule_test_group.h"
#include "prometheus/ruletest/test_file.h"
#include "prometheus/services.h"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

namespace halab::prometheus {

namespace {

Result<std::vector<std::string>> findRuleFiles(
    Host& host, const std::string& file, const RuleTestFile& tests, const RuleTestOutput& output)
{
    std::vector<std::string> found;
    for (const auto& pattern : tests.ruleFiles) {
        const auto whole = joinPath(folderOf(file), pattern);
        HALAB_TRY(checkGlobPattern(whole));
        const auto matches = whole.empty() ? std::vector<std::string>{} : glob(host.disk(), whole);
        if (matches.empty())
            output.error("  WARNING: no file match pattern " + whole + "\n");
        found.insert(found.end(), matches.begin(), matches.end());
    }
    return found;
}

/// What --run chooses; without a value all groups.
Result<std::optional<Regex>> chosenNames(const std::vector<std::string>& patterns)
{
    if (patterns.empty())
        return std::nullopt;
    auto regex = Regex::compile(joined(patterns, "|"));
    HALAB_TRY(regex);
    return std::move(*regex);
}

std::string startTimeText(Time time)
{
    const auto local = localTime(time, "Local");
    char text[32];
    std::snprintf(text, sizeof text, "%04d-%02d-%02dT%02d:%02d:%02d", local.year % 10'000, local.month, local.day,
        local.hour, local.minute, local.second);
    return text;
}

class RuleTestRun {
public:
    RuleTestRun(Host& host, const RuleTestOutput& output, const Options& options, const RuleTestChoices& choices,
        std::optional<Regex> names)
        : m_host(host)
        , m_output(output)
        , m_options(options)
        , m_choices(choices)
        , m_names(std::move(names))
    {
    }

    RuleTestSuite test(const std::string& file)
    {
        if (!m_options.traits().isAtLeast(v3_0)) // later it says so only where something is to be found out
            m_output.out("Unit Testing:  " + escapeLineForDisplay(file) + "\n");
        RuleTestSuite suite{.file = file, .startTime = {}, .cases = {}, .error = {}};
        if (const auto tested = test(suite); !tested)
            suite.error = tested.error().message;
        return suite;
    }

private:
    Status test(RuleTestSuite& suite)
    {
        const auto text = m_host.disk().read(pathOfArgument(suite.file));
        HALAB_TRY(text);
        auto tests = readRuleTestFile(*text, suite.file, m_options.traits());
        HALAB_TRY(tests);
        auto ruleFiles = findRuleFiles(m_host, suite.file, *tests, m_output);
        HALAB_TRY(ruleFiles);
        suite.startTime = startTimeText(m_host.clock().now());
        RuleTestContext context{m_host, tests->evaluationInterval, {}, std::move(*ruleFiles), m_options.traits(),
            semanticsOf(m_options), m_choices, m_output, tests->comparesFuzzily};
        if (context.evaluationInterval == Duration{})
            context.evaluationInterval = std::chrono::minutes{1};
        for (std::size_t i = 0; i < tests->groupEvalOrder.size(); ++i)
            if (!context.order.emplace(tests->groupEvalOrder[i], static_cast<int>(i)).second)
                return fail(
                    ErrorKind::InvalidInput, "group name repeated in evaluation order: " + tests->groupEvalOrder[i]);
        testGroups(context, tests->tests, suite);
        return {};
    }

    void testGroups(const RuleTestContext& context, std::vector<RuleTestGroup>& groups, RuleTestSuite& suite) const
    {
        for (std::size_t i = 0; i < groups.size(); ++i) {
            RuleTestGroup& group = groups[i];
            if (m_names && !m_names->matches(group.name))
                continue;
            if (group.interval == Duration{} && context.traits.isAtLeast(v2_53))
                group.interval = context.evaluationInterval;
            auto name = group.name.empty() ? "unnamed#" + std::to_string(i) : group.name;
            auto failures = runRuleTestGroup(context, group, name);
            suite.cases.push_back({std::move(name), std::move(failures)});
        }
    }

    Host& m_host;
    const RuleTestOutput& m_output;
    const Options& m_options;
    const RuleTestChoices& m_choices;
    std::optional<Regex> m_names;
};

} // namespace

void printSuite(const RuleTestSuite& suite, const RuleTestOutput& output)
{
    const auto complain = [&output](const std::string& error) {
        output.error(error + "\n");
        output.out("\n");
    };
    if (suite.hasPassed()) {
        output.out("  SUCCESS\n");
    } else {
        output.error("  FAILED:\n");
        if (!suite.error.empty())
            complain(suite.error);
        for (const RuleTestCase& test : suite.cases)
            std::ranges::for_each(test.failures, complain);
    }
    output.out("\n");
}

Result<std::vector<RuleTestSuite>> runRuleTests(Host& host, const std::vector<std::string>& files,
    const RuleTestOutput& output, const Options& options, const RuleTestChoices& choices)
{
    auto names = chosenNames(choices.run);
    HALAB_TRY(names);
    RuleTestRun run(host, output, options, choices, std::move(*names));
    std::vector<RuleTestSuite> suites;
    suites.reserve(files.size());
    for (const std::string& file : files) {
        suites.push_back(run.test(file));
        printSuite(suites.back(), output);
    }
    return suites;
}

} // namespace halab::prometheus
