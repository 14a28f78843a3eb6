#pragma once

// The timed actions that are applied to the cluster during one drill run.

#include "drill/scenario.h"

#include <string>
#include <vector>

namespace halab::lab::drill {

inline constexpr char silencesPath[] = "/api/v2/silences";
/// How long a restarting node is down.
inline constexpr Duration restartDuration = std::chrono::seconds{10};

/// A fault to inject, or a silence to post to `command.node`. The comment of a silence is the index of its test alert.
struct ScheduledAction {
    /// Time since the cluster started.
    Duration at{};
    LabCommand command;
    std::string silenceJson = {}; ///< The silence as JSON; empty for a fault.
};

/// Returns the actions of `run` in chronological order. All runs have the same actions until their failures start.
std::vector<ScheduledAction> scheduleActions(const Scenario& scenario, const DrillRun& run);

} // namespace halab::lab::drill
