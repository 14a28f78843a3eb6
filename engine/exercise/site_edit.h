#pragma once

// Edits to the layout of a cluster's machines and zones.

#include <string>

namespace halab::lab {

/// A request to change the machines or zones of a cluster.
struct SiteEdit {
    /// Moves the node or machine `name` to the machine or zone `to`. An empty `to` unassigns it.
    static constexpr char move[] = "move";
    /// Adds a machine to the zone `to` or, if `to` is empty, to the zone with the fewest machines.
    static constexpr char addMachine[] = "add-machine";
    static constexpr char addZone[] = "add-zone";
    /// Removes `name`, which is a machine without nodes or a zone. A zone's machines remain.
    static constexpr char remove[] = "remove";
    static constexpr char undo[] = "undo"; ///< Reverts the latest edit.

    /// The operation: one of the constants above.
    std::string verb;
    std::string name = {}, to = {};
};

} // namespace halab::lab
