#pragma once

// A change of the machines and zones of a cluster, as somebody asks for it.

#include <string>

namespace halab::lab {

struct Redesign {
    /// `name`, a node or a machine, goes to the machine or zone `to`; empty = to none.
    static constexpr char move[] = "move";
    static constexpr char addMachine[] = "add-machine"; ///< in the zone `to`; empty = in the one with the fewest
    static constexpr char addZone[] = "add-zone";
    static constexpr char remove[] = "remove"; ///< `name`: a machine without nodes, or a zone, whose machines stay
    static constexpr char undo[] = "undo"; ///< the last of these changes

    std::string verb;
    std::string name = {}, to = {};
};

} // namespace halab::lab
