#include "lab/runner/diary.h"

#include "base/words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace diary_detail {

/// Capitalizes `command` and adds a full stop. A leading node name is not capitalized.
std::string sentence(std::string command, const std::string& node)
{
    if (!command.empty() && command.front() >= 'a' && command.front() <= 'z' &&
        (node.empty() || !command.starts_with(node)))
        command.front() = static_cast<char>(command.front() - 'a' + 'A');
    return command + ".";
}

} // namespace diary_detail

std::optional<std::string> Diary::reloadOf(const Event& event)
{
    if (event.kind == kind::nodeStarted)
        m_starting.insert(event.node);
    else if (event.kind == kind::nodeReady)
        m_starting.erase(event.node);
    if (event.kind != kind::configReloaded || !event.fieldBool("ok") || m_starting.contains(event.node))
        return std::nullopt;
    return filled(Words::tr("reloaded %1"), {event.node});
}

void Diary::note(const Event& event, int solved, bool isSolving)
{
    m_hasReloaded = m_hasReloaded || event.kind == kind::configReloaded;
    const auto reload = reloadOf(event);
    const auto command = reload && solved >= 0 && isSolving ? reload : commandOf(event);
    if (!command)
        return;
    // Silence and answer events do not name their actor.
    const auto by = event.fieldText("by");
    const bool isByLab = solved >= 0 && (by == "solve" || (isSolving && by != "student"));
    if (!isByLab) {
        const bool isAnswer = event.kind == kind::answerGiven;
        m_lastAnswer = isAnswer ? filled(Words::tr("You %1.", "started prometheus-1"), {*command}) : std::string();
        m_lastCommandEvent = event.id;
        m_isRepair = !m_complaining.empty();
        return;
    }
    auto& commands = m_pages[static_cast<std::size_t>(solved)].commands;
    if (commands.size() < entriesMax)
        commands.push_back(diary_detail::sentence(*command, event.node));
}

void Diary::noteSecret(const Event& event)
{
    const auto command = commandOf(event);
    if (command && m_secrets.size() < entriesMax && std::ranges::find(m_secrets, *command) == m_secrets.end())
        m_secrets.push_back(*command);
}

std::string Diary::secrets() const
{
    std::string out;
    for (const auto& command : m_secrets)
        out = out.empty()                   ? command
            : &command == &m_secrets.back() ? filled(Words::tr("%1 and %2"), {out, command})
                                            : out + ", " + command;
    return out.empty() ? out : filled(Words::tr("What you had to find out: the lab had %1."), {out});
}

void Diary::hear(std::size_t step, const std::string& who, const std::string& said, Remark remark)
{
    auto& page = m_pages[step];
    if (said.empty())
        m_complaining.erase(who);
    if (std::exchange(page.heard[who], said) == said || said.empty())
        return;
    // Advice indicates a mistake only after the student has acted, and not while the student is following earlier
    // advice.
    if (remark == Remark::Advice && (m_lastCommandEvent == 0 || m_isRepair))
        return;
    m_complaining.insert(who);
    // Only for a wrong answer is the cause of the mistake certain.
    const auto answer = remark == Remark::WrongAnswer ? m_lastAnswer : std::string();
    const auto isKnown = std::ranges::any_of(
        page.wrongWays, [&](const WrongWay& way) { return way.said == said && way.answer == answer; });
    if (!isKnown && page.wrongWays.size() < entriesMax)
        page.wrongWays.push_back({.answer = answer, .said = said});
}

} // namespace halab::lab
