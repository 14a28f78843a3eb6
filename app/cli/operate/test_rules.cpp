// halab test rules FILE…: runs unit tests of Prometheus rules, in the format of promtool.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/closest_word.h"
#include "common/next_command.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "host/standard_input.h"
#include "host/world.h"
#include "prometheus/flags/options.h"
#include "prometheus/ruletest/rule_tests.h"

#include <QFileInfo>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

using prometheus::RuleTestChoices;

constexpr char testRulesDescription[] =
    "Runs unit tests for Prometheus rules, in the format of promtool. A test file names the rule files, the input\n"
    "series, and the alerts and query results that you expect at certain times. The format is described at\n"
    "https://prometheus.io/docs/prometheus/latest/configuration/unit_testing_rules/.\n"
    "For tests of routes and notifications, see halab test notifications --help.\n"
    "Exit code: 0 all tests passed, 1 a test failed or a file has an error.";

void registerRuleTestFlags(Flags& flags, RuleTestChoices& testOptions, std::string& junitFile)
{
    flags.strings("run", testOptions.run,
        "Run only test groups whose name matches this regular expression. Can be repeated. Since 2.49.");
    flags.boolean("diff", testOptions.showsDifference,
        "Print expected and received alerts as one list, with the differences in colour. Since 2.50.");
    flags.string("junit", junitFile, "Write the results as JUnit XML to this file. Since 2.55.");
    flags.boolean("debug", testOptions.isDebugging, "Print all series that each test group leaves behind. Since 3.0.");
    flags.boolean("ignore-unknown-fields", testOptions.ignoresUnknownFields,
        "Ignore unknown fields in rule files, such as those that other programs read. Since 3.2.");
}

/// Rejects flags that were introduced after the selected Prometheus release.
Status checkFlagsSupported(
    const RuleTestChoices& testOptions, const std::string& junitFile, const prometheus::Traits& traits)
{
    struct VersionedFlag {
        bool isGiven;
        const char* flag;
        /// The first release with this flag: 249 means 2.49.
        int since;
    };
    const std::array<VersionedFlag, 5> versionedFlags{{{!testOptions.run.empty(), "run", 249},
        {testOptions.showsDifference, "diff", 250}, {!junitFile.empty(), "junit", 255},
        {testOptions.isDebugging, "debug", 300}, {testOptions.ignoresUnknownFields, "ignore-unknown-fields", 302}}};
    for (const auto& [isGiven, flag, since] : versionedFlags)
        if (isGiven && !traits.isAtLeast(since))
            return fail(ErrorKind::InvalidInput,
                std::string("unknown long flag '--") + flag + "': " + prometheus::knownSinceText(since));
    return {};
}

Status checkTestFilesExist(const Arguments& files)
{
    if (files.empty())
        return fail(ErrorKind::InvalidInput, "required argument 'test-rule-file' not provided");
    for (const std::string& file : files) {
        const QFileInfo info(QString::fromStdString(pathOfArgument(file)));
        if (!info.exists())
            return fail(ErrorKind::InvalidInput, "path '" + file + "' does not exist");
        if (info.isDir())
            return fail(ErrorKind::InvalidInput, "'" + file + "' is a directory");
    }
    return {};
}

} // namespace

int testRules(const Arguments& arguments)
{
    if (arguments == Arguments{"--help"} || arguments == Arguments{"-h"}) {
        terminal::page("usage: halab test rules [<flags>] FILE...          test Prometheus rules, as promtool does\n"
                       "       halab test notifications [<flags>] FILE...  test routes, inhibitions and templates\n\n"
                       "For the flags, see halab help test rules and halab help test notifications.\n");
        return 0;
    }
    const auto kind = std::ranges::find_if(arguments, [](const std::string& word) { return !word.starts_with('-'); });
    if (kind != arguments.end() && *kind == "notifications" &&
        // Do not dispatch while the shell is still completing the word "notifications".
        !(arguments.front() == "--complete" && kind + 1 == arguments.end())) {
        auto rest = arguments;
        rest.erase(rest.begin() + (kind - arguments.begin()));
        return testNotifications(rest);
    }
    const auto reportUsageError = [](const std::string& message) {
        terminal::error("halab test", message + ", try --help");
        return 1;
    };
    std::vector<std::string> positional; // "rules" and the files
    RuleTestChoices testOptions;
    std::string junitFile;
    prometheus::Options options(prometheus::defaultRelease());
    Flags flags("halab test rules", testRulesDescription);
    flags.choice("like", options.like, prometheus::releaseNames(),
        "The release of Prometheus that evaluates the rules. A later one runs as the newest.",
        prometheus::isFutureReleaseName);
    flags.strings("enable-feature", options.features,
        "Comma separated feature names to enable: promql-experimental-functions, promql-duration-expr.");
    registerRuleTestFlags(flags, testOptions, junitFile);
    std::string format = "text";
    flags.choice("format", format, {"text", "junit"}, "Format of the results on standard output.");
    flags.arguments("FILE", positional, "A test file.");
    flags.offer("FILE", [&positional]() -> std::vector<Flags::Offer> {
        if (!positional.empty())
            return {};
        return {
            {"rules", "unit tests of Prometheus rules"}, {"notifications", "unit tests of routes and notifications"}};
    });
    if (const auto status = flags.parse(arguments); !status) // Its errors must match those of promtool.
        return reportUsageError(status.error().message);
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (positional.empty() || positional.front() != "rules")
        return reportUsageError(positional.empty()
                ? "the word rules or notifications is missing: halab test rules FILE..."
                : positional.front() == "notifications" ? "the word notifications must stand before the flags"
                                                        : "unexpected " + positional.front() +
                    formatSuggestion(positional.front(), {QStringLiteral("rules"), QStringLiteral("notifications")}));
    const Arguments files(positional.begin() + 1, positional.end());
    if (const auto status = checkTestFilesExist(files); !status)
        return reportUsageError(status.error().message);
    const bool namesRelease =
        std::ranges::any_of(arguments, [](const std::string& word) { return word.starts_with("--like"); });
    if (const auto status = namesRelease ? checkFlagsSupported(testOptions, junitFile, options.traits()) : Status();
        !status)
        return reportUsageError(status.error().message);
    if (const auto status = junitFile.empty() ? Status() : checkOutputFile(junitFile, OutputKind::JUnit, files);
        !status)
        return reportUsageError(status.error().message);
    const auto machine = makeMachineHost();
    const auto suites = prometheus::runRuleTests(machine->host(), files,
        {.out = format == "text" ? terminal::page : terminal::errorPage,
            .error = testOptions.showsDifference ? terminal::colouredErrorPage : terminal::errorPage},
        options, testOptions);
    if (!suites)
        return reportUsageError("--run: " + suites.error().message);
    if (format == "junit")
        terminal::verbatim(prometheus::junitReport(*suites));
    if (!junitFile.empty())
        if (const auto written = writeOutputFile(junitFile, OutputKind::JUnit, prometheus::junitReport(*suites));
            !written) {
            terminal::error("halab test", written.error().message);
            return 1;
        }
    if (std::ranges::all_of(*suites, &prometheus::RuleTestSuite::hasPassed))
        return 0;
    if (const std::string suggestion = suggestCommandFor(files, "halab test rules"); !suggestion.empty())
        terminal::error("halab test", "this is no unit test of rules" + suggestion);
    return 1;
}

} // namespace halab::app
