#include "cli/console/command_set.h"

#include "base/text.h"
#include "cli/console/command_reader.h"
#include "cluster/nodes/faults.h"
#include "common/closest_word.h"
#include "common/incident_texts.h"
#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

/// Returns the base names of a node's files.
std::vector<std::string> completeFileNames(const lab::NodeSpec& node)
{
    std::vector<std::string> out;
    out.reserve(node.files.size());
    for (const auto& [path, text] : node.files)
        out.push_back(path.substr(path.rfind('/') + 1));
    return out;
}

/// Returns the flags that a node has, such as "cluster.peer=".
std::vector<std::string> completeFlagNames(const lab::NodeSpec& node)
{
    std::vector<std::string> out;
    for (const auto& flag : node.arguments) {
        const auto name = trimmed(flag, "-");
        out.push_back(std::string(name.substr(0, name.find('='))) + '=');
    }
    return out;
}

} // namespace

std::unexpected<Error> rejectCommand(std::string sentence)
{
    return fail(ErrorKind::InvalidInput, std::move(sentence));
}

CommandResponse toCommandResponse(const Status& status)
{
    if (status)
        return {};
    const auto& message = status.error().message;
    return rejectCommand(message.ends_with('.') ? message : message + '.');
}

bool isExerciseLab(const lab::Exercise& exercise) { return !exercise.isCluster(); }

bool isClusterLab(const lab::Exercise& exercise) { return exercise.isCluster(); }

std::string suggestWord(const std::string& word, const std::vector<std::string>& candidates)
{
    QStringList words;
    for (const auto& candidate : candidates)
        words << QString::fromStdString(candidate);
    const auto closest = closestWord(QString::fromStdString(word), words);
    return closest.isEmpty() ? std::string() : " Did you mean “" + closest.toStdString() + "”?";
}

std::pair<std::string, std::string> splitFirstWord(const std::string& text)
{
    const auto space = std::min(text.find_first_of(" \t"), text.size());
    return {text.substr(0, space), text.substr(std::min(text.find_first_not_of(" \t", space), text.size()))};
}

std::unexpected<Error> CommandCall::usageError() const
{
    return rejectCommand("Write it so: " + command.usage() + ".");
}

Result<const lab::NodeSpec*> CommandCall::node() const
{
    const auto names = command.nodeNames(session.exercise());
    if (!words.empty() || names.size() == 1)
        return findNode(words.empty() ? names.front() : words.front());
    if (names.empty())
        return rejectCommand("This lab has no node for “" + command.name + "”.");
    return rejectCommand(usageError().error().message + " The nodes are: " + joined(names, ", ") + ".");
}

Result<const lab::NodeSpec*> CommandCall::findNode(const std::string& name) const
{
    const auto names = command.nodeNames(session.exercise());
    const auto* node = session.exercise().node(name);
    if (std::ranges::contains(names, name))
        return node;
    const auto choices = names.empty() ? std::string() : " Choose one of: " + joined(names, ", ") + ".";
    if (node != nullptr)
        return rejectCommand("“" + command.name + "” does not work on " + name + "." + choices);
    const auto suggestion = suggestWord(name, names);
    return rejectCommand("There is no node “" + name + "” in this lab." + (suggestion.empty() ? choices : suggestion));
}

Status CommandCall::requireAllowedMove(const lab::LabCommand& move) const
{
    if (!lab::isAllowedMove(rules, move))
        return rejectCommand("The rules of this challenge do not allow that. It has not been counted.");
    return {};
}

CommandResponse CommandCall::perform(const lab::LabCommand& move) const
{
    HALAB_TRY(requireAllowedMove(move));
    return toCommandResponse(session.perform(move, lab::Actor::Student));
}

std::string CommandCall::textAfterNode() const
{
    const std::string rest = splitFirstWord(text).second;
    return rest.starts_with('\'') ? joined(splitCommandWords(rest).words, " ") : rest;
}

std::vector<std::string> ConsoleCommand::nodeNames(const lab::Exercise& exercise) const
{
    std::vector<std::string> out;
    for (const auto& node : exercise.nodes)
        if (nodeKinds.empty() || std::ranges::contains(nodeKinds, node.kind))
            out.push_back(node.name);
    return out;
}

void CommandSet::add(ConsoleCommand command)
{
    assert(find(command.name) == nullptr);
    m_commands.push_back(std::move(command));
}

const ConsoleCommand* CommandSet::find(std::string_view name) const
{
    const auto found = std::ranges::find_if(m_commands, [&](const ConsoleCommand& command) {
        return command.name == name || std::ranges::contains(command.aliases, name);
    });
    return found == m_commands.end() ? nullptr : &*found;
}

std::vector<const ConsoleCommand*> CommandSet::offeredIn(const lab::Exercise& exercise) const
{
    using Completion = ConsoleCommand::Completion;
    std::vector<const ConsoleCommand*> out;
    for (const auto& command : m_commands) {
        if (command.revealsCause && exercise.incident)
            continue;
        const bool lacksTarget = command.nodeNames(exercise).empty() ||
            (command.completion == Completion::Machines && exercise.site.machines.empty()) ||
            (command.completion == Completion::Zones && exercise.site.zones.empty());
        // A cluster can get further nodes and machines.
        if ((command.scope == nullptr || command.scope(exercise)) && (!lacksTarget || exercise.isCluster()))
            out.push_back(&command);
    }
    return out;
}

CommandResponse CommandSet::execute(
    lab::Session& session, const std::string& line, const lab::MoveRules& rules, bool isPiped) const
{
    const auto [name, arguments] = splitFirstWord(line);
    const auto* command = find(name);
    if (command != nullptr && command->revealsCause && session.exercise().incident && !session.runner().isFinished())
        return rejectCommand(closedDuringIncidentText());
    auto [words, openQuote] = splitCommandWords(arguments);
    if (command != nullptr && openQuote != 0)
        return rejectCommand(std::string("A closing ") + openQuote + " is missing.");
    if (command != nullptr)
        return command->run({.command = *command,
            .session = session,
            .text = arguments,
            .words = std::move(words),
            .rules = rules,
            .isPiped = isPiped});
    return fail(ErrorKind::NotFound, "There is no command “" + name + "”." + suggestWord(name, complete(session, {})));
}

std::vector<std::string> CommandSet::complete(const lab::Session& session, const std::string& lineStart) const
{
    using enum ConsoleCommand::Completion;
    const auto& exercise = session.exercise();
    const auto words = splitCommandWords(lineStart).words;
    const auto* command = words.empty() ? nullptr : find(words.front());
    if (!words.empty() && command == nullptr)
        return {};
    const auto completion = command != nullptr ? command->completion : Commands;
    std::vector<std::string> out;
    if (completion == Commands)
        std::ranges::transform(offeredIn(exercise), std::back_inserter(out), &ConsoleCommand::name);
    else if (completion == Machines)
        std::ranges::transform(exercise.site.machines, std::back_inserter(out), &lab::MachineSpec::name);
    else if (completion == Zones)
        out = exercise.site.zones;
    else if (completion == Nodes || (completion != None && words.size() == 1))
        out = command->nodeNames(exercise);
    else if (const auto* node = words.size() > 1 ? exercise.node(words[1]) : nullptr; node != nullptr) {
        if (completion == NodeAndFile && words.size() == 2)
            out = completeFileNames(*node);
        else if (completion == NodeAndFlags)
            out = completeFlagNames(*node);
    }
    return out;
}

} // namespace halab::app
