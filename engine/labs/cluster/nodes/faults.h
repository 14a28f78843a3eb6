#pragma once

// The table of faults that can be applied to a lab's nodes, links, machines and zones. It drives the actions of
// lab.yaml, the commands of `halab run`, the menus, the trace messages and the guide's undo. To add a fault, add a row
// and implement it in Fleet or LinkFaultController.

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
class LinkFaultController;
struct MoveRules;
struct NodeSpec;
struct Snapshot;

/// Describes one kind of fault or repair, and how to apply it.
struct FaultDefinition {
    enum class Target {
        Node, ///< The fault applies to one node.
        Pair, ///< The fault applies to the network link between two nodes, in both directions.
        Link, ///< The fault applies to one direction of the network link between two nodes.
        Clock, ///< The fault applies to the clock of one node.
        File, ///< a configuration file of a node
        Flags, ///< the command-line flags of a node
        Machine, ///< The fault applies to a whole machine, which the command names.
        Zone, ///< the zone that the command names
    };
    /// The fault's icon in a menu.
    enum class Icon { Start, Stop, Pause, Kill, Restart, Reload, Wipe, Clock, Cut, Repair, Slow };

    /// Where the window has a button for the fault, besides its menu entry. Instructions name that button.
    enum class Button { None, OnCard, InEditor };

    /// The parts of its configuration that a node reads again when the fault is applied.
    enum class Loads { Nothing, Files, FilesAndFlags };

    /// Describes the fault's single parameter, which a LabCommand carries as a duration or as a number.
    struct Parameter {
        /// The parameter's key in lab.yaml, such as "port". Empty if the fault has no parameter.
        std::string_view key = {};
        std::string_view label = {}; ///< the label of its input field, marked for translation
        /// The initial text of the input field for this fault parameter, such as "30s".
        std::string_view defaultText = {};
        bool isDuration = false;
        /// The parameter's smallest and largest allowed value. For a duration, both are in seconds.
        int min = 0, max = 0;
    };

    static bool inAnyState(NodeState /*state*/) { return true; }

    std::string_view keyword; ///< identifies the fault in lab.yaml, on the console and in a LabCommand
    Target target;
    Icon icon;
    /// The button text, such as "Stop". It is marked for translation, as are `tooltip` and `pastTenseText`.
    std::string_view label;
    /// Announces the fault in a demo, after "We will". %1 is its target. If it is empty, the demo quotes `label`.
    std::string_view plannedText = {};
    /// What the fault corresponds to on a real system, such as "SIGTERM". May be empty.
    std::string_view realWorldEquivalent = {};
    std::string_view tooltip;
    /// Returns true if the fault can be applied to a node in this state. Link faults allow any state.
    bool (*isPossibleIn)(NodeState state) = inAnyState;
    Status (*apply)(Fleet& fleet, LinkFaultController& linkController, const LabCommand& command, Actor by);
    /// The kinds of trace event that are recorded when this fault is applied, apart from the generic `fault` event.
    std::array<std::string_view, 2> eventKinds = {};
    /// The message of the generic `fault` event, worded to follow "You", for example "switched off the machine
    /// {place}". Empty if the events in `eventKinds` describe the fault completely.
    std::string_view pastTenseText = {};
    std::string_view undoKeyword = {}; ///< the keyword of the fault that reverts this one; empty if there is none
    Parameter parameter = {};
    std::optional<NodeKind> requiredNodeKind = {}; ///< if set, the fault applies only to nodes of this kind
    /// Returns true if the command would change the lab's current state. Checked in addition to `isPossibleIn`. If this
    /// pointer is nullptr, the command is assumed to always have an effect.
    bool (*wouldHaveEffect)(const Snapshot& lab, const LabCommand& command) = nullptr;
    Loads loads = Loads::Nothing;
    bool isBasic = false; ///< True if the menu of a node or a link lists the fault before the rarer ones.
    std::string_view podKeyword = {}; ///< The fault that a button offers instead if the node is a pod. May be empty.
    /// The text of the guide's button that removes an obstacle with this command, marked for translation. %1 is the
    /// node. If it is empty, the button shows the target and `label`.
    std::string_view repairText = {};
    Button button = Button::None;

    /// Returns true if the fault is recorded by trace events of its own, and so needs no generic `fault` event.
    bool hasDedicatedEvent() const { return pastTenseText.empty(); }
    bool targetsMachineOrZone() const { return target == Target::Machine || target == Target::Zone; }
    bool records(std::string_view eventKind) const { return eventKinds[0] == eventKind || eventKinds[1] == eventKind; }
    /// Returns true if the fault starts one node that is not running.
    bool startsStoppedNode() const { return loads == Loads::FilesAndFlags && !isPossibleIn(NodeState::Running); }
    /// Returns true if this is the `undoKeyword` of another fault.
    bool undoesAnother() const;
};

/// Returns all faults in menu order.
std::span<const FaultDefinition> faults();
/// Returns the fault with this keyword, or nullptr.
const FaultDefinition* faultNamed(std::string_view keyword);
/// Returns true if the command changes a node's files or flags.
bool changesConfiguration(const LabCommand& command);

/// Returns which of its files and flags a node loads when it gets `command`.
FaultDefinition::Loads configurationLoadedBy(const LabCommand& command);
/// Returns true if the rules of a challenge permit `command`.
bool isAllowedMove(const MoveRules& rules, const LabCommand& command);

/// Returns true if menus should offer the fault in the lab's current state.
bool isOffered(const FaultDefinition& fault, const Snapshot& lab, const LabCommand& command);

/// Returns a user-facing error if the fault does not apply to this kind of node.
Status validateNodeKind(const FaultDefinition& fault, const NodeSpec& node);
/// Returns a user-facing error with the limits if the command's parameter is out of range.
Status validateFaultParameter(const FaultDefinition& fault, const LabCommand& command);
/// Sets the command's parameter from user input such as "30s" or "9094". Fails like validateFaultParameter().
Status parseFaultParameter(const FaultDefinition& fault, std::string_view text, LabCommand& command);

/// Returns the fields of the `fault` event that records the command.
Fields faultEventFields(const LabCommand& command, Actor by);
/// Reconstructs the lab command that a `fault` trace event records. Restores the keyword and the targets, but not the
/// fault's parameter, such as a duration.
LabCommand commandFromFaultEvent(const Event& event);
/// Returns true if `event` reverts the fault that `earlier` injected. Both must be `fault` events for the same target,
/// and the command in `event` must be the earlier fault's `undoKeyword`.
bool undoes(const Event& event, const Event& earlier);

} // namespace halab::lab
