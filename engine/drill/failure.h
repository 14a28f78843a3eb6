#pragma once

// One thing that goes wrong in a drill, as faults of cluster/nodes/faults.h.

#include "base/time.h"
#include "exercise/exercise.h"
#include "exercise/lab_command.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::drill {

/// What is drilled. Nodes that do not `start` take no part.
struct Cluster {
    std::vector<NodeSpec> nodes;
    Site site = {};
    std::vector<std::string> notes = {}; ///< how it differs from what it stands for; they go into Report::assumed
};

struct Failure {
    enum class Kind {
        Kill,
        Stop,
        Pause,
        Restart,
        RestartInTurn, ///< all Prometheus servers, or all Alertmanagers
        MachineOff,
        ZoneOff,
        MachinesApart, ///< two lose contact, and both still reach everybody else
        ZonesApart,
        Cut, ///< the link between two nodes
        BlockUdp, ///< between all Alertmanagers
        SlowReceiver,
        FailingReceiver, ///< it answers 503
    };

    Kind kind = Kind::Kill;
    std::vector<std::string> names; ///< the node, machine or zone; both ends of a link; all nodes that it is done to
    Duration span{}; ///< until a slow receiver answers; between two restarts in turn
    std::string receivers = {}; ///< what alertmanager.yml calls the last node, where that is another name

    bool operator==(const Failure&) const = default;
};

std::string_view wordOf(Failure::Kind kind); ///< "kill", "machine-off"
std::optional<Failure::Kind> failureKindNamed(std::string_view word);
std::string whatOf(const Failure& failure); ///< its names: "prometheus-1, alertmanager-2"
/// In the reader's language: "prometheus-1 is killed".
std::string textOf(const Failure& failure);
/// "… and …"; "nothing" for none.
std::string textOf(const std::vector<Failure>& failures);

/// One run of a drill. Times count from the start of the cluster.
struct Run {
    std::vector<Failure> failures; ///< none, one or two
    Duration at{}; ///< when they begin
    Duration until{}; ///< when they are taken back, or the run ends
    Duration end{}; ///< later than `until` where they are taken back

    bool operator==(const Run&) const = default;
};

} // namespace halab::lab::drill
