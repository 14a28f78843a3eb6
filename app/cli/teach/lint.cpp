// halab lint LAB…: loads labs with each of their timings, and reports errors and values that cause trouble in practice.

#include "cli/teach/lint.h"

#include "base/display_escape.h"
#include "base/flags.h"
#include "base/text.h"
#include "base/yaml.h"
#include "cli/commands.h"
#include "cli/teach/translation_lint.h"
#include "cluster/nodes/faults.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/terminal.h"
#include "deploy/paths.h"
#include "deploy/sources/lab.h"
#include "exercise/incident.h"
#include "exercise/lab_files.h"
#include "host/world.h"
#include "lab/loading/advice.h"
#include "lab/loading/event_kinds.h"
#include "lab/loading/loader.h"
#include "lint/linter.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::app {

namespace {

/// Returns the names of the timing profiles (`timings`) in lab.yaml, even if the lab is otherwise invalid. If there are
/// none, returns one empty name, which selects the default profile.
std::vector<std::string> readTimingNames(const Disk& disk, const std::string& folder)
{
    std::vector<std::string> names;
    const auto root = yaml::load(lab::LabFiles(disk, folder).readExercise().value_or(""), folder);
    if (const auto* timings = root ? root->find("timings") : nullptr)
        for (const auto& member : timings->members)
            names.push_back(member.key.scalar);
    return names.empty() ? std::vector<std::string>(1) : names;
}

/// Prints the configuration errors that would keep a node from starting. Checks only the nodes that start
/// automatically. Returns false if there are errors.
bool lintNodeFiles(const Disk& disk, const std::string& folder)
{
    auto nodes = lab::loadNodes(disk, folder).value_or(std::vector<lab::NodeSpec>());
    std::erase_if(nodes, [](const lab::NodeSpec& node) { return !node.start; });
    deploy::DeploymentInput input;
    input.deployment = deploy::makeLabDeployment(nodes, folder);
    for (const auto& node : nodes)
        for (const auto& [path, source] : node.sources)
            input.files[deploy::resolvePath(folder, source)] = node.originalFiles.at(path);
    bool isValid = true;
    for (const auto& finding : lint::checkDeployment(input)) {
        if (!lint::isLoaderFinding(finding) || finding.severity != lint::Severity::Error)
            continue;
        isValid = false;
        terminal::line(finding.location.file + ":" + std::to_string(std::max(1, finding.location.line)) + ":" +
            std::to_string(std::max(1, finding.location.column)) + ": error: " + finding.message + " [" + finding.rule +
            "]");
    }
    return isValid;
}

} // namespace

std::string formatLoadErrors(Error error, const std::string& file)
{
    if (error.file.empty())
        error.file = file;
    const auto name = std::exchange(error.file, escapeLineForDisplay(error.file));
    replaceAll(error.message, name, error.file);
    error.line = std::max(1, error.line);
    error.column = std::max(1, error.column);
    return error.toString();
}

/// Returns the error for an event kind that does not exist.
std::string describeUnknownEvent(const std::string& name)
{
    const auto* fault = lab::faultNamed(name);
    auto message = "there is no event “" + escapeLineForDisplay(name) + "”";
    if (!fault)
        return message;
    return message + "; this action has the event " +
        (fault->hasDedicatedEvent() ? std::string(fault->eventKinds.front())
                                    : "{kind: fault, match: {fault: " + name + "}}");
}

bool lintLab(const Disk& disk, const std::string& folder)
{
    const auto file = folder + "/lab.yaml";
    std::set<std::string> printed; // Avoids repeating a message for each timing.
    const auto printOnce = [&](const std::string& text) {
        if (printed.insert(text).second)
            terminal::line(text);
    };
    const auto printAdvice = [&](const lab::LabAdvice& advice, const std::string& kind, const std::string& suffix) {
        printOnce(file + ":" + std::to_string(advice.line) + ":" + std::to_string(advice.column) + ": " + kind + ": " +
            advice.message + suffix + " [" + std::string(advice.rule) + "]");
    };
    bool isValid = true;
    std::vector<Result<lab::Exercise>> variants;
    for (const auto& timing : readTimingNames(disk, folder))
        std::ranges::move(lab::loadEachCause(disk, folder, timing), std::back_inserter(variants));
    for (const auto& exercise : variants) {
        if (!exercise) {
            std::ranges::for_each(splitAt(formatLoadErrors(exercise.error(), file), '\n'), printOnce);
            isValid = false;
            continue;
        }
        for (const auto& name : exercise->eventKinds) {
            if (std::ranges::contains(lab::knownEventKinds(), name.text))
                continue;
            printOnce(file + ":" + std::to_string(name.line) + ":1: error: " + describeUnknownEvent(name.text) +
                " [unknown-event]");
            isValid = false;
        }
        if (exercise->isCluster())
            printOnce(file + ": a cluster without steps; halab check finds high-availability problems in it");
        if (const auto& incident = exercise->incident)
            printOnce(folder + "/causes/" + incident->cause.id + ".yaml: --seed=" + std::to_string(incident->number) +
                " selects this cause");
        for (const auto& advice : exercise->incident ? std::vector<lab::LabAdvice>()
                                                     : lab::adviceFor(*exercise)) // an incident's flaws are intended

            printAdvice(advice, "warning", " (timing " + exercise->timing + ")");
        for (const auto& advice : lab::readabilityAdviceFor(*exercise))
            printAdvice(advice, "hint", "");
    }
    isValid = lintNodeFiles(disk, folder) && isValid;
    return lintTranslations(disk, folder) && isValid;
}

int adviseOnLabs(const Arguments& arguments)
{
    std::vector<std::string> names;
    std::string missingLanguage;
    Flags flags("halab lint",
        "Finds mistakes in labs, and values that cause trouble in practice. Each line names the file, line, column and "
        "rule, as a compiler does. To accept a finding, add the comment \"# halab: allow RULE\" to lab.yaml. Exit "
        "code: 0 all labs can be read, 1 a lab has errors, 2 a lab was not found.");
    flags.arguments(
        "LAB", names, "Names of labs, their folders or their lab.yaml files. \"course\" checks the chapter texts.");
    flags.string("missing", missingLanguage,
        "Print the texts that are not translated into this language yet (de, fr, ...). The output has the format of "
        "the lab's translation file.");
    addLabCompletions(flags, names);
    if (const auto code = parseOrPrintUsage("halab lint", flags, arguments))
        return *code;
    if (names.empty())
        return reportCommandError("halab lint", "name a lab, or the folder of its lab.yaml");
    if (!missingLanguage.empty() && (!lab::isValidLanguageCode(missingLanguage) || missingLanguage == "en"))
        return reportCommandError(
            "halab lint", "--missing takes the code of a language other than English, such as de or pt_BR");
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    int code = 0;
    for (const auto& name : names) {
        const bool isCourse = name == courseArgument;
        const auto folder = isCourse ? Result<std::string>(name) : findLab(name);
        if (!folder) {
            terminal::error("halab lint", folder.error().toString());
            code = 2;
            continue;
        }
        const bool isValid = !missingLanguage.empty() ? printMissingTranslations(disk, *folder, missingLanguage)
            : isCourse                                ? lintTranslations(disk, name)
                                                      : lintLab(disk, *folder);
        if (!isValid && code == 0)
            code = 1;
    }
    return code;
}

} // namespace halab::app
