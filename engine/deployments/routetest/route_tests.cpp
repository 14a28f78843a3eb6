#include "routetest/route_tests.h"

#include "alertmanager/notify/templates.h"
#include "base/display_escape.h"
#include "base/regex.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "host/standard_input.h"
#include "prometheus/services.h"
#include "redact/messages.h"
#include "routetest/case_checker.h"

namespace halab::routetest {

namespace {

/// Returns the files that match `patterns`. A pattern without a match is an error, because the tests could pass without
/// its files.
Result<StringList> expandFilePatterns(
    const Disk& disk, const RouteTestFile& file, const std::vector<RouteTestFile::PathEntry>& patterns)
{
    StringList paths;
    for (const auto& pattern : patterns) {
        const auto found = glob(disk, pattern.path);
        if (found.empty())
            return fail(
                ErrorKind::NotFound, formatLocationPrefix(file.name, pattern.line) + "no file matches " + pattern.path);
        paths.append_range(found);
    }
    return paths;
}

/// Returns the glob patterns of the template files, first from the Alertmanager configuration and then from the test
/// file. Returns an error if the templates do not load. The configuration's patterns need not match a file, because
/// they may name directories on a server.
Result<StringList> collectTemplatePatterns(
    Disk& disk, const RoutingExplainer& routing, const RouteTestFile& file, const prometheus::RuleTestOutput& output)
{
    HALAB_TRY(expandFilePatterns(disk, file, file.templateFiles));
    StringList patterns;
    for (const auto& pattern : routing.config().templates) {
        patterns.push_back(pattern); // the loader has already prepended the folder of the configuration
        if (file.templateFiles.empty() && glob(disk, patterns.back()).empty())
            output.error("  WARNING: no file matches the templates " + escapeLineForDisplay(patterns.back()) +
                "; name them in “template_files”\n");
    }
    for (const auto& pattern : file.templateFiles)
        patterns.push_back(pattern.path);
    HALAB_TRY(alertmanager::Templates::load(disk, patterns, {}, {routing.traits()}));
    return patterns;
}

/// Redacts the failure messages of `suite`. They quote notifications, which may contain secrets of the configuration or
/// its templates.
void redactFailures(
    const Disk& disk, const alertmanager::Config& config, const StringList& templates, prometheus::RuleTestSuite& suite)
{
    std::map<std::string, std::string> files{{config.file, config.original}};
    for (const auto& pattern : templates)
        for (const auto& path : glob(disk, pattern))
            files[path] = disk.read(path).value_or("");
    const auto secrets = redact::findSecretsInFiles(files);
    for (auto& [name, failures] : suite.cases)
        for (auto& failure : failures)
            failure = redact::redactMessage(failure, secrets);
}

Status runTestFile(Host& host, const RouteTestOptions& options, const Regex& caseFilter,
    const prometheus::RuleTestOutput& output, prometheus::RuleTestSuite& suite)
{
    auto& disk = host.disk();
    const auto text = disk.read(pathOfArgument(suite.file));
    HALAB_TRY(text);
    const auto file = parseTestFile(*text, suite.file, alertmanager::matcherModeOf(options.alertmanagerTraits));
    HALAB_TRY(file);
    const auto& config = options.configFile.empty() ? file->config.path : options.configFile;
    if (config.empty())
        return fail(ErrorKind::InvalidInput,
            suite.file + ": no Alertmanager configuration is named; use --config.file, or “config_file” in this file");
    if (options.configFile.empty() && !disk.exists(config))
        return fail(
            ErrorKind::NotFound, formatLocationPrefix(suite.file, file->config.line) + "there is no file " + config);
    const auto routing = RoutingExplainer::load(disk, config, options.alertmanagerTraits);
    HALAB_TRY(routing);
    const auto templates = collectTemplatePatterns(disk, **routing, *file, output);
    HALAB_TRY(templates);
    auto ruleFiles = expandFilePatterns(disk, *file, file->ruleFiles);
    HALAB_TRY(ruleFiles);
    const prometheus::RuleTestChoices defaultOptions;
    const prometheus::RuleTestContext rules{host, file->evaluationInterval, {}, std::move(*ruleFiles),
        options.prometheusOptions.traits(), semanticsOf(options.prometheusOptions), defaultOptions, output};
    suite.startTime = formatRfc3339Milli(host.clock().now()).substr(0, std::string_view("2006-01-02T15:04:05").size());
    for (int number = 0; auto test : file->cases) {
        if (test.name.empty())
            test.name = "unnamed#" + std::to_string(number);
        ++number;
        if (caseFilter.matches(test.name))
            suite.cases.push_back({test.name,
                checkTestCase(
                    {.routing = **routing, .file = *file, .templatePatterns = *templates, .ruleContext = rules},
                    test)});
    }
    redactFailures(disk, (*routing)->config(), *templates, suite);
    return {};
}

} // namespace

Result<std::vector<prometheus::RuleTestSuite>> runTests(
    Host& host, const StringList& files, const prometheus::RuleTestOutput& output, const RouteTestOptions& options)
{
    const auto caseFilter = Regex::compile(joined(options.casePatterns, "|"));
    HALAB_TRY(caseFilter);
    std::vector<prometheus::RuleTestSuite> suites;
    for (const auto& file : files) {
        output.out("Unit Testing:  " + escapeLineForDisplay(file) + "\n");
        auto& suite = suites.emplace_back();
        suite.file = file;
        if (const auto status = runTestFile(host, options, *caseFilter, output, suite); !status)
            suite.error = escapeForDisplay(status.error().toString());
        if (suite.cases.empty() && suite.error.empty())
            output.out("  no case matches --run\n\n");
        else
            printSuite(suite, output);
    }
    return suites;
}

} // namespace halab::routetest
