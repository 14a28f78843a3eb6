#pragma once

// The faults that a running cluster has at one moment, and the commands that lead from one such state to another.

#include "exercise/lab_command.h"
#include "exercise/node_state.h"
#include "host/links.h"

#include <map>
#include <string>
#include <vector>

namespace halab {
class World;
} // namespace halab

namespace halab::lab {

class Fleet;

struct FaultState {
    struct Node {
        NodeState state = NodeState::Running; ///< Running, Stopped, Killed or Paused.
        Duration skew{}, responseDelay{};
        int responseStatus = 0;

        bool operator==(const Node&) const = default;
    };

    std::map<std::string, Node> nodes;
    std::map<std::pair<std::string, std::string>, LinkFaults> links; ///< Only those with a fault.
    std::set<std::string> offMachines, cutMachines, cutZones;

    bool operator==(const FaultState&) const = default;
};

FaultState captureFaultState(const Fleet& fleet, World& world);

/// Returns the commands that switch machines and cut or join machines and zones, so that `from` becomes `to`.
std::vector<LabCommand> listSiteRestorations(const FaultState& from, const FaultState& to);

/// Returns the commands that give nodes and links their state in `to`, where that differs from `from`. `current` is the
/// state now, after the commands of listSiteRestorations().
std::vector<LabCommand> listNodeRestorations(const FaultState& current, const FaultState& from, const FaultState& to);

} // namespace halab::lab
