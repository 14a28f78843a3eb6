#pragma once

// What can be done to a lab: to its nodes, links, machines and zones. One table, from which follow the actions of
// lab.yaml, the commands of `halab run`, the window's menus, the words of the trace and the guide's way back. A new
// fault is a row here, and a verb of Fleet or Wires that does it.

#include "base/result.h"
#include "exercise/lab_command.h"
#include "exercise/node_state.h"
#include "host/trace.h"

#include <array>
#include <optional>
#include <span>
#include <string_view>

namespace halab::lab {

class Fleet;
class Wires;
struct NodeSpec;
struct Snapshot;

struct Fault {
    enum class Target {
        Node, ///< one node
        Pair, ///< the link between two nodes, both ways
        Link, ///< the link from one node to another
        Clock, ///< one node's clock
        File, ///< a file that a node is given
        Flags, ///< what a node is started with
        Machine, ///< LabCommand::place
        Zone, ///< likewise
    };
    /// Its symbol in a menu.
    enum class Look { Start, Stop, Pause, Kill, Restart, Reload, Wipe, Clock, Cut, Mend, Slow };

    /// The one value that it takes: LabCommand::by if it is a span of time, else LabCommand::number.
    struct Value {
        std::string_view key = {}; ///< in lab.yaml: "port"; empty = it takes none
        std::string_view label = {}; ///< of its field in a dialog, marked for translators
        std::string_view usual = {}; ///< what that field proposes
        bool isSpan = false;
        int min = 0, max = 0; ///< of a span in seconds
    };

    std::string_view word; ///< in lab.yaml, on the console, in a LabCommand
    Target target;
    Look look;
    std::string_view label; ///< on a button: "Stop"; it, `about` and `done` are marked for translators (base/words.h)
    std::string_view like; ///< what it is outside of a lab: "SIGTERM"
    std::string_view about; ///< a sentence for a tooltip
    /// Whether it can be done to a node in this state; a link's ends may be in any.
    bool (*possible)(NodeState state);
    Status (*apply)(Fleet& fleet, Wires& wires, const LabCommand& command, Actor by);
    std::array<std::string_view, 2> events = {}; ///< kinds of events of its own that tell of it
    /// Where they do not say all, the event `fault` does, in these words after "You": "switched off the machine
    /// {place}".
    std::string_view done = {};
    std::string_view undo = {}; ///< the word of the fault that takes it back; empty = none does
    Value value = {};
    std::optional<NodeKind> only = {}; ///< the one kind of node that can meet it
    /// Whether it would change anything as the lab is now, beyond what `possible` says; null = always.
    bool (*isNews)(const Snapshot& lab, const LabCommand& command) = nullptr;

    /// It is one of the everyday verbs, with an event of its own.
    bool isPlain() const { return done.empty(); }
    bool isOfPlace() const { return target == Target::Machine || target == Target::Zone; }
};

/// In the order of a menu.
std::span<const Fault> faults();
/// Null for a word that is none.
const Fault* faultNamed(std::string_view word);
/// Whether it gives a node another file or other flags.
bool changesConfiguration(const LabCommand& command);

/// Whether a menu offers it now.
bool isOffered(const Fault& fault, const Snapshot& lab, const LabCommand& command);

/// Whether a node is of a kind that can meet it. The error is a sentence.
Status checkKind(const Fault& fault, const NodeSpec& node);
/// Whether the command's value is within the fault's bounds. The error is a sentence that names them.
Status checkValue(const Fault& fault, const LabCommand& command);
/// Sets the command's value from what somebody typed: "30s", "9094". The same error.
Status readValue(const Fault& fault, std::string_view text, LabCommand& command);

/// The fields of the event `fault` that tells of a command, and the command of such an event, without its value.
Fields fieldsOf(const LabCommand& command, Actor by);
LabCommand commandIn(const Event& event);
/// Whether an event takes back the earlier event `fault`: it tells of its `undo`, done to the same thing.
bool undoes(const Event& event, const Event& earlier);

} // namespace halab::lab
