#include "base/text.h"
#include "cli/console/command_reader.h"
#include "cli/console/console_cluster.h"
#include "cli/console/shared_commands.h"
#include "cli/operate/export_request.h"
#include "cluster/nodes/kinds.h"
#include "common/command_line.h"
#include "exercise/exercise.h"

#include <algorithm>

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
    const bool isMachineOrZone = exercise.site.machine(name) || std::ranges::contains(exercise.site.zones, name);
    const char* successPrefix = isMachineOrZone && !exercise.node(name) ? "Removed " : "";
    return applyTopologyChange(session, {.verb = lab::DesignEdit::remove, .name = name}, successPrefix);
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

/// Exports the lab in its current state as files for real servers.
CommandResponse runExportCommand(const lab::Session& session, ConsoleCluster& cluster, const std::string& arguments)
{
    ExportRequest request;
    std::vector<std::string> words;
    Flags flags("export", "Writes the cluster as files for real servers.");
    request.registerFlags(flags);
    flags.arguments("TARGET FOLDER", words, "How the servers will run, and the folder to write to.");
    if (const auto status = parseCommandLine(flags, splitCommandWords(arguments).words, {{"--timings", "--timing"}});
        !status)
        return rejectCommand(status.error().toString() + ".");
    if (flags.helpWanted())
        return flags.help();
    const auto* target = words.size() < 2 ? nullptr : exports::findExportTarget(words.front());
    if (!target)
        return rejectCommand("Name a target and a folder: export " +
            joined(exports::exportTargets(), "|", &exports::ExportTarget::name) + " FOLDER.");
    return cluster.exportTo(session, request, target, joined(std::span(words).subspan(1), " "));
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

void addDesignCommands(CommandSet& commands, ConsoleCluster& cluster)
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
            .revealsCause = true,
            .run = [run](const CommandCall& call) { return run(call.session, call.text); }});
    };
    add("add", joined(lab::kinds(), "|", &lab::NodeKindInfo::keyword) + "|machine|zone",
        "Adds a node, a machine or a zone.", isClusterLab, Completion::None, runAddCommand);
    add("move", "NODE PLACE", "Moves a node to a machine, or a machine to a zone.", isClusterLab, Completion::OneNode,
        runMoveCommand);
    add("remove", "NAME", "Removes a node, a machine or a zone.", isClusterLab, Completion::OneNode, runRemoveCommand);
    add("restore", "NODE", "Brings back a node that you have removed.", isClusterLab, Completion::None,
        runRestoreCommand);
    add("save", "[FOLDER]",
        "Saves the cluster as a lab. Without FOLDER, updates the lab or the export that it was opened from or saved "
        "to.",
        isClusterLab, Completion::None, [&cluster](const lab::Session& session, const std::string& arguments) {
            return cluster.save(session, arguments);
        });
    add("export", "TARGET FOLDER", "Writes the cluster as files for real servers, with the flags of halab export.",
        nullptr, Completion::None, [&cluster](const lab::Session& session, const std::string& arguments) {
            return runExportCommand(session, cluster, arguments);
        });
}

} // namespace halab::app
