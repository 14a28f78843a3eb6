#include "common/node_state/action_history.h"

#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <QStringList>

#include <vector>

namespace halab::app {

std::optional<ActionHistory::Kind> ActionHistory::classify(const Event& event) const
{
    if (const auto end = m_lastEnd.find(event.node); event.kind == kind::nodeStarted && end != m_lastEnd.end())
        return end->second == kind::nodeKilled ? Kind::RestartedAfterKill : Kind::Restarted;
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled || event.kind == kind::nodeFailed)
        return Kind::ProcessEnded;
    if (event.kind == kind::nodeWiped && !event.field("no_volume"))
        return Kind::Wiped;
    if (event.kind == kind::configReloaded && !m_starting.contains(event.node))
        return field::error(event).empty() ? Kind::Reloaded : Kind::ReloadFailed;
    if (event.kind == kind::podEvicted)
        return Kind::Evicted;
    return std::nullopt;
}

bool ActionHistory::outdates(Kind later, Kind earlier)
{
    const auto isReload = [](Kind action) { return action == Kind::Reloaded || action == Kind::ReloadFailed; };
    const bool describesProcess = earlier != Kind::Wiped && earlier != Kind::Evicted;
    return later == earlier || (isReload(later) && isReload(earlier)) ||
        (later == Kind::ProcessEnded && describesProcess);
}

QString ActionHistory::describe(Kind action)
{
    switch (action) {
    case Kind::Restarted:
        return tr("restarted");
    case Kind::RestartedAfterKill:
        return tr("restarted after a kill");
    case Kind::Reloaded:
        return tr("reloaded");
    case Kind::ReloadFailed:
        return tr("reload failed");
    case Kind::Wiped:
        return tr("disk wiped");
    case Kind::Evicted:
        return tr("evicted");
    case Kind::ProcessEnded: // the card shows the node's state
        break;
    }
    return {};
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
    if (const auto action = classify(event))
        m_actions.push_back({.at = event.at, .node = event.node, .kind = *action});
    if (m_actions.size() > actionsMax)
        m_actions.pop_front();
}

std::map<std::string, QString> ActionHistory::summaries(Time from, Time to) const
{
    std::map<std::string, std::vector<Kind>> current;
    for (const auto& action : m_actions) {
        if (action.at < from || action.at > to)
            continue;
        auto& kinds = current[action.node];
        std::erase_if(kinds, [&](Kind earlier) { return outdates(action.kind, earlier); });
        if (action.kind != Kind::ProcessEnded)
            kinds.push_back(action.kind);
    }
    std::map<std::string, QString> out;
    for (const auto& [node, kinds] : current) {
        QStringList texts;
        for (const auto action : kinds)
            texts << describe(action);
        if (!texts.isEmpty())
            out[node] = texts.mid(texts.size() - 2).join(QStringLiteral(", ")); // a card has room for two
    }
    return out;
}

} // namespace halab::app
