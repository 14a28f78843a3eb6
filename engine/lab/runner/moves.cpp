#include "lab/runner/moves.h"

#include "base/ranges.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/faults.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <utility>

namespace halab::lab {

namespace moves_detail {

constexpr std::size_t namesMax = 6;
/// If more lines than this lie between the first and the last change, they all count as changed.
constexpr std::size_t comparedMax = 2000;

using Lines = std::span<const std::string>;

/// Returns the lines of `text` without comments, trailing whitespace and empty lines.
std::vector<std::string> settingsIn(const std::string& text)
{
    std::vector<std::string> out;
    for (std::string line : splitAt(text, '\n')) {
        line.erase(std::min(line.starts_with('#') ? 0 : line.find(" #"), line.size()));
        line.erase(line.find_last_not_of(" \t\r") + 1);
        if (!line.empty())
            out.push_back(std::move(line));
    }
    return out;
}

/// Returns the Levenshtein distance between two sequences of lines.
std::size_t distance(Lines one, Lines other)
{
    while (!one.empty() && !other.empty() && (one.front() == other.front() || one.back() == other.back())) {
        const std::size_t from = one.front() == other.front() ? 1 : 0;
        one = one.subspan(from, one.size() - 1);
        other = other.subspan(from, other.size() - 1);
    }
    if (const auto longer = std::max(one.size(), other.size()); longer > comparedMax)
        return longer;
    std::vector<std::size_t> row(other.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    for (const auto& line : one) {
        auto diagonal = row[0]++;
        for (std::size_t i = 0; i < other.size(); ++i)
            diagonal = std::exchange(
                row[i + 1], std::min({row[i] + 1, row[i + 1] + 1, diagonal + (line == other[i] ? 0 : 1)}));
    }
    return row.back();
}

/// Counts the changed lines in a node's files and flags. Each flag counts as a line, and their order is ignored.
int changedLinesOf(const NodeSpec& given, const NodeSpec& now)
{
    auto before = given.arguments, after = now.arguments;
    std::ranges::sort(before);
    std::ranges::sort(after);
    auto out = static_cast<int>(distance(before, after));
    for (const auto& [path, text] : now.files)
        if (const auto file = given.files.find(path); file != given.files.end())
            out += changedLines(file->second, text);
    return out;
}

} // namespace moves_detail

int changedLines(const std::string& before, const std::string& after)
{
    namespace detail = moves_detail;
    return static_cast<int>(detail::distance(detail::settingsIn(before), detail::settingsIn(after)));
}

Moves::Moves(const Exercise& exercise)
    : m_exercise(&exercise)
    , m_rules(&*exercise.steps.front().challenge)
{
}

void Moves::note(const Event& event)
{
    const auto isFromOutside = [&] {
        const auto from = event.fieldText("from");
        return !from.empty() && !m_exercise->node(from);
    };
    if (event.kind == kind::move)
        noteCommand(commandIn(event));
    else if (event.kind == kind::alertReceived && isFromOutside())
        lose(Words::tr("An alert that is sent by hand does not count in a challenge."));
    else if (event.kind == kind::notificationReceived && isFromOutside())
        lose(Words::tr("A notification that is sent by hand does not count in a challenge."));
    else if (event.kind == kind::silenceCreated || event.kind == kind::silenceUpdated ||
        (event.kind == kind::silenceExpired && event.fieldText("by") == "api"))
        noteSilence(event);
}

/// Counts one move per click: an edit is counted with its reload or restart, and both directions of a link count once.
void Moves::noteCommand(const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    if (!fault)
        return;
    const bool isWayBack = fault->target == Fault::Target::Link && m_last.fault == command.fault &&
        m_last.node == command.other && m_last.other == command.node;
    m_last = isWayBack ? LabCommand{} : command;
    m_isEdited = m_isEdited || changesConfiguration(command);
    const auto target = command.place + command.node + (command.other.empty() ? "" : " – " + command.other);
    const auto isSpared = [&](const std::string& name) {
        const auto* node = m_exercise->node(name);
        const auto* machine = m_exercise->site.machine(node->machine);
        return name == command.node || name == command.other ||
            (machine && fault->isOfPlace() &&
                command.place == (fault->target == Fault::Target::Zone ? machine->zone : machine->name));
    };
    add(command.fault, Words::tr(fault->label.data()) + " (" + target + ")",
        !isWayBack && !changesConfiguration(command), std::ranges::any_of(m_rules->spared, isSpared));
}

/// Counts a silence as a move. The event does not name its actor, so silences from the step's button are recognized by
/// their comment.
void Moves::noteSilence(const Event& event)
{
    const auto isIt = [&](const Action& action) {
        return action.kind == Action::Kind::SilenceCreate && !action.comment.empty() &&
            action.comment == event.fieldText("comment") && event.fieldText("created_by") == "lab";
    };
    if (event.kind == kind::silenceCreated && std::ranges::any_of(m_exercise->steps.front().play, isIt))
        return;
    add(Challenge::silence, filled(Words::tr("Silence (%1)", "a move"), {event.node}), true,
        containsValue(m_rules->spared, event.node));
}

void Moves::add(const std::string& word, const std::string& name, bool counts, bool isSpared)
{
    if (isSpared || (!m_rules->only.empty() && !containsValue(m_rules->only, word)))
        lose(filled(Words::tr("“%1” is against the rules of this challenge."), {name}));
    if (!counts)
        return;
    ++m_actions;
    m_names.push_back(name);
    if (m_names.size() > moves_detail::namesMax) {
        m_names.erase(m_names.begin());
        m_names.front() = "…";
    }
}

void Moves::look(EventId since, Evidence& evidence)
{
    if (m_given.empty())
        m_given = m_exercise->nodes;
    if (std::exchange(m_isEdited, false) && m_rules->countsLines) {
        m_lines = 0;
        for (const auto& given : m_given)
            m_lines += moves_detail::changedLinesOf(given, *m_exercise->node(given.name));
    }
    if (m_rules->most > 0 && count() > m_rules->most)
        lose(filled(
            Words::tr("That was too much: the limit of this challenge is %1."), {std::to_string(m_rules->most)}));
    for (const auto& [when, say] : m_rules->lost) {
        if (since == 0 || !m_lost.empty())
            return;
        if (const auto found = when->judge({.since = since, .notBefore = zeroTime}, evidence);
            found.truth == Truth::True)
            lose(fillText(say, found.facts, evidence));
    }
}

void Moves::lose(std::string why)
{
    if (m_lost.empty())
        m_lost = std::move(why);
}

MovesView Moves::view() const
{
    const auto text = m_rules->countsLines ? Words::tr("Changed lines: %1. Fewest known: %2.")
                                           : Words::tr("Actions: %1. Fewest known: %2.");
    return {.count = count(),
        .text = filled(text, {std::to_string(count()), std::to_string(m_rules->fewest)}),
        .names = m_rules->countsLines ? std::string() : joined(m_names)};
}

} // namespace halab::lab
