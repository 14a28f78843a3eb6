#pragma once

#include <string>
#include <vector>

namespace halab::lab {

/// The actions that a challenge permits. The grader and the menus apply them with isAllowedMove().
struct MoveRules {
    std::vector<std::string> allowedMoves; ///< Fault keywords, or "silence". An empty list allows all.
    std::vector<std::string> protectedNodes;
    std::vector<std::string> protectedMachines, protectedZones; ///< Those that contain a protected node.

    bool operator==(const MoveRules&) const = default;
};

} // namespace halab::lab
