#include "lab/nodes/faults.h"

#include "base/words.h"
#include "lab/nodes/fleet.h"
#include "lab/nodes/wires.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace faults_detail {

using Target = Fault::Target;

bool isDown(NodeState state)
{
    return state == NodeState::Stopped || state == NodeState::Killed || state == NodeState::Failed;
}
bool isPaused(NodeState state) { return state == NodeState::Paused; }
bool runs(NodeState state) { return !isDown(state) && !isPaused(state); }
bool isThere(NodeState state) { return !isDown(state); }
bool always(NodeState /*state*/) { return true; }

/// A verb of the fleet that takes a node and nothing else.
template <Status (Fleet::*verb)(const std::string&, Actor)>
Status toNode(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return (fleet.*verb)(command.node, by);
}

Status skew(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.skew(command.node, command.by, by);
}

Status configure(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.configure(command.node, command.file, command.path, command.text, by);
}

Status setFlags(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.setFlags(command.node, command.flags, by);
}

Status partition(Fleet& /*fleet*/, Wires& wires, const LabCommand& command, Actor by)
{
    return wires.setBoth(command.node, command.other, {.cut = true}, by);
}

Status heal(Fleet& /*fleet*/, Wires& wires, const LabCommand& command, Actor by)
{
    return wires.setBoth(command.node, command.other, {}, by);
}

Status link(Fleet& /*fleet*/, Wires& wires, const LabCommand& command, Actor by)
{
    return wires.set(command.node, command.other, command.link, by);
}

constexpr std::array<Fault, 14> table{{
    {"start", Target::Node, Words::marked("Start"), "", Words::marked("Starts the node with the data on its disk."),
        isDown, toNode<&Fleet::start>},
    {"stop", Target::Node, Words::marked("Stop"), "SIGTERM",
        Words::marked("Shuts the node down: it leaves its cluster and saves its data."), runs, toNode<&Fleet::stop>},
    {"resume", Target::Node, Words::marked("Resume"), "SIGCONT",
        Words::marked("Lets the node continue where it was paused."), isPaused, toNode<&Fleet::resume>},
    {"pause", Target::Node, Words::marked("Pause"), "SIGSTOP",
        Words::marked("Freezes the node. Its connections stay open."), runs, toNode<&Fleet::pause>},
    {"kill", Target::Node, Words::marked("Kill"), "SIGKILL",
        Words::marked("Ends the node at once, like a crash. It loses what it has not saved."), isThere,
        toNode<&Fleet::kill>},
    {"restart", Target::Node, Words::marked("Restart"), "systemctl restart",
        Words::marked("Stops the node and starts it again."), runs, toNode<&Fleet::restart>},
    {"reload", Target::Node, Words::marked("Reload"), "SIGHUP",
        Words::marked("Loads the configuration again. If it has errors, the node keeps the old one."), runs,
        toNode<&Fleet::reload>},
    {"wipe", Target::Node, Words::marked("Wipe disk"), "rm -r",
        Words::marked("Deletes everything that the node has stored."), isDown, toNode<&Fleet::wipe>},
    {"skew", Target::Clock, Words::marked("Set clock"), "date -s",
        Words::marked("Sets the node's clock forward or back."), always, skew},
    {"config.set", Target::File, Words::marked("Change file"), "vi",
        Words::marked("Changes a file of the node. A reload or a restart loads it."), always, configure},
    {"args.set", Target::Flags, Words::marked("Change flags"), "systemctl edit",
        Words::marked("Changes the flags of the node. They apply after a restart."), always, setFlags},
    {"partition", Target::Pair, Words::marked("Cut"), "iptables -j DROP",
        Words::marked("Blocks all traffic between two nodes."), always, partition},
    {"heal", Target::Pair, Words::marked("Restore"), "", Words::marked("Restores the link between two nodes."), always,
        heal},
    {"link", Target::Link, Words::marked("Degrade"), "tc netem",
        Words::marked("Cuts the link in one direction, or delays, loses or duplicates its packets."), always, link},
}};

} // namespace faults_detail

std::span<const Fault> faults() { return faults_detail::table; }

const Fault* faultNamed(std::string_view word)
{
    const auto all = faults();
    const auto found = std::find_if(all.begin(), all.end(), [&](const Fault& fault) { return fault.word == word; });
    return found == all.end() ? nullptr : &*found;
}

bool changesConfiguration(const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    return fault && (fault->target == Fault::Target::File || fault->target == Fault::Target::Flags);
}

} // namespace halab::lab
