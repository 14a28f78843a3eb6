#pragma once

// A trial that a lab's author scripts with actions and checks. It tests what the drill's promises about notifications
// do not cover, such as probes, drains and remote write.

#include "exercise/exercise.h"

namespace halab::lab {

struct ScriptedTrial {
    Step step; ///< The title, anchor and checks of the trial. `solve` holds its actions.
    Duration walReplay{}; ///< Replaces NodeSpec::replay of each Prometheus, unless it is zero.
    std::map<std::string, std::string> clones; ///< Maps each node that only the trial has to the node that it copies.
};

} // namespace halab::lab
