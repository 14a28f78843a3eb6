#pragma once

// Collects what is done to the cluster between two scenes of a demo, and states it in one sentence.

#include "host/trace.h"

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::lab {

class DemoActions {
public:
    /// Records `event` if it is a deliberate action. Returns true if it is one, and not just the rest of the previous
    /// one.
    bool add(const Event& event);
    /// Returns a sentence such as "We stopped app-1.", and forgets its actions. Returns an empty string if there are
    /// none.
    std::string takeSentence();

private:
    /// One action, which may have been done to several nodes.
    struct Entry {
        std::string phrase; ///< With a mark in place of the nodes.
        std::vector<std::string> nodes;
        bool isStop = false;
    };

    std::optional<std::string> findPhrase(const Event& event);
    bool takeStopOf(const std::string& node);

    std::vector<Entry> m_entries;
    std::set<std::string> m_stoppingNodes; ///< A stop is recorded when it begins, and not again when it ends.
    std::set<std::string> m_postedAlerts; ///< The lab repeats the alerts that it posts.
    std::pair<std::string, Time> m_lastLinkChange; ///< A link changes in two directions, with one event for each.
};

/// Returns `event`, except that the beginning of a stop is returned as the stop itself.
Event asCompletedCommand(Event event);

} // namespace halab::lab
