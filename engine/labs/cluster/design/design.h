#pragma once

// Edits the placement of a cluster's nodes on machines and zones. It changes only specs, not a running lab.

#include "base/result.h"
#include "exercise/design_edit.h"
#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

inline constexpr std::size_t designedMachinesMax = 60, designedZonesMax = 9; ///< limits for adding machines and zones

/// Applies `change` to the cluster's machines and zones. Undo is not supported. Returns the name of the added or
/// removed machine or zone, or the destination of a move. A node that moves to a zone gets an empty or new machine in
/// that zone. After an error, `site` and `nodes` may be partly modified and must be discarded.
Result<std::string> applySiteEdit(Site& site, std::vector<NodeSpec>& nodes, const DesignEdit& change);

/// Returns an error unless `name` is a valid and unused name for a node or a zone.
Status validateNewName(const Site& site, const std::vector<NodeSpec>& nodes, const std::string& name);

/// Returns an error unless `name` is an unused host name or IP address.
Status validateNewMachineName(const Site& site, const std::vector<NodeSpec>& nodes, const std::string& name);

/// Returns the best machine for a new node of this kind, or an empty string if there are no machines. The best machine
/// has the fewest nodes of that kind. Ties go to the machine whose zone has the fewest such nodes, and then to the
/// machine with the fewest nodes overall.
std::string safestMachine(const Site& site, const std::vector<NodeSpec>& nodes, NodeKind kind);

} // namespace halab::lab
