#pragma once

// The timed actions that are applied to the cluster during one drill run.

#include "drill/scenario.h"

#include <string>
#include <vector>

namespace halab::drill {

inline constexpr char silencesPath[] = "/api/v2/silences";
/// How long a restarting node is down.
inline constexpr Duration restartDuration = std::chrono::seconds{10};

/// A timed action in a drill run: it either injects a fault or posts a silence to `command.node`. A silence's comment
/// field holds the index of the test alert to mute.
struct ScheduledAction {
    /// When the action is performed, measured from the start of the cluster.
    Duration at{};
    lab::LabCommand command;
    /// The silence that this action creates, as JSON. Empty if the action is a fault command instead.
    std::string silenceJson = {};
};

/// Returns the actions of `run` in chronological order. All runs have the same actions until their failures start.
std::vector<ScheduledAction> scheduleActions(const Scenario& scenario, const DrillRun& run);

} // namespace halab::drill
