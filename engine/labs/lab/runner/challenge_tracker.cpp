#include "lab/runner/challenge_tracker.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/faults.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t recentMovesMax = 6;
/// The maximum number of lines to diff, counted from the first changed line to the last. In a longer range, every line
/// counts as changed.
constexpr std::size_t comparedLinesMax = 2000;

using LineSpan = std::span<const std::string>;

/// Returns the lines of `text` without comments, trailing whitespace and empty lines.
std::vector<std::string> significantLines(const std::string& text)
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

/// Returns the Levenshtein distance between two sequences of lines. If the differing region exceeds `comparedLinesMax`
/// lines, returns its length instead.
std::size_t lineEditDistance(LineSpan left, LineSpan right)
{
    while (!left.empty() && !right.empty() && (left.front() == right.front() || left.back() == right.back())) {
        const std::size_t from = left.front() == right.front() ? 1 : 0;
        left = left.subspan(from, left.size() - 1);
        right = right.subspan(from, right.size() - 1);
    }
    if (const auto longer = std::max(left.size(), right.size()); longer > comparedLinesMax)
        return longer;
    std::vector<std::size_t> row(right.size() + 1);
    // NOLINTNEXTLINE(modernize-use-ranges): the web build lacks std::ranges::iota
    std::iota(row.begin(), row.end(), 0);
    for (const auto& line : left) {
        auto diagonal = row[0]++;
        for (std::size_t i = 0; i < right.size(); ++i)
            diagonal = std::exchange(
                row[i + 1], std::min({row[i] + 1, row[i + 1] + 1, diagonal + (line == right[i] ? 0 : 1)}));
    }
    return row.back();
}

/// Counts the changed lines in a node's files and flags. Each flag counts as a line, and their order is ignored.
int countNodeChanges(const NodeSpec& initial, const NodeSpec& current)
{
    auto before = initial.arguments, after = current.arguments;
    std::ranges::sort(before);
    std::ranges::sort(after);
    auto out = static_cast<int>(lineEditDistance(before, after));
    for (const auto& [path, text] : current.files)
        if (const auto file = initial.files.find(path); file != initial.files.end())
            out += countChangedLines(file->second, text);
    return out;
}

std::string describeExceededLimit(const Challenge& rules)
{
    if (rules.countsLines)
        return I18n::tr("You changed too many lines. This challenge allows only %n line.|"
                        "You changed too many lines. This challenge allows only %n lines.",
            nullptr, rules.most);
    return I18n::tr("You took too many actions. This challenge allows only %n action.|"
                    "You took too many actions. This challenge allows only %n actions.",
        nullptr, rules.most);
}

} // namespace

int countChangedLines(const std::string& before, const std::string& after)
{
    return static_cast<int>(lineEditDistance(significantLines(before), significantLines(after)));
}

ChallengeTracker::ChallengeTracker(const Exercise& exercise)
    : m_exercise(&exercise)
    , m_rules(&*exercise.goal()->challenge)
{
    m_moveRules.allowedMoves = m_rules->only;
    m_moveRules.protectedNodes = m_rules->spared;
    for (const auto& name : m_rules->spared) {
        const auto* machine = exercise.site.machine(exercise.node(name)->machine);
        if (machine)
            m_moveRules.protectedMachines.push_back(machine->name);
        if (machine && !machine->zone.empty())
            m_moveRules.protectedZones.push_back(machine->zone);
    }
}

void ChallengeTracker::onEvent(const Event& event)
{
    const auto isFromOutside = [&] {
        const auto from = field::from(event);
        return !from.empty() && !m_exercise->node(from);
    };
    const bool buttonPostsAlerts =
        std::ranges::contains(m_exercise->goal()->play, Action::Kind::AlertPost, &Action::kind);
    if (event.kind == kind::move)
        noteCommand(commandFromFaultEvent(event));
    else if (event.kind == kind::alertReceived && isFromOutside() && !buttonPostsAlerts)
        lose(I18n::tr("An alert that is sent by hand does not count in a challenge."));
    else if (event.kind == kind::notificationReceived && isFromOutside())
        lose(I18n::tr("A notification that is sent by hand does not count in a challenge."));
    else if (event.kind == kind::silenceCreated || event.kind == kind::silenceUpdated ||
        (event.kind == kind::silenceExpired && field::isByApi(event)))
        noteSilence(event);
}

/// Counts `command` as a move in the challenge, so that one click is one move. An edit and its reload or restart count
/// as one move, as do the commands for both directions of a link.
void ChallengeTracker::noteCommand(const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    if (!fault)
        return;
    const bool isReverseDirection = fault->target == FaultDefinition::Target::Link &&
        m_lastCommand.fault == command.fault && m_lastCommand.node == command.otherNode &&
        m_lastCommand.otherNode == command.node;
    m_lastCommand = isReverseDirection ? LabCommand{} : command;
    m_isEdited = m_isEdited || changesConfiguration(command);
    const auto target =
        command.machineOrZone + command.node + (command.otherNode.empty() ? "" : " – " + command.otherNode);
    addMove(command, I18n::tr(fault->label.data()) + " (" + target + ")",
        !isReverseDirection && !changesConfiguration(command));
}

/// Counts a silence as one of the player's moves in the challenge. Skips silences that the step's action button
/// created. The event does not name its actor, so the button's silences are recognized by their comment.
void ChallengeTracker::noteSilence(const Event& event)
{
    const auto createsThisSilence = [&](const Action& action) {
        return action.kind == Action::Kind::SilenceCreate && !action.comment.empty() &&
            action.comment == field::comment(event) && field::createdBy(event) == "lab";
    };
    if (event.kind == kind::silenceCreated && std::ranges::any_of(m_exercise->goal()->play, createsThisSilence))
        return;
    addMove({.fault = Challenge::silence, .node = event.node, .otherNode = {}},
        formatText(I18n::tr("Silence (%1)", "a move"), {event.node}), true);
}

void ChallengeTracker::addMove(const LabCommand& command, const std::string& name, bool counts)
{
    if (!isAllowedMove(m_moveRules, command))
        lose(formatText(I18n::tr("“%1” is against the rules of this challenge."), {name}));
    if (!counts)
        return;
    ++m_actionCount;
    m_recentMoves.push_back(name);
    if (m_recentMoves.size() > recentMovesMax) {
        m_recentMoves.erase(m_recentMoves.begin());
        m_recentMoves.front() = "…";
    }
}

void ChallengeTracker::evaluate(EventId since, Evidence& evidence)
{
    if (m_initialNodes.empty())
        m_initialNodes = m_exercise->nodes;
    if (std::exchange(m_isEdited, false) && m_rules->countsLines) {
        m_changedLineCount = 0;
        for (const auto& initial : m_initialNodes)
            m_changedLineCount += countNodeChanges(initial, *m_exercise->node(initial.name));
    }
    if (m_rules->most > 0 && moveCount() > m_rules->most)
        lose(describeExceededLimit(*m_rules));
    for (const auto& loss : m_rules->lost) {
        if (since == 0 || !m_lossReason.empty())
            return;
        if (const auto found = loss.when->evaluate({.since = since, .notBefore = zeroTime}, evidence);
            found.truth == Truth::True)
            lose(fillText(loss.say, found.templateValues, evidence));
    }
}

void ChallengeTracker::lose(std::string reason)
{
    if (m_lossReason.empty())
        m_lossReason = std::move(reason);
}

MovesView ChallengeTracker::view() const
{
    const auto text = m_rules->countsLines ? I18n::tr("Changed lines: %1. Fewest known: %2.")
                                           : I18n::tr("Actions: %1. Fewest known: %2.");
    return {.count = moveCount(),
        .text = formatText(text, {std::to_string(moveCount()), std::to_string(m_rules->fewest)}),
        .names = m_rules->countsLines ? std::string() : joined(m_recentMoves),
        .rules = m_moveRules,
        .canUndo = m_actionCount + m_changedLineCount > 0,
        .wayCount = static_cast<int>(m_rules->ways.size()),
        .foundWay = m_foundWay};
}

void ChallengeTracker::identifyWay(EventId since, Evidence& evidence)
{
    const auto way = std::ranges::find_if(m_rules->ways, [&](const Feedback& candidate) {
        return candidate.when->evaluate({.since = since, .notBefore = zeroTime}, evidence).truth == Truth::True;
    });
    m_foundWay = way == m_rules->ways.end() ? -1 : static_cast<int>(way - m_rules->ways.begin());
}

std::string ChallengeTracker::describeWin(const Evidence& evidence) const
{
    auto out = "**" + view().text + "**\n\n";
    if (m_rules->ways.empty())
        return out;
    const auto count = std::to_string(m_rules->ways.size());
    if (m_foundWay < 0)
        return out + formatText(I18n::tr("Your solution is none of the %1 known ways."), {count}) + "\n\n";
    return out + fillText(m_rules->ways.at(static_cast<std::size_t>(m_foundWay)).say, {}, evidence) + "\n\n" +
        formatText(I18n::tr("You found 1 of %1 known ways."), {count}) + "\n\n";
}

} // namespace halab::lab
