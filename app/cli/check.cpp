// halab check PATH…: reports the high-availability problems of a deployment as compiler-style diagnostics.

#include "running/check.h"

#include "analysis/lab_folder.h"
#include "base/flags.h"
#include "check/accepted.h"
#include "check/formats.h"
#include "check/linter.h"
#include "check/rule.h"
#include "check/server_facts.h"
#include "cli/check_output.h"
#include "cli/check_running.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "common/data_folder.h"
#include "common/terminal.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "drill/promise.h"
#include "explain/cause_catalog.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "running/address.h"

#include <algorithm>
#include <optional>
#include <set>

namespace halab::app {

namespace check_command {

constexpr char about[] =
    "Finds what keeps your Prometheus servers and Alertmanagers from being highly available. It reads compose files, "
    "scripts with docker run, systemd units, Kubernetes manifests, resources of prometheus-operator, values of "
    "kube-prometheus-stack, and plain configuration files. It reports only what the files show, and ends with what it "
    "could not check. To accept a finding, "
    "add the comment \"# halab: allow RULE\" to the line or above it, or list it in .halab.yaml. "
    "With addresses (http://prometheus-1:9090 http://alertmanager-1:9093) it asks running servers instead. It only "
    "reads "
    "from them, a few requests a second. Exit code: 0 no errors, 1 errors or a broken file, 2 nothing could be read.";

/// Returns `prefix` and `text`, wrapped at 100 columns, with continuation lines indented.
std::string paragraph(std::string_view head, std::string_view text)
{
    constexpr std::size_t columns = 100;
    std::string out;
    std::string line(head);
    while (!text.empty()) {
        const auto word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (line.size() + word.size() + 1 > columns) {
            out += line + "\n";
            line = "   ";
        }
        line += " " + std::string(word);
    }
    return out + line + "\n";
}

std::string explanationOf(const deploy::lint::Rule& rule)
{
    std::string out = std::string(rule.id) + " (" + std::string(deploy::lint::severityName(rule.severity)) + ")\n";
    out += paragraph("   ", rule.found);
    out += paragraph(rule.isMeasured ? "    What happens, as measured:" : "    What happens:", rule.happens);
    out += paragraph("    How to fix it:", rule.fix);
    for (const auto& link : deploy::lint::evidenceOf(rule))
        out += "    " + link + "\n";
    return out;
}

/// Returns the description of a cause that the drill or `halab explain` reports, or an empty string.
std::string describeCause(std::string_view name)
{
    if (const auto* cause = halab::explain::findCause(name))
        return std::string(cause->description);
    return reasonOf(lab::drill::findExcuse(name));
}

/// Prints the explanation of the named rules and causes, or of all rules if `names` is empty. Returns the exit code.
int explain(std::vector<std::string> names)
{
    for (auto& name : names)
        name = std::string(halab::explain::canonicalCauseName(name));
    std::string page;
    for (const deploy::lint::Rule& rule : deploy::lint::rules())
        if (names.empty() || std::ranges::find(names, rule.id) != names.end())
            page += (page.empty() ? "" : "\n") + explanationOf(rule);
    for (const auto& name : names) {
        if (deploy::lint::findRule(name) != nullptr)
            continue;
        const auto description = describeCause(name);
        if (description.empty())
            return complainOfCheck("there is no rule " + name + "; halab check --explain lists all rules");
        page += (page.empty() ? "" : "\n") + name + " (cause)\n" + paragraph("   ", description);
    }
    terminal::page(page);
    return 0;
}

/// Reads the deployment under the given paths. A lab, given by name or folder, is read as the nodes that it starts.
Result<deploy::Reading> read(const Disk& disk, std::vector<std::string> names)
{
    if (names.empty())
        names.emplace_back(".");
    const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    auto files = deploy::collectFiles(disk, lab ? std::vector{*lab} : names);
    HALAB_TRY(files);
    if (!lab) {
        deploy::addNamedFiles(disk, std::nullopt, *files);
        return deploy::readDeployment(std::move(*files));
    }
    auto deployment = deploy::readLabFolder(disk, *lab);
    HALAB_TRY(deployment);
    deploy::Reading out;
    out.files = std::move(files->texts); // Their comments may suppress a rule.
    out.deployment = std::move(*deployment);
    return out;
}

/// Removes the findings of rules that a lab breaks on purpose. Returns the IDs of those rules, separated by commas.
std::string takeMeant(
    const Disk& disk, const std::vector<std::string>& names, std::vector<deploy::lint::Finding>& findings)
{
    const auto lab = names.size() == 1 ? findLab(names.front()) : fail(ErrorKind::NotFound, {});
    std::string out;
    for (const auto& rule : lab ? lab::loadExpected(disk, *lab) : std::vector<std::string>()) {
        if (std::erase_if(findings, [&](const deploy::lint::Finding& one) { return one.rule == rule; }) > 0)
            out += (out.empty() ? "" : ", ") + rule;
    }
    return out;
}

/// Checks the files or the lab in `names` and prints the findings. Returns the exit code.
int check(const std::vector<std::string>& names, const CheckOutput& output)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto read = check_command::read(disk, names);
    if (!read)
        return complainOfCheck(read.error().toString());
    const auto& reading = *read;
    for (const Error& error : reading.errors)
        terminal::error("halab check", error.toString());
    auto findings = deploy::lint::check(reading);
    const auto meant = takeMeant(disk, names, findings);
    const bool isLab = names.size() == 1 && findLab(names.front());
    const auto accepted = isLab ? Result<std::string>() : takeAccepted(disk, names, reading, findings);
    if (!accepted)
        return complainOfCheck(accepted.error().toString());
    const auto isOurs = [](const deploy::Server& one) { return one.kind != deploy::Kind::Other; };
    const auto& deployment = reading.deployment;
    const bool isNobodyThere =
        std::ranges::none_of(deployment.servers, isOurs) && findings.empty() && accepted->empty();
    if (isNobodyThere && !reading.errors.empty())
        return 2;
    for (const deploy::Gap& gap : deployment.gaps)
        if (isNobodyThere && gap.why == deploy::Gap::Why::Unreadable)
            terminal::error("halab check", deploy::asLine({.gap = gap, .servers = {}}));
    if (isNobodyThere)
        return complainOfCheck(deploy::whyNothingIsThere(reading));

    return tellFindings(reading, findings, {.accepted = *accepted, .meant = meant}, output);
}

/// Splits `--explain=RULE` into `--explain RULE`.
Arguments spread(const Arguments& arguments)
{
    constexpr std::string_view start = "--explain=";
    Arguments out;
    for (const auto& argument : arguments) {
        const bool isBoth = argument.starts_with(start);
        out.push_back(isBoth ? "--explain" : argument);
        if (isBoth)
            out.push_back(argument.substr(start.size()));
    }
    return out;
}

} // namespace check_command

int checkDeployment(const Arguments& arguments)
{
    running::addLiveRules();
    std::vector<std::string> names;
    std::string format = "text";
    std::string failOn = "error";
    bool isExplaining = false;
    AskingOptions asking;
    Flags flags("halab check", check_command::about);
    std::vector<std::string> choices;
    choices.reserve(deploy::lint::formats.size());
    for (const auto& one : deploy::lint::formats)
        choices.emplace_back(one.name);
    flags.choice("format", format, choices,
        "Output format: for people, for scripts, for code scanning, for GitHub, or as a test report.");
    flags.choice("fail-on", failOn, {"error", "warning", "hint"},
        "End with exit code 1 if there is a finding of this level or a worse one.");
    flags.boolean("explain", isExplaining,
        "Explain the rules or causes that you name: what they look for, what can happen, and how to fix it. Without a "
        "name: all "
        "rules.");
    asking.bindTo(flags);
    flags.arguments("PATH", names,
        "Folders and files of one deployment, a lab, or the addresses of running servers. Without a path: the current "
        "folder.");
    flags.offer("PATH", [&] {
        std::vector<Flags::Offer> out;
        if (isExplaining)
            for (const deploy::lint::Rule& rule : deploy::lint::rules())
                out.push_back(
                    {std::string(rule.id), std::string(rule.found.substr(0, rule.found.find_first_of(".:,")))});
        return out;
    });
    if (const auto status = flags.parse(check_command::spread(arguments)); !status)
        return complainOfCheck(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    using deploy::lint::Severity;
    const Severity severity = failOn == "hint" ? Severity::Hint
        : failOn == "warning"                  ? Severity::Warning
                                               : Severity::Error;
    if (isExplaining)
        return check_command::explain(names);
    const CheckOutput output{.format = format, .failOn = severity};
    const bool isRunning = std::ranges::any_of(names, isMeantAsAddress);
    return isRunning ? checkRunning(names, asking, output) : check_command::check(names, output);
}

} // namespace halab::app
