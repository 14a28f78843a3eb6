#include "lab/runner/step_log.h"

#include "base/append_unique.h"
#include "base/ascii.h"
#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/action_wording.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// Capitalizes `command` and adds a full stop. A leading node name is not capitalized.
std::string commandAsSentence(std::string command, const std::string& node)
{
    if (!command.empty() && (node.empty() || !command.starts_with(node)))
        command.replace(0, 1, upperAscii(command.substr(0, 1)));
    return command + ".";
}

} // namespace

std::optional<std::string> StepLog::describeReload(const Event& event)
{
    if (event.kind == kind::nodeStarted)
        m_startingNodes.insert(event.node);
    else if (event.kind == kind::nodeReady)
        m_startingNodes.erase(event.node);
    if (event.kind != kind::configReloaded || !event.fieldBool("ok") || m_startingNodes.contains(event.node))
        return std::nullopt;
    return formatText(I18n::tr("reloaded %1"), {event.node});
}

void StepLog::onEvent(const Event& event, int solvedStep, bool isSolving)
{
    m_hasReloaded = m_hasReloaded || event.kind == kind::configReloaded;
    const auto reload = describeReload(event);
    const auto command = reload && solvedStep >= 0 && isSolving ? reload : formatEventAsCommand(event);
    if (!command)
        return;
    // Silence and answer events do not name their actor.
    const auto by = field::actor(event);
    const bool isByLab = solvedStep >= 0 && (by == "solve" || (isSolving && by != "student"));
    if (!isByLab) {
        const bool isAnswer = event.kind == kind::answerGiven;
        m_lastAnswer = isAnswer ? formatText(I18n::tr("You %1.", "started prometheus-1"), {*command}) : std::string();
        m_lastCommandEvent = event.id;
        m_isRepairing = !m_openComplaints.empty();
        return;
    }
    auto& commands = m_steps[static_cast<std::size_t>(solvedStep)].solutionCommands;
    if (commands.size() < entriesMax)
        commands.push_back(commandAsSentence(*command, event.node));
}

void StepLog::onSecretEvent(const Event& event)
{
    const auto command = formatEventAsCommand(event);
    if (command && m_secretCommands.size() < entriesMax)
        appendUnique(m_secretCommands, *command);
}

std::string StepLog::secretsText() const
{
    if (m_secretCommands.empty())
        return {};
    return formatText(I18n::tr("Before you began, the lab had %1."), {joinInWords(m_secretCommands)});
}

void StepLog::onFeedback(
    std::size_t step, const std::string& checkId, const std::string& message, FeedbackKind feedbackKind)
{
    auto& entries = m_steps[step];
    if (message.empty())
        m_openComplaints.erase(checkId);
    if (std::exchange(entries.lastMessages[checkId], message) == message || message.empty())
        return;
    // Advice indicates a mistake only after the student has acted, and not while the student is following earlier
    // advice.
    if (feedbackKind == FeedbackKind::Advice && (m_lastCommandEvent == 0 || m_isRepairing))
        return;
    m_openComplaints.insert(checkId);
    // Only for a wrong answer is the cause of the mistake certain.
    const auto answer = feedbackKind == FeedbackKind::WrongAnswer ? m_lastAnswer : std::string();
    const auto isKnown = std::ranges::any_of(entries.mistakes,
        [&](const MistakeFeedback& mistake) { return mistake.message == message && mistake.answer == answer; });
    if (!isKnown && entries.mistakes.size() < entriesMax)
        entries.mistakes.push_back({.answer = answer, .message = message});
}

} // namespace halab::lab
