#pragma once

// All that is done to the cluster in one run of a drill, with its times.

#include "drill/scenario.h"

#include <string>
#include <vector>

namespace halab::lab::drill {

inline constexpr char silencesPath[] = "/api/v2/silences";
inline constexpr Duration restartTakes = std::chrono::seconds{10};

/// A fault, or a silence that is posted to `command.node`. The comment of a silence is the number of its test alert.
struct Cue {
    Duration at{};
    LabCommand command;
    std::string silence = {}; ///< as JSON; empty for a fault
};

/// In the order of time. Before Run::at they are the same for all runs.
std::vector<Cue> cuesOf(const Scenario& scenario, const Run& run);

} // namespace halab::lab::drill
