#include "lab/demo/demo_actions.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/action_wording.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t spokenActionsMax = 4, recordedActionsMax = 100;
constexpr char nodesMark = '\x1f';

} // namespace

Event asCompletedCommand(Event event)
{
    if (event.kind == kind::nodeStopping)
        event.kind = kind::nodeStopped;
    return event;
}

/// Returns the phrase of a deliberate action, with a mark in place of its node.
std::optional<std::string> DemoActions::findPhrase(const Event& event)
{
    const std::string mark(1, nodesMark);
    if (event.kind == kind::answerGiven || (event.kind == kind::nodeStopped && m_stoppingNodes.erase(event.node) > 0))
        return std::nullopt;
    if (event.kind == kind::alertReceived) {
        const bool isNew = field::from(event) == "student" && m_postedAlerts.size() < recordedActionsMax &&
            m_postedAlerts.insert(event.node + field::fingerprint(event)).second;
        return isNew ? std::optional(formatText(I18n::tr("sent the alert %1 to %2"), {field::alertName(event), mark}))
                     : std::nullopt;
    }
    if (!field::actor.isIn(event))
        return std::nullopt;
    auto command = asCompletedCommand(event);
    command.node = mark;
    auto phrase = formatEventAsCommand(command);
    if (!phrase || event.kind != kind::linkChanged)
        return phrase;
    const auto from = field::from(event), to = field::to(event), state = field::state(event);
    const auto& [first, second] = std::minmax(from, to);
    if (const std::pair change(first + ' ' + second + ' ' + state, event.at);
        std::exchange(m_lastLinkChange, change) == change)
        return std::nullopt;
    return state == "cut"    ? formatText(I18n::tr("cut the link between %1 and %2"), {first, second})
        : state == "healthy" ? formatText(I18n::tr("restored the link between %1 and %2"), {first, second})
                             : phrase;
}

/// Removes `node` from the latest action, if that is a stop. Returns true if it was there.
bool DemoActions::takeStopOf(const std::string& node)
{
    if (m_entries.empty() || !m_entries.back().isStop || std::erase(m_entries.back().nodes, node) == 0)
        return false;
    if (m_entries.back().nodes.empty())
        m_entries.pop_back();
    return true;
}

bool DemoActions::add(const Event& event)
{
    auto phrase = findPhrase(event);
    if (!phrase)
        return false;
    if (event.kind == kind::nodeStopping)
        m_stoppingNodes.insert(event.node);
    if (event.kind == kind::nodeStarted && takeStopOf(event.node))
        phrase = formatText(I18n::tr("restarted %1"), {std::string(1, nodesMark)});
    if (m_entries.size() < recordedActionsMax && (m_entries.empty() || m_entries.back().phrase != *phrase))
        m_entries.push_back(
            {.phrase = *phrase, .nodes = {}, .isStop = asCompletedCommand(event).kind == kind::nodeStopped});
    if (auto& last = m_entries.back(); last.phrase == *phrase)
        appendUnique(last.nodes, event.node);
    return true;
}

std::string DemoActions::takeSentence()
{
    std::vector<std::string> phrases;
    for (auto& entry : std::exchange(m_entries, {})) {
        if (const auto at = entry.phrase.find(nodesMark); at != std::string::npos)
            entry.phrase.replace(at, 1, joinInWords(entry.nodes));
        phrases.push_back(std::move(entry.phrase));
    }
    if (phrases.size() > spokenActionsMax) {
        const auto omitted = std::to_string(phrases.size() - spokenActionsMax + 1);
        phrases.resize(spokenActionsMax);
        phrases.back() = formatText(I18n::tr("made %1 more changes"), {omitted});
    }
    return phrases.empty() ? std::string()
                           : formatText(I18n::tr("We %1.", "stopped prometheus-1"), {joinInWords(phrases)});
}

} // namespace halab::lab
