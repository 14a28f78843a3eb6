#pragma once

// The inputs of a drill run: the cluster and the failures to inject, which map to the faults in cluster/nodes/faults.h.

#include "base/time.h"
#include "exercise/exercise.h"
#include "exercise/lab_command.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::drill {

/// The cluster under test. Nodes whose `start` is false are ignored.
struct Cluster {
    std::vector<NodeSpec> nodes;
    Site site = {};
    std::vector<std::string> notes = {}; ///< Differences from the real deployment. Copied to DrillReport::assumptions.
};

/// A failure that a drill injects into the cluster.
struct Failure {
    enum class Kind {
        Kill,
        Stop,
        Pause,
        Restart,
        RestartInTurn, ///< Restarts all Prometheus servers, or all Alertmanagers, one after another.
        MachineOff,
        ZoneOff,
        MachinesApart, ///< Two machines lose contact with each other, but still reach all others.
        ZonesApart,
        Cut, ///< Cuts the link between two nodes.
        BlockUdp, ///< Blocks UDP between all Alertmanagers.
        SlowReceiver,
        FailingReceiver, ///< The receiver responds with HTTP 503.
    };

    Kind kind = Kind::Kill;
    std::vector<std::string> names; ///< The affected nodes, machines or zones. For a link, its two ends.
    Duration span{}; ///< Response time for SlowReceiver, or time between restarts for RollingRestart.
    /// Receiver names in alertmanager.yml for the last node in `names`, if they differ from the node name. For display.
    std::string receivers = {};

    bool operator==(const Failure&) const = default;
};

std::string_view wordOf(Failure::Kind kind); ///< Returns e.g. "kill" or "machine-off".
std::optional<Failure::Kind> failureKindNamed(std::string_view word);
std::string whatOf(const Failure& failure); ///< Returns e.g. "prometheus-1, alertmanager-2".
/// Returns a translated description, such as "prometheus-1 is killed".
std::string textOf(const Failure& failure);
/// Returns a translated description of up to two failures, or "nothing" if the list is empty.
std::string textOf(const std::vector<Failure>& failures);

/// The failures and schedule of one simulation run. Times are relative to the start of the cluster.
struct Run {
    std::vector<Failure> failures; ///< At most two. Empty for the baseline run.
    Duration at{};
    Duration until{}; ///< When the failures are reverted. Equals `end` if they never are.
    Duration end{}; ///< When the run ends.

    bool operator==(const Run&) const = default;
};

} // namespace halab::lab::drill
