#include "cli/console/node_files.h"

#include "base/text.h"
#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/evidence/evidence.h"

namespace halab::app {

namespace {

std::string formatNodeFilePaths(const lab::NodeSpec& node)
{
    return node.files.empty() ? "none" : joined(node.files, ", ", [](const auto& file) { return file.first; });
}

CommandResponse showNodeFile(const CommandCall& call)
{
    const auto node = call.words.size() == 1 || call.words.size() == 2 ? call.node() : call.usageError();
    HALAB_TRY(node);
    if (call.words.size() == 1)
        return "Flags: " + joined((*node)->arguments, " ") + "\nFiles: " + formatNodeFilePaths(**node);
    const auto path = resolveFileArgument(**node, call.words[1]);
    HALAB_TRY(path);
    return (*node)->files.at(*path);
}

/// Changes the value at `yamlPath` in the file that the first two arguments name, or the whole file if that is empty.
CommandResponse changeNodeFile(const CommandCall& call, const std::string& yamlPath, const std::string& text)
{
    const auto node = call.node();
    HALAB_TRY(node);
    const auto path = resolveFileArgument(**node, call.words[1]);
    HALAB_TRY(path);
    return call.perform(
        {.fault = "config.set", .node = (*node)->name, .otherNode = {}, .file = *path, .path = yamlPath, .text = text});
}

CommandResponse setNodeValue(const CommandCall& call)
{
    return call.words.size() == 4 ? changeNodeFile(call, call.words[2], call.words[3]) : call.usageError();
}

CommandResponse changeNodeFlags(const CommandCall& call)
{
    const auto& arguments = call.words;
    const auto node = call.node();
    HALAB_TRY(node);
    if (arguments.size() <= 1)
        return (*node)->arguments.empty() ? (*node)->name + " has no flags." : joined((*node)->arguments, "\n");
    lab::LabCommand command{.fault = "args.set", .node = (*node)->name, .otherNode = {}};
    for (std::size_t i = 1; i < arguments.size(); ++i) {
        const auto from = arguments[i].find_first_not_of('-'), equals = arguments[i].find('=');
        if (equals == std::string::npos || from >= equals)
            return call.usageError();
        auto& values = command.flags[arguments[i].substr(from, equals - from)];
        if (equals + 1 < arguments[i].size())
            values.push_back(arguments[i].substr(equals + 1));
    }
    return call.perform(command);
}

} // namespace

Result<std::string> resolveFileArgument(const lab::NodeSpec& node, const std::string& name)
{
    for (const auto& [path, text] : node.files)
        if (path == name || path.ends_with("/" + name))
            return path;
    return fail(
        ErrorKind::NotFound, node.name + " has no file “" + name + "”. It has: " + formatNodeFilePaths(node) + ".");
}

Result<std::string> readReplacementFile(const std::string& path)
{
    constexpr std::uint64_t bytesMax = 4UL * 1024 * 1024; // The same limit as for any lab file.
    auto text = makeMachineHost()->host().disk().readRange(path, 0, bytesMax + 1);
    if (text && text->size() > bytesMax)
        return fail(ErrorKind::Limit, "A file of a node has at most 4 MiB.");
    return text;
}

CommandResponse replaceNodeFile(const CommandCall& call)
{
    if (call.words.size() != 3)
        return call.usageError();
    const auto text = readReplacementFile(call.words[2]);
    HALAB_TRY(text);
    return changeNodeFile(call, {}, *text);
}

void addNodeFileCommands(CommandSet& commands)
{
    using enum ConsoleCommand::Completion;
    using enum ConsoleCommand::Group;

    commands.add({.name = "show",
        .arguments = "NODE [FILE]",
        .summary = "Prints the flags of a node and the names of its files, or one file.",
        .group = Configuration,
        .completion = NodeAndFile,
        .page = "config",
        .run = showNodeFile});
    commands.add({.name = "set",
        .arguments = "NODE FILE PATH VALUE",
        .summary = "Changes one value in a file. For example: set alertmanager-1 config.yml route.group_wait 5s",
        .group = Configuration,
        .completion = NodeAndFile,
        .run = setNodeValue});
    commands.add({.name = "flag",
        .arguments = "NODE NAME=VALUE …",
        .summary = "Changes flags for the next start of a node. NAME= removes one. With only a node, lists its flags.",
        .group = Configuration,
        .completion = NodeAndFlags,
        .page = "config",
        .aliases = {"flags"},
        .run = changeNodeFlags});
}

} // namespace halab::app
