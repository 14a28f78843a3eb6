#pragma once

// The inputs of a drill run: the cluster and the failures to inject, which map to the faults in cluster/nodes/faults.h.

#include "base/time.h"
#include "exercise/exercise.h"
#include "exercise/lab_command.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::drill {

/// The cluster under test. Nodes whose `start` is false are ignored.
struct DrillCluster {
    std::vector<lab::NodeSpec> nodes;
    lab::Site site = {};
    std::vector<std::string> notes = {}; ///< Differences from the real deployment. Copied to DrillReport::assumptions.
    std::vector<std::string> caveats = {}; ///< Copied to DrillReport::caveats.
    /// Receiver nodes that are on a machine only because their proxy is. The service itself outlives that machine.
    std::set<std::string> proxiedReceivers = {};
    bool hasMockRules = false; ///< True if the alerting rules are not the user's, and stand for all of theirs.
};

/// A failure that a drill injects into the cluster.
struct DrillFailure {
    enum class Kind {
        Kill,
        Stop,
        Pause,
        Restart,
        RollingRestart, ///< Restarts all Prometheus servers, or all Alertmanagers, one after another.
        MachineOff,
        ZoneOff,
        MachinePartition, ///< Two machines lose contact with each other, but still reach all others.
        ZonePartition,
        Cut, ///< Cuts the link between two nodes.
        BlockUdp, ///< Blocks UDP between all Alertmanagers.
        SlowReceiver,
        FailingReceiver, ///< The receiver responds with HTTP 503.
    };

    Kind kind = Kind::Kill;
    std::vector<std::string> names; ///< The affected nodes, machines or zones. For a link, its two ends.
    Duration delay{}; ///< Response time for SlowReceiver, or time between restarts for RollingRestart.
    /// How texts call the last node in `names`, if it is a receiver with another name in alertmanager.yml.
    std::string displayName = {};

    bool operator==(const DrillFailure&) const = default;
};

/// What fails, as the rows of a verdict group it.
enum class FailedPart {
    Nothing,
    Prometheus,
    Alertmanager,
    Balancer,
    Machine,
    Zone,
    GossipLink, ///< The connection between Alertmanagers, or between the machines or zones of the servers.
    OtherLink,
    Receiver,
    TwoParts,
    Everything, ///< No run has this failure. Only a missing heartbeat can report it.
};

/// Returns the keyword of a failure kind, e.g. "kill" or "machine-off".
std::string_view keywordOf(DrillFailure::Kind kind);
std::optional<DrillFailure::Kind> parseFailureKind(std::string_view keyword);
/// Lists the names of the nodes, machines or zones that `failure` affects, e.g. "prometheus-1, alertmanager-2".
std::string formatFailureTargets(const DrillFailure& failure);
/// Returns a translated description, such as "prometheus-1 is killed".
std::string describeFailure(const DrillFailure& failure);
/// Returns a translated description of up to two failures, or "nothing" if the list is empty.
std::string describeFailures(const std::vector<DrillFailure>& failures);

/// The failures and schedule of one simulation run. Times are relative to the start of the cluster.
struct DrillRun {
    /// The failures injected in this run: at most two, and none in the baseline run.
    std::vector<DrillFailure> failures;
    Duration failureStart{};
    Duration failureEnd{}; ///< When the failures are reverted. Equals `end` if they never are.
    Duration end{}; ///< When the run ends.

    bool operator==(const DrillRun&) const = default;
};

} // namespace halab::drill
