#pragma once

#include "host/trace.h"

#include <QCoreApplication>

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace halab::app {

/// Remembers what was done to the nodes, because a card looks the same before and after a restart or a reload.
class ActionHistory {
    Q_DECLARE_TR_FUNCTIONS(halab::app::ActionHistory)

public:
    void add(const Event& event);
    /// Returns a text such as "disk wiped, restarted" for each node that was acted on from `from` to `to`. Omits what
    /// no longer describes the node at `to`, such as the restart of a process that has ended since.
    std::map<std::string, QString> summaries(Time from, Time to) const;

private:
    enum class Kind { Restarted, RestartedAfterKill, Reloaded, ReloadFailed, Wiped, Evicted, ProcessEnded };
    struct Action {
        Time at;
        std::string node;
        Kind kind;
    };

    std::optional<Kind> classify(const Event& event) const;
    static bool outdates(Kind later, Kind earlier);
    static QString describe(Kind action);

    std::deque<Action> m_actions;
    std::set<std::string> m_starting; ///< These nodes load their configuration for the first time.
    std::map<std::string, std::string> m_lastEnd; ///< The kind of the event with which each node's process last ended.
};

} // namespace halab::app
