#include "routetest/route_tests.h"

#include "alertmanager/notify/templates.h"
#include "base/file_path.h"
#include "base/regex.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "base/visible.h"
#include "prometheus/services.h"
#include "redact/messages.h"
#include "routetest/verdict.h"

namespace halab::deploy::routetest {

namespace {

/// Returns the files that match `patterns`. A pattern without a match is an error, because the tests could pass without
/// its files.
Result<Names> filesOf(const Disk& disk, const TestFile& file, const std::vector<TestFile::Path>& patterns)
{
    Names all;
    for (const auto& pattern : patterns) {
        const auto found = glob(disk, pattern.path);
        if (found.empty())
            return fail(ErrorKind::NotFound, placeText(file.name, pattern.line) + "no file matches " + pattern.path);
        all.insert(all.end(), found.begin(), found.end());
    }
    return all;
}

/// Returns the template patterns of the configuration, then those of the test file, after checking that the templates
/// load. The former need not match a file, because they may name directories on a server.
Result<Names> templatesOf(
    Disk& disk, const Routing& routing, const TestFile& file, const prometheus::RuleTestOutput& output)
{
    HALAB_TRY(filesOf(disk, file, file.templateFiles));
    Names patterns;
    for (const auto& pattern : routing.config().templates) {
        patterns.push_back(joinPath(folderOf(routing.config().file), pattern));
        if (file.templateFiles.empty() && glob(disk, patterns.back()).empty())
            output.error("  WARNING: no file matches the templates " + visibleLine(patterns.back()) +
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
    const Disk& disk, const alertmanager::Config& config, const Names& templates, prometheus::RuleTestSuite& suite)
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

Status testFile(Host& host, const Choices& choices, const Regex& names, const prometheus::RuleTestOutput& output,
    prometheus::RuleTestSuite& suite)
{
    auto& disk = host.disk();
    const auto text = disk.read(suite.file);
    HALAB_TRY(text);
    const auto file = readTestFile(*text, suite.file, alertmanager::matcherModeOf(choices.alertmanager));
    HALAB_TRY(file);
    const auto& config = choices.configFile.empty() ? file->config.path : choices.configFile;
    if (config.empty())
        return fail(ErrorKind::InvalidInput,
            suite.file + ": no Alertmanager configuration is named; use --config.file, or “config_file” in this file");
    if (choices.configFile.empty() && !disk.exists(config))
        return fail(ErrorKind::NotFound, placeText(suite.file, file->config.line) + "there is no file " + config);
    const auto routing = Routing::load(disk, config, choices.alertmanager);
    HALAB_TRY(routing);
    const auto templates = templatesOf(disk, **routing, *file, output);
    HALAB_TRY(templates);
    auto ruleFiles = filesOf(disk, *file, file->ruleFiles);
    HALAB_TRY(ruleFiles);
    const prometheus::RuleTestChoices usual;
    const prometheus::RuleTestContext rules{host, file->evaluationInterval, {}, std::move(*ruleFiles),
        choices.prometheus.traits(), semanticsOf(choices.prometheus), usual, output};
    suite.time = formatRfc3339Milli(host.clock().now()).substr(0, std::string_view("2006-01-02T15:04:05").size());
    for (int number = 0; auto test : file->cases) {
        if (test.name.empty())
            test.name = "unnamed#" + std::to_string(number);
        ++number;
        if (names.matches(test.name))
            suite.cases.push_back({test.name,
                failuresOf({.routing = **routing, .file = *file, .templates = *templates, .rules = rules}, test)});
    }
    redactFailures(disk, (*routing)->config(), *templates, suite);
    return {};
}

} // namespace

Result<std::vector<prometheus::RuleTestSuite>> runTests(
    Host& host, const Names& files, const prometheus::RuleTestOutput& output, const Choices& choices)
{
    const auto names = Regex::compile(joined(choices.run, "|"));
    HALAB_TRY(names);
    std::vector<prometheus::RuleTestSuite> suites;
    for (const auto& file : files) {
        output.out("Unit Testing:  " + visibleLine(file) + "\n");
        auto& suite = suites.emplace_back();
        suite.file = file;
        if (const auto tested = testFile(host, choices, *names, output, suite); !tested)
            suite.error = visibleText(tested.error().toString());
        if (suite.cases.empty() && suite.error.empty())
            output.out("  no case matches --run\n\n");
        else
            printSuite(suite, output);
    }
    return suites;
}

} // namespace halab::deploy::routetest
