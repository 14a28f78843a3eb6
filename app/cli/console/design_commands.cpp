#include "base/text.h"
#include "cli/console/shared_commands.h"
#include "cluster/nodes/kinds.h"
#include "common/export_folder.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/export_with_diagram.h"
#include "convert/imported_cluster.h"
#include "exercise/exercise.h"
#include "export/documents/summary.h"
#include "export_trial/export_trial.h"
#include "host/world.h"
#include "lab/design_state.h"

#include <algorithm>
#include <sstream>

namespace halab::app {

namespace {

CommandResponse applyTopologyChange(
    lab::Session& session, const lab::DesignEdit& change, const std::string& successPrefix)
{
    const auto result = session.redesign(change, lab::Actor::Student);
    return result ? CommandResponse(result->empty() || successPrefix.empty() ? "" : successPrefix + *result + ".")
                  : rejectCommand(result.error().message + ".");
}

CommandResponse runMoveCommand(lab::Session& session, const std::string& arguments)
{
    const auto [name, to] = splitFirstWord(arguments);
    return to.empty()
        ? rejectCommand("Name a node and a machine or zone: move NODE PLACE.")
        : applyTopologyChange(session, {.verb = lab::DesignEdit::move, .name = name, .to = to}, "Moved to ");
}

CommandResponse runRemoveCommand(lab::Session& session, const std::string& name)
{
    const auto& exercise = session.exercise();
    const bool isMachineOrZone = exercise.site.machine(name) || std::ranges::count(exercise.site.zones, name) > 0;
    return isMachineOrZone && !exercise.node(name)
        ? applyTopologyChange(session, {.verb = lab::DesignEdit::remove, .name = name}, "Removed ")
        : applyTopologyChange(session, {.verb = lab::DesignEdit::remove, .name = name}, {});
}

CommandResponse runAddCommand(lab::Session& session, const std::string& word)
{
    if (const auto [noun, zone] = splitFirstWord(word); noun == "machine" || word == "zone")
        return applyTopologyChange(session, {.verb = "add-" + noun, .to = zone}, "Added ");
    const auto* kind = lab::kindNamed(word);
    if (!kind)
        return rejectCommand(
            "Name the kind of node: add " + joined(lab::kinds(), "|", &lab::NodeKindInfo::keyword) + ".");
    return applyTopologyChange(session, {.verb = lab::DesignEdit::addLinkedNode, .name = word}, "Added ");
}

/// Saves the lab as a folder that `halab run` and the GUI can open.
CommandResponse runSaveCommand(const lab::Session& session, const std::string& folder)
{
    const auto machine = makeMachineHost();
    Disk& disk = machine->host().disk();
    if (folder.empty())
        return rejectCommand("Name a folder: save FOLDER.");
    if (disk.exists(folder + "/lab.yaml"))
        return rejectCommand(folder + " already contains a lab. Choose another folder.");
    const auto files = convert::labFilesToSave(disk, session.exercise().folder, session.asLabFiles());
    for (const auto& [path, text] : files) {
        if (disk.exists(folder + "/" + path))
            return rejectCommand(
                folder + "/" + path + " already exists and will not be overwritten. Choose an empty folder.");
    }
    const auto written = convert::writeCluster(disk, folder, {.files = files, .notes = {}});
    return written ? CommandResponse("Saved to " + folder + ".") : rejectCommand(written.error().toString() + ".");
}

/// Exports the lab in its current state as files for real servers.
CommandResponse runExportCommand(const lab::Session& session, const std::string& arguments)
{
    std::istringstream words(arguments);
    std::string targetName, folder;
    words >> targetName;
    const bool acceptsLosses = targetName == "--accept-lost-alerts";
    if (acceptsLosses)
        words >> targetName;
    std::getline(words >> std::ws, folder);
    const auto* target = exports::findExportTarget(targetName);
    if (!target || folder.empty())
        return rejectCommand("Name a target and a folder: export " +
            joined(exports::exportTargets(), "|", &exports::ExportTarget::name) + " FOLDER.");
    const auto machine = makeMachineHost();
    const auto& exercise = session.exercise();
    const auto deployment = convert::restoreImportedSettings(machine->host().disk(), exercise.folder,
        convert::makeDesignDeployment(session.designState({}).design, exercise.folder));
    auto exported =
        deployment ? convert::exportWithDiagram(*deployment, *target, {}) : tl::unexpected(deployment.error());
    if (exported)
        exported = export_trial::runExportTrial(std::move(*exported));
    const auto saved = exported ? saveExport(*exported, folder, false) : tl::unexpected(exported.error());
    if (!saved)
        return rejectCommand(saved.error().toString() + ".");
    if (!exported->newErrors.empty())
        return rejectCommand(
            "Do not apply the files in " + folder + ". They have new errors: " + joined(exported->newErrors, " "));
    if (exported->alertVerdicts.hasLosses() && !acceptsLosses)
        return rejectCommand(exports::describeLostAlerts(exported->alertVerdicts) + " " + folder +
            "/REPORT.md says which. To do without them: export --accept-lost-alerts TARGET FOLDER.");
    std::string out = "Exported " + std::to_string(exported->files.size()) + " files to " + folder + ".";
    for (const exports::ExportSummaryLine& line : exports::summarizeExport(*exported))
        if (line.tone == exports::ExportSummaryLine::Tone::Error)
            out += " " + line.text + " " + joined(line.details, " ");
    return out + " " + exports::describeNextStep(*exported, "README.md");
}

CommandResponse runRestoreCommand(lab::Session& session, const std::string& node)
{
    return applyTopologyChange(session, {.verb = lab::DesignEdit::restore, .name = node}, {});
}

} // namespace

CommandResponse undoDesignChange(lab::Session& session)
{
    return applyTopologyChange(session, {.verb = lab::DesignEdit::undo}, {});
}

void addDesignCommands(CommandSet& commands)
{
    using Completion = ConsoleCommand::Completion;
    const auto add = [&](const char* name, const std::string& arguments, const char* summary,
                         ConsoleCommand::Scope scope, Completion completion, auto run) {
        commands.add({.name = name,
            .arguments = arguments,
            .summary = summary,
            .group = ConsoleCommand::Group::Design,
            .scope = scope,
            .completion = completion,
            .run = [run](const CommandCall& call) { return run(call.session, call.text); }});
    };
    add("add", joined(lab::kinds(), "|", &lab::NodeKindInfo::keyword) + "|machine|zone",
        "Adds a node, a machine or a zone.", isClusterLab, Completion::None, runAddCommand);
    add("move", "NODE PLACE", "Moves a node to a machine, or a machine to a zone.", isClusterLab, Completion::OneNode,
        runMoveCommand);
    add("remove", "NAME", "Removes a node, a machine or a zone.", isClusterLab, Completion::OneNode, runRemoveCommand);
    add("restore", "NODE", "Brings back a node that you have removed.", isClusterLab, Completion::None,
        runRestoreCommand);
    add("save", "FOLDER", "Saves the cluster as a lab.", isClusterLab, Completion::None, runSaveCommand);
    add("export", "TARGET FOLDER", "Writes the cluster as files for real servers, as halab export does.", nullptr,
        Completion::None, runExportCommand);
}

} // namespace halab::app
