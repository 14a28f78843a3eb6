#pragma once

// What can be done to a lab: to its nodes, and to the links between them. One table, over which the loader of `solve`,
// the solver, the console of `halab run` and the window's menus walk: a new fault is an entry here, and what it does.

#include "base/result.h"
#include "lab/exercise/lab_command.h"
#include "lab/exercise/snapshot.h"

#include <span>
#include <string_view>

namespace halab::lab {

class Fleet;
class Wires;

struct Fault {
    enum class Target {
        Node, ///< one node
        Pair, ///< the link between two nodes, both ways
        Link, ///< the link from one node to another
        Clock, ///< one node and by how much
        File, ///< a file that a node is given
        Flags, ///< what a node is started with
    };

    std::string_view word; ///< in lab.yaml, on the console, in a LabCommand
    Target target;
    std::string_view label; ///< on a button: "Stop"; it and `about` are marked for translators (base/words.h)
    std::string_view like; ///< what it is outside of a lab: "SIGTERM"
    std::string_view about; ///< a sentence for a tooltip
    /// Whether it can be done to a node in this state; a link's ends may be in any.
    bool (*possible)(NodeState state);
    Status (*apply)(Fleet& fleet, Wires& wires, const LabCommand& command, Actor by);
};

/// In the order of a menu.
std::span<const Fault> faults();
/// Null for a word that is none.
const Fault* faultNamed(std::string_view word);
/// Whether it gives a node another file or other flags.
bool changesConfiguration(const LabCommand& command);

} // namespace halab::lab
