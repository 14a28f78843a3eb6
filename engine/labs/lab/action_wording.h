#pragma once

// Words the actions that a lab's texts name, such as {{do stop app-1}}. The window gets "Click app-1, then Stop", and a
// terminal gets the command. The loader validates the actions, and fillPlaceholders() replaces them.

#include "exercise/exercise.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// The markup of the text that contains an action. Step texts and hints are Markdown; feedback and captions are plain.
enum class TextFormat { Plain, Markdown };

/// An action as a text names it. Its words are those of the terminal command, except that `play` takes a step's ID.
struct TextAction {
    /// Stands for a node, machine or value that the student has to choose, in any position. It is uppercase.
    static bool isOpenArgument(std::string_view argument);

    std::string verb;
    std::vector<std::string> arguments = {};
    bool hasCardButton = false; ///< True if the node's card has a button for it, which the instruction then names.
};

/// Parses the content of a placeholder, such as "do stop app-1". Returns std::nullopt if it is not an action.
std::optional<TextAction> parseTextAction(std::string_view placeholder);
/// Returns the actions that `text` names, in order.
std::vector<TextAction> findTextActions(std::string_view text);
/// Returns the button for the first action in `text` that can be one, or std::nullopt.
std::optional<CardButton> findCardButton(std::string_view text);
/// Returns true if `button` performs `action`. Neither may have its variables resolved.
bool performsAction(const CardButton& button, const TextAction& action);

/// Returns the value of a variable, role or timing value, or std::nullopt if it has none yet.
using ActionVariableResolver = std::function<std::optional<std::string>(const std::string& name)>;
/// Replaces each $name in the arguments. Returns false if one has no value, which then becomes "…".
bool resolveActionVariables(TextAction& action, const ActionVariableResolver& resolve);

/// Returns what is wrong with the verb or the arguments of `action`, or an empty string. `isDefined` is asked for each
/// $name.
std::string findActionProblem(
    const TextAction& action, const Exercise& exercise, const std::function<bool(const std::string&)>& isDefined);

/// Returns a list such as "a, b and c". `items` must not be empty.
std::string joinInWords(const std::vector<std::string>& items);

/// Returns the instruction for `action` in the exercise's `controls`, without a full stop. It starts in lowercase if
/// `precedingText` ends within a sentence.
std::string wordAction(const TextAction& action, const Exercise& exercise, TextFormat format = TextFormat::Plain,
    std::string_view precedingText = {});

} // namespace halab::lab
