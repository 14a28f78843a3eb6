#include "gui/views/topology/action_history.h"

#include "exercise/vocabulary.h"
#include "host/vocabulary.h"

#include <QStringList>

namespace halab::app {

QString ActionHistory::describe(const Event& event) const
{
    if (const auto end = m_lastEnd.find(event.node); event.kind == kind::nodeStarted && end != m_lastEnd.end())
        return end->second == kind::nodeKilled ? tr("restarted after a kill") : tr("restarted");
    if (event.kind == kind::nodeWiped && !event.field("no_volume"))
        return tr("disk wiped");
    if (event.kind == kind::configReloaded && !m_starting.contains(event.node))
        return event.fieldText("error").empty() ? tr("reloaded") : tr("reload failed");
    return event.kind == kind::podEvicted ? tr("evicted") : QString();
}

void ActionHistory::add(const Event& event)
{
    constexpr std::size_t actionsMax = 1000;
    if (event.kind == kind::nodeStarted)
        m_starting.insert(event.node);
    else if (event.kind == kind::nodeReady)
        m_starting.erase(event.node);
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled)
        m_lastEnd[event.node] = event.kind;
    else if (auto text = describe(event); !text.isEmpty())
        m_actions.push_back({.at = event.at, .node = event.node, .text = std::move(text)});
    if (m_actions.size() > actionsMax)
        m_actions.pop_front();
}

std::map<std::string, QString> ActionHistory::summaries(Time from, Time to) const
{
    const QStringList restarts{tr("restarted"), tr("restarted after a kill")};
    std::map<std::string, QStringList> texts;
    for (const auto& action : m_actions)
        if (action.at >= from && action.at <= to) {
            // A restart replaces an earlier one, whether or not it followed a kill.
            texts[action.node].removeIf([&](const QString& text) {
                return text == action.text || (restarts.contains(text) && restarts.contains(action.text));
            });
            texts[action.node] << action.text;
        }
    std::map<std::string, QString> out;
    for (const auto& [node, list] : texts)
        out[node] = list.mid(list.size() - 2).join(QStringLiteral(", ")); // a card has room for two
    return out;
}

} // namespace halab::app
