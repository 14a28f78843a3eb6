#pragma once

// Edits to the layout of a cluster's machines and zones.

#include <string>

namespace halab::lab {

/// A request to change the machines or zones of a cluster.
struct SiteEdit {
    /// The edit that moves a node to a machine, or a machine to a zone. `name` is what moves, and `to` is the
    /// destination. An empty `to` leaves the node without a machine, or the machine without a zone.
    static constexpr char move[] = "move";
    /// Adds a machine to the zone `to` or, if `to` is empty, to the zone with the fewest machines.
    static constexpr char addMachine[] = "add-machine";
    static constexpr char addZone[] = "add-zone";
    /// Removes the zone or machine called `name`. A machine can be removed only if it hosts no nodes. Removing a zone
    /// keeps its machines.
    static constexpr char remove[] = "remove";
    /// Gives the machine or zone `name` the name `to`. An empty `name` renames the cluster.
    static constexpr char rename[] = "rename";
    static constexpr char undo[] = "undo"; ///< Reverts the latest edit.

    /// The operation to perform. One of SiteEdit's string constants, such as SiteEdit::remove or SiteEdit::undo.
    std::string verb;
    std::string name = {}, to = {};
};

} // namespace halab::lab
