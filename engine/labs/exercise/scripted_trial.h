#pragma once

// A trial that a lab's author scripts with actions and checks. It tests what the drill's promises about notifications
// do not cover, such as probes, drains and remote write.

#include "exercise/exercise.h"

namespace halab::lab {

/// What a team expects of its pager during an outage. All times are limits.
struct PagerPromises {
    Duration pagedWithin{}; ///< From the start of the outage.
    Duration quietFor{}; ///< The shortest time from the start of the outage to a second page.
    Duration resolvedWithin{}; ///< From the recovery.
};

struct ScriptedTrial {
    Step step; ///< The title, anchor and checks of the trial. `solve` holds its actions.
    /// If set, LongOutages chooses the actions: it stops the anchor's node, and judges the notifications that the first
    /// check selects.
    std::optional<PagerPromises> outages;
    Duration walReplay{}; ///< Replaces NodeSpec::replay of each Prometheus, unless it is zero.
    std::map<std::string, std::string> clones; ///< Maps each node that only the trial has to the node that it copies.
    std::vector<std::string> omitted; ///< The nodes, and the machines of nodes, that never run in this trial.
    /// The actions that give the copy the silences and faults of an incident. If this is set, they run as soon as the
    /// nodes have started, and the trial does not wait for the lab's `ready` checks.
    std::optional<std::vector<Action>> state;
};

} // namespace halab::lab
