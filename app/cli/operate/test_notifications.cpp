// halab test notifications FILE…: unit tests of an Alertmanager's routes, inhibitions and templates.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/next_command.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "host/world.h"
#include "routetest/route_tests.h"

#include <algorithm>

namespace halab::app {

namespace {

constexpr char testNotificationsDescription[] =
    "Runs unit tests for an Alertmanager configuration. A test file lists alerts, or series for your rules, and\n"
    "what you expect: receivers, inhibition, muting, groups, and the text and time of notifications. A failed case\n"
    "shows the route or rule that decided. Nothing is sent, and files of secrets are not read.\n"
    "Exit code: 0 all tests passed, 1 a test failed or a file has an error.";

} // namespace

int testNotifications(const Arguments& arguments)
{
    const auto reportError = [](const std::string& message) {
        terminal::error("halab test", message);
        return 1;
    };
    Arguments files, runPatterns;
    std::string configFile, junitFile, like(alertmanager::newestVerifiedRelease().name);
    prometheus::Options options(prometheus::newestVerifiedRelease());
    Flags flags("halab test notifications", testNotificationsDescription);
    flags.string(
        "config.file", configFile, "The Alertmanager configuration to test, in place of a test file's config_file.");
    flags.choice("like", like, alertmanager::releaseNames(),
        "The release of Alertmanager. A later one runs as the newest.", alertmanager::isFutureReleaseName);
    flags.choice("rules.like", options.like, prometheus::releaseNames(),
        "The release of Prometheus that evaluates rule_files.", prometheus::isFutureReleaseName);
    flags.strings("run", runPatterns, "Run only cases whose name matches this regular expression. Can be repeated.");
    flags.string("junit", junitFile, "Write the results as JUnit XML to this file.");
    std::string format = "text";
    flags.choice("format", format, {"text", "junit"}, "Format of the results on standard output.");
    flags.arguments("FILE", files, "A test file.");
    if (const auto status = parseCommandLine(flags, arguments); !status)
        return reportError(status.error().message + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (files.empty())
        return reportError("no test file is named: halab test notifications FILE..., try --help");
    if (const auto status = junitFile.empty() ? Status() : checkOutputFile(junitFile, OutputKind::JUnit, files);
        !status)
        return reportError(status.error().message);
    const auto machine = makeMachineHost();
    const auto suites = routetest::runTests(machine->host(), files,
        {.out = format == "text" ? terminal::page : terminal::errorPage, .error = terminal::errorPage},
        {.configFile = configFile,
            .casePatterns = runPatterns,
            .alertmanagerTraits = alertmanager::releaseFor(like),
            .prometheusOptions = options});
    if (!suites)
        return reportError("--run: " + suites.error().message);
    if (format == "junit")
        terminal::verbatim(prometheus::junitReport(*suites));
    if (const auto status = junitFile.empty()
            ? Status()
            : writeOutputFile(junitFile, OutputKind::JUnit, prometheus::junitReport(*suites));
        !status)
        return reportError(status.error().message);
    const bool hasTested = std::ranges::any_of(*suites, [](const auto& suite) { return !suite.cases.empty(); });
    if (!std::ranges::all_of(*suites, &prometheus::RuleTestSuite::hasPassed)) {
        const std::string suggestion = configFile.empty() ? suggestCommandFor(files, "halab test notifications") : "";
        return suggestion.empty() ? 1 : reportError("this is no test of notifications" + suggestion);
    }
    return hasTested ? 0 : reportError("nothing was tested, because no case matches --run");
}

} // namespace halab::app
