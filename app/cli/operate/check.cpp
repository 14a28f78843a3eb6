// halab check PATH…: reports the high-availability problems of a deployment as compiler-style diagnostics.

#include "observe/check.h"

#include "base/flags.h"
#include "base/text_wrap.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "cli/operate/check_output.h"
#include "cli/operate/check_running.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/deployment_files.h"
#include "common/next_command.h"
#include "common/terminal.h"
#include "convert/lab_folder.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "drill/promise.h"
#include "explain/cause_catalog.h"
#include "explain/teaching_exercise.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lint/accepted.h"
#include "lint/files/scrap_check.h"
#include "lint/formats.h"
#include "lint/linter.h"
#include "lint/rule.h"
#include "lint/server_facts.h"
#include "lint/tried_repairs.h"
#include "observe/address.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>

namespace halab::app {

namespace {

constexpr char checkDescription[] =
    "Finds what keeps your Prometheus servers and Alertmanagers from being highly available. It reads compose files, "
    "scripts with docker run, systemd units, Kubernetes manifests, resources of prometheus-operator, values of "
    "kube-prometheus-stack, plain configuration files, and parts of them, such as a route or a rule file. It reports "
    "only what the files show, and ends with what it "
    "could not check. To accept a finding, "
    "add the comment \"# halab: allow RULE\" to the line or above it, or list it in .halab.yaml. "
    "With addresses (http://prometheus-1:9090 http://alertmanager-1:9093) it asks running servers instead. It only "
    "reads "
    "from them, a few requests a second. Exit code: 0 no errors, 1 errors or a broken file, 2 an error is "
    "not certain, or nothing could be read.";

constexpr char readableInputsHint[] =
    "\nName a whole alertmanager.yml or prometheus.yml, or what starts the servers: a compose "
    "file, Helm values, or manifests up to the container's image and args.";

constexpr std::size_t explanationIndent = 4;

std::string formatRuleExplanation(const lint::LintRule& rule)
{
    std::string out = std::string(rule.id) + " (" + std::string(lint::severityName(rule.severity)) + ")\n";
    out += wrapWithPrefix("    ", rule.description);
    out += wrapWithPrefix(rule.isMeasured ? "    What happens, as measured: " : "    What happens: ", rule.consequence,
        explanationIndent);
    out += wrapWithPrefix("    How to fix it: ", rule.fix, explanationIndent);
    out += wrapWithPrefix("    ", explain::formatExerciseCommand(rule.id));
    for (const auto& link : lint::evidenceUrls(rule))
        out += "    " + link + "\n";
    return out;
}

/// Returns the description of the cause `name`, or an empty string if the name is unknown. Covers the causes reported
/// by the failure drill and by `halab explain`.
std::string describeCause(std::string_view name)
{
    if (const auto* cause = halab::explain::findCause(name))
        return std::string(cause->description);
    return describeExemption(drill::parseExemption(name));
}

/// Prints the explanation of the named rules and causes, or of all rules if `names` is empty. Returns the exit code.
int printExplanations(std::vector<std::string> names)
{
    for (auto& name : names)
        name = std::string(halab::explain::canonicalCauseName(name));
    std::string page;
    for (const lint::LintRule& rule : lint::rules())
        if (names.empty() || std::ranges::contains(names, rule.id))
            page += (page.empty() ? "" : "\n") + formatRuleExplanation(rule);
    for (const auto& name : names) {
        if (lint::findRule(name) != nullptr)
            continue;
        const auto description = describeCause(name);
        if (description.empty())
            return reportCheckError("there is no rule " + name + "; halab check --explain lists all rules");
        page += (page.empty() ? "" : "\n") + name + " (cause)\n" + wrapWithPrefix("    ", description) +
            wrapWithPrefix("    ", explain::formatExerciseCommand(name));
    }
    terminal::page(page);
    return 0;
}

/// Reads the deployment to check from the paths in `names`, or from the current folder if `names` is empty. If `names`
/// is one lab name or lab folder, the lab's nodes are the deployment.
Result<deploy::DeploymentInput> readCheckInput(
    const Disk& disk, std::vector<std::string> names, const DeploymentFileOptions& fileOptions)
{
    if (names.empty())
        names.emplace_back(".");
    const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    if (!lab && names.size() == 1 && isLabNumber(names.front()))
        return std::unexpected(lab.error());
    if (!lab)
        return readDeploymentFiles(disk, names, fileOptions);
    auto files = deploy::collectFiles(disk, {*lab});
    HALAB_TRY(files);
    auto deployment = convert::readLabFolder(disk, *lab);
    HALAB_TRY(deployment);
    deploy::DeploymentInput out;
    out.files = std::move(files->texts); // Comments in these files may suppress a rule.
    out.deployment = std::move(*deployment);
    return out;
}

/// Removes the findings of rules that a lab breaks on purpose. Returns the IDs of those rules, separated by commas.
std::string removeIntentionalFindings(
    const Disk& disk, const std::vector<std::string>& names, std::vector<lint::CheckFinding>& findings)
{
    const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    std::string out;
    for (const auto& rule : lab ? lab::loadExpected(disk, *lab) : std::vector<std::string>()) {
        if (std::erase_if(findings, [&](const lint::CheckFinding& finding) { return finding.rule == rule; }) > 0)
            out += (out.empty() ? "" : ", ") + rule;
    }
    return out;
}

/// Checks the files or the lab in `names` and prints the findings. Returns the exit code.
int checkDeploymentFiles(
    const std::vector<std::string>& names, const DeploymentFileOptions& fileOptions, const CheckOutputOptions& output)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    // promtool has the subcommands "check config" and "check rules".
    if (names.size() > 1 && (names[0] == "config" || names[0] == "rules") && !disk.follow(names[0]))
        return reportCheckError("there is no file '" + names[0] + "' (did you mean 'halab check " + names[1] + "'?)");
    auto readResult = readCheckInput(disk, names, fileOptions);
    if (!readResult)
        return reportCheckError(readResult.error().toString() + suggestCommandFor(names, fileOptions.command));
    auto& input = *readResult;
    for (const Error& error : input.errors)
        terminal::error("halab check", error.toString());
    auto findings = lint::checkDeployment(input);
    if (output.format != "text") // which shows no repairs
        findings = lint::keepTriedRepairs(input, std::move(findings));
    const auto isSupportedServer = [](const deploy::DeployedServer& server) {
        return server.kind != deploy::ServerKind::Other;
    };
    const bool hasServers = std::ranges::any_of(input.deployment.servers, isSupportedServer);
    // The rule files that a unit test refers to are not what the user asks about.
    const std::string otherCommand = hasServers ? std::string() : suggestCommandFor(input, fileOptions.command);
    auto scrapReport = otherCommand.empty() ? lint::checkScraps(input) : lint::ScrapReport();
    input.deployment.gaps.append_range(scrapReport.gaps);
    std::ranges::move(scrapReport.findings, std::back_inserter(findings));
    const auto intentional = removeIntentionalFindings(disk, names, findings);
    const bool isLab = names.size() == 1 && findLab(names.front());
    auto suppressed = isLab ? Result<SuppressedRules>() : removeAcceptedFindings(disk, names, input, findings);
    if (!suppressed)
        return reportCheckError(suppressed.error().toString());
    const bool foundNothing =
        !hasServers && scrapReport.gaps.empty() && findings.empty() && suppressed->accepted.empty();
    if (foundNothing && !input.errors.empty())
        return 2;
    for (const deploy::Gap& gap : input.deployment.gaps)
        if (foundNothing && gap.reason == deploy::Gap::Reason::Unreadable)
            terminal::error("halab check", deploy::formatGapLine({.gap = gap, .servers = {}}));
    if (foundNothing)
        return reportCheckError(
            deploy::explainNoServers(input) + (otherCommand.empty() ? readableInputsHint : otherCommand));

    suppressed->intentional = intentional;
    return printCheckFindings(input, findings, *suppressed, output, std::move(scrapReport.conclusions));
}

/// Splits `--explain=RULE` into `--explain RULE`.
Arguments splitExplainFlag(const Arguments& arguments)
{
    constexpr std::string_view prefix = "--explain=";
    Arguments out;
    for (const auto& argument : arguments) {
        const bool hasValue = argument.starts_with(prefix);
        out.push_back(hasValue ? "--explain" : argument);
        if (hasValue)
            out.push_back(argument.substr(prefix.size()));
    }
    return out;
}

} // namespace

int checkDeployment(const Arguments& arguments)
{
    observe::registerLiveRules();
    std::vector<std::string> names;
    std::string format = "text";
    std::string failOn = "error";
    bool isExplaining = false, isVerbose = false;
    DeploymentFileOptions fileOptions{.command = "halab check"};
    ServerQueryOptions queryOptions;
    Flags flags("halab check", checkDescription);
    std::vector<std::string> choices;
    choices.reserve(lint::outputFormats.size());
    for (const auto& outputFormat : lint::outputFormats)
        choices.emplace_back(outputFormat.name);
    flags.choice("format", format, choices,
        "Output format: for people, for scripts, for code scanning, for GitHub, or as a test report.");
    flags.choice("fail-on", failOn, {"error", "warning", "hint"},
        "End with exit code 1 if there is a finding of this level or a worse one.");
    flags.boolean("explain", isExplaining,
        "Explain the rules or causes that you name: what they look for, what can happen, and how to fix it. Without a "
        "name: all "
        "rules.");
    flags.boolean("verbose", isVerbose, "List everything that was not checked, with the rules that it affects.");
    fileOptions.registerRenderFlag(flags);
    queryOptions.registerFlags(flags);
    flags.arguments("PATH", names,
        "Folders and files, - for standard input, a lab, or the addresses of running servers. "
        "Without a path: the current folder.");
    flags.offer("PATH", [&] {
        std::vector<Flags::Offer> out;
        if (isExplaining)
            for (const lint::LintRule& rule : lint::rules())
                out.push_back({std::string(rule.id),
                    std::string(rule.description.substr(0, rule.description.find_first_of(".:,")))});
        return out;
    });
    if (const auto code = parseOrPrintUsage("halab check", flags, splitExplainFlag(arguments)))
        return *code;
    using lint::Severity;
    const Severity severity = failOn == "hint" ? Severity::Hint
        : failOn == "warning"                  ? Severity::Warning
                                               : Severity::Error;
    if (isExplaining)
        return printExplanations(names);
    const CheckOutputOptions output{.format = format, .failOn = severity, .isVerbose = isVerbose};
    const bool hasAddresses = std::ranges::any_of(names, looksLikeAddress);
    return hasAddresses ? checkRunningServers(names, queryOptions, output)
                        : checkDeploymentFiles(names, fileOptions, output);
}

} // namespace halab::app
