#include "lab/runner/step_forms.h"

#include "base/text.h"
#include "exercise/choice_location.h"
#include "exercise/exercise.h"
#include "lab/evidence/evidence.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

struct NumberedLine {
    std::string text;
    int number = 0; ///< The 1-based line number in the file.
};

/// Returns the trimmed lines of `file`, without comments and empty lines.
std::vector<NumberedLine> numberedContentLines(const std::string& file)
{
    std::vector<NumberedLine> lines;
    int number = 0;
    for (const auto& line : splitAt(file, '\n')) {
        ++number;
        const auto text = trimmed(std::string_view(line).substr(0, line.find(" #")), lineSpace);
        if (!text.empty() && !text.starts_with('#'))
            lines.push_back({.text = std::string(text), .number = number});
    }
    return lines;
}

/// Returns the 1-based number of the first line in `file` that `solution` changes or deletes. For an insertion, returns
/// the line above it. Returns 0 if nothing differs.
int firstChangedLine(const std::string& file, const std::string& solution)
{
    const auto current = numberedContentLines(file), wanted = numberedContentLines(solution);
    const auto [line, other] = std::ranges::mismatch(current, wanted, {}, &NumberedLine::text, &NumberedLine::text);
    if (current.empty() || (line == current.end() && other == wanted.end()))
        return 0;
    const bool isAdded = line == current.end() ||
        (wanted.size() > current.size() &&
            std::ranges::find(other, wanted.end(), line->text, &NumberedLine::text) != wanted.end());
    return isAdded && line != current.begin() ? std::prev(line)->number : line->number;
}

std::vector<SettingView> settingsChangedBy(const Step& step, const Evidence& evidence)
{
    std::vector<SettingView> settings;
    for (const auto& action : step.solve) {
        const auto& command = action.command;
        const auto* node = evidence.exercise().node(resolveName(command.node, evidence).value_or(std::string()));
        if (!node || !action.when.empty())
            continue;
        if (!command.flags.empty())
            settings.push_back({.node = node->name, .flag = command.flags.begin()->first});
        const auto file = node->files.find(command.file);
        if (file == node->files.end())
            continue;
        const int line = command.path.empty()
            ? firstChangedLine(file->second, command.text)
            : lineOf({.node = node->name, .file = command.file, .path = command.path}, evidence.exercise());
        settings.push_back({.node = node->name, .file = command.file, .line = line});
    }
    return settings;
}

/// Returns the matchers of the first silence that the step's solution creates, or an empty string.
std::string silenceMatchersOf(const Step& step, const Evidence& evidence)
{
    const auto action = std::ranges::find_if(step.solve, [](const Action& candidate) {
        return candidate.kind == Action::Kind::SilenceCreate && candidate.when.empty();
    });
    if (action == step.solve.end())
        return {};
    std::vector<std::string> matchers;
    for (const auto& [name, rawValue] : action->labels) {
        auto value = resolveValue(rawValue, evidence).value_or(rawValue);
        replaceAll(value, "\\", "\\\\");
        replaceAll(value, "\"", "\\\"");
        matchers.push_back(name + "=\"" + value + '"');
    }
    if (!action->value.empty())
        matchers.emplace_back(trimmed(action->value, " {}"));
    return joined(matchers);
}

} // namespace

FormDefaultsView formSuggestionsFor(int step, const Evidence& evidence)
{
    const auto& steps = evidence.exercise().steps;
    FormDefaultsView forms;
    if (evidence.exercise().isChallenge() || (step >= 0 && steps[std::size_t(step)].challenge))
        return forms;
    for (int i = 0; i < std::ssize(steps); ++i) {
        const auto& candidate = steps[static_cast<std::size_t>(i)];
        if (i == step && (!candidate.kind.hidesCause || std::ranges::any_of(candidate.hints, &Hint::showsLine)))
            forms.settings = settingsChangedBy(candidate, evidence);
        if (i > step && !forms.silenceMatchers.empty())
            break;
        if (auto matchers = silenceMatchersOf(candidate, evidence); !matchers.empty())
            forms.silenceMatchers = std::move(matchers);
    }
    return forms;
}

} // namespace halab::lab
