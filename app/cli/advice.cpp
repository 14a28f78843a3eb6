// halab lint LAB…: loads labs with each of their timings, and reports errors and values that cause trouble in practice.

#include "cli/advice.h"

#include "base/flags.h"
#include "base/text.h"
#include "base/visible.h"
#include "base/yaml.h"
#include "check/linter.h"
#include "cli/commands.h"
#include "cli/lab_play.h"
#include "cli/translation_advice.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/terminal.h"
#include "deploy/paths.h"
#include "deploy/sources/lab.h"
#include "exercise/lab_files.h"
#include "host/world.h"
#include "lab/loading/advice.h"
#include "lab/loading/loader.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::app {

namespace advice_command_detail {

/// Returns the timing names in lab.yaml, even if the lab is otherwise invalid. If there are none, returns one empty
/// name, which selects the default timing.
std::vector<std::string> timingsOf(const Disk& disk, const std::string& folder)
{
    std::vector<std::string> names;
    const auto root = yaml::load(lab::LabFiles(disk, folder).readExercise().value_or(""), folder);
    if (const auto* timings = root ? root->find("timings") : nullptr)
        for (const auto& member : timings->members)
            names.push_back(member.key.scalar);
    return names.empty() ? std::vector<std::string>(1) : names;
}

/// Prints the configuration errors that would keep a node from starting with the lab. Returns false if there are any.
bool adviseOnFiles(const Disk& disk, const std::string& folder)
{
    auto nodes = lab::loadNodes(disk, folder).value_or(std::vector<lab::NodeSpec>());
    std::erase_if(nodes, [](const lab::NodeSpec& node) { return !node.start; });
    deploy::Reading reading;
    reading.deployment = deploy::deploymentOf(nodes, folder);
    for (const auto& node : nodes)
        for (const auto& [path, source] : node.sources)
            reading.files[deploy::pathFrom(folder, source)] = node.originalFiles.at(path);
    bool areTaken = true;
    for (const auto& one : deploy::lint::check(reading)) {
        if (!deploy::lint::isOfLoader(one) || one.severity != deploy::lint::Severity::Error)
            continue;
        areTaken = false;
        terminal::line(one.place.file + ":" + std::to_string(std::max(1, one.place.line)) + ":" +
            std::to_string(std::max(1, one.place.column)) + ": error: " + one.message + " [" + one.rule + "]");
    }
    return areTaken;
}

} // namespace advice_command_detail

std::string mistakeLines(Error error, const std::string& file)
{
    if (error.file.empty())
        error.file = file;
    const auto name = std::exchange(error.file, visibleLine(error.file));
    replaceAll(error.message, name, error.file);
    error.line = std::max(1, error.line);
    error.column = std::max(1, error.column);
    return error.toString();
}

bool lintLab(const Disk& disk, const std::string& folder)
{
    const auto file = folder + "/lab.yaml";
    std::set<std::string> said; // Avoids repeating a message for each timing.
    const auto say = [&](const std::string& text) {
        if (said.insert(text).second)
            terminal::line(text);
    };
    const auto advise = [&](const lab::Advice& one, const std::string& kind, const std::string& where) {
        say(file + ":" + std::to_string(one.line) + ":" + std::to_string(one.column) + ": " + kind + ": " +
            one.message + where + " [" + std::string(one.rule) + "]");
    };
    bool isReadable = true;
    for (const auto& timing : advice_command_detail::timingsOf(disk, folder)) {
        const auto exercise = lab::loadExercise(disk, folder, timing);
        if (!exercise) {
            std::ranges::for_each(splitAt(mistakeLines(exercise.error(), file), '\n'), say);
            isReadable = false;
            continue;
        }
        if (exercise->isCluster())
            say(file + ": a cluster without steps; halab check finds high-availability problems in it");
        for (const auto& one : lab::adviceFor(*exercise))
            advise(one, "warning", " (timing " + exercise->timing + ")");
        for (const auto& one : lab::readingAdviceFor(*exercise))
            advise(one, "hint", "");
    }
    isReadable = advice_command_detail::adviseOnFiles(disk, folder) && isReadable;
    return adviseOnTranslations(disk, folder) && isReadable;
}

int adviseOnLabs(const Arguments& arguments)
{
    std::vector<std::string> names;
    std::string missing;
    Flags flags("halab lint",
        "Finds mistakes in labs, and values that cause trouble in practice. Each line names the file, line, column and "
        "rule, as a compiler does. To accept a finding, add the comment \"# halab: allow RULE\" to lab.yaml. Exit "
        "code: 0 all labs can be read, 1 a lab has errors, 2 a lab was not found.");
    flags.arguments(
        "LAB", names, "Names of labs, their folders or their lab.yaml files. \"course\" checks the chapter texts.");
    flags.string("missing", missing,
        "Print the texts that are not translated into this language yet (de, fr, ...). The output has the format of "
        "the lab's translation file.");
    offerLabs(flags, names);
    if (const auto status = flags.parse(arguments); !status) {
        terminal::error("halab lint", status.error().toString() + ", try --help");
        return 2;
    }
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (names.empty()) {
        terminal::error("halab lint", "name a lab, or the folder of its lab.yaml");
        return 2;
    }
    if (!missing.empty() && (!lab::isLanguage(missing) || missing == "en")) {
        terminal::error("halab lint", "--missing takes the code of a language other than English, such as de or pt_BR");
        return 2;
    }
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    int code = 0;
    for (const auto& name : names) {
        const bool isCourse = name == courseName;
        const auto folder = isCourse ? Result<std::string>(name) : findLab(name);
        if (!folder) {
            terminal::error("halab lint", folder.error().toString());
            code = 2;
            continue;
        }
        const bool isReadable = !missing.empty() ? printMissing(disk, *folder, missing)
            : isCourse                           ? adviseOnCourse(disk)
                                                 : lintLab(disk, *folder);
        if (!isReadable && code == 0)
            code = 1;
    }
    return code;
}

} // namespace halab::app
