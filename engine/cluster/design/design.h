#pragma once

// Where the nodes of a cluster run, and how that is changed, as values.

#include "base/result.h"
#include "exercise/exercise.h"
#include "exercise/redesign.h"

#include <string>
#include <vector>

namespace halab::lab {

inline constexpr std::size_t designedMachinesMax = 60, designedZonesMax = 9; ///< beyond these, none is added

/// Anything but Redesign::undo. Returns the machine or zone that was added, or to which something went. A node that
/// goes to a zone gets an empty machine there, or a new one. After an error, both values are of no use.
Result<std::string> redesign(Site& site, std::vector<NodeSpec>& nodes, const Redesign& change);

/// Where a further node of this kind is safest: away from its siblings' machines, then their zones, then with the
/// fewest others. Empty where there is no machine.
std::string safestMachine(const Site& site, const std::vector<NodeSpec>& nodes, NodeKind kind);

} // namespace halab::lab
