#pragma once

// The commands of `halab run`. A script and a lesson on a terminal each fill a CommandSet with the shared commands, and
// add their own. The set runs a line, and supplies the help and the completions.

#include "exercise/move_rules.h"
#include "exercise/node_state.h"
#include "lab/session.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {
struct NodeSpec;
}

namespace halab::app {

/// The text to print in response to a command (possibly empty), or the reason for rejecting it as a complete sentence.
using CommandResponse = Result<std::string>;

std::unexpected<Error> rejectCommand(std::string sentence);
CommandResponse toCommandResponse(const Status& status);

bool isExerciseLab(const lab::Exercise& exercise);
bool isClusterLab(const lab::Exercise& exercise);

struct ConsoleCommand;

/// One call of a command.
struct CommandCall {
    const ConsoleCommand& command;
    lab::Session& session;
    std::string text; ///< All arguments as they were typed.
    std::vector<std::string> words; ///< The arguments without their quotes.
    lab::MoveRules rules = {}; ///< The moves that are not refused.
    bool isPiped = false; ///< True if another program reads the response, which must then be complete.

    /// Returns the error that shows the command's syntax.
    std::unexpected<Error> usageError() const;
    /// Returns the node that the first argument names. Without arguments, returns the only node that the command
    /// applies to.
    Result<const lab::NodeSpec*> node() const;
    /// Returns the node with this name if the command applies to it. The error suggests another.
    Result<const lab::NodeSpec*> findNode(const std::string& name) const;
    /// Returns the arguments after the first, as they were typed.
    std::string textAfterNode() const;
    Status requireAllowedMove(const lab::LabCommand& move) const;
    /// Performs `move` as the student, if `rules` allow it.
    CommandResponse perform(const lab::LabCommand& move) const;
};

struct ConsoleCommand {
    enum class Group { Lesson, Look, Silences, Configuration, Faults, Design };
    /// Returns true for the labs in which help and completion offer the command.
    using Scope = bool (*)(const lab::Exercise& exercise);
    enum class Completion { None, Nodes, OneNode, NodeAndFile, NodeAndFlags, Machines, Zones, Commands };

    std::string name;
    std::string arguments = {}; ///< The syntax after the name, such as "NODE [FILE]".
    std::string summary; ///< One or two sentences for `help NAME`.
    Group group = Group::Lesson;
    Scope scope = nullptr; ///< nullptr stands for all labs.
    Completion completion = Completion::None;
    std::vector<lab::NodeKind> nodeKinds = {}; ///< The nodes that it applies to. If empty, all.
    std::string page = {}; ///< The ID of the window's inspector page on which a student does the same, if any.
    bool actsOnStep = false; ///< True if the student must have seen the current step, as for a hint or an answer.
    bool revealsCause = false; ///< True if it knows more than real servers tell. An incident does not offer it.
    std::vector<std::string> aliases = {};
    std::function<CommandResponse(const CommandCall&)> run;

    std::string usage() const { return arguments.empty() ? name : name + ' ' + arguments; }
    /// Returns the names of the exercise's nodes that the command applies to.
    std::vector<std::string> nodeNames(const lab::Exercise& exercise) const;
};

class CommandSet {
public:
    void add(ConsoleCommand command);
    /// Returns the command with this name or alias, or nullptr.
    const ConsoleCommand* find(std::string_view name) const;
    /// Returns the commands that are of use in this lab, in the order in which they were added.
    std::vector<const ConsoleCommand*> offeredIn(const lab::Exercise& exercise) const;

    /// Runs one line, which must not be empty. An unknown command is an error of the kind NotFound.
    CommandResponse execute(
        lab::Session& session, const std::string& line, const lab::MoveRules& rules = {}, bool isPiped = false) const;
    /// Returns the words that can follow `lineStart`, which is empty or ends with a space.
    std::vector<std::string> complete(const lab::Session& session, const std::string& lineStart) const;

private:
    std::vector<ConsoleCommand> m_commands;
};

/// Returns " Did you mean “stop”?" for the closest of `candidates`, or an empty string if none is close.
std::string suggestWord(const std::string& word, const std::vector<std::string>& candidates);

/// Splits `text` into its first word and the remainder, which may be empty.
std::pair<std::string, std::string> splitFirstWord(const std::string& text);

} // namespace halab::app
