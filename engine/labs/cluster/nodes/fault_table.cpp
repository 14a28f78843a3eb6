// Defines each fault: its texts, when it is possible, and how it is applied. faults.cpp has what all faults share.

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/link_fault_controller.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

using Target = FaultDefinition::Target;
using Button = FaultDefinition::Button;
using Icon = FaultDefinition::Icon;
using Loads = FaultDefinition::Loads;

bool isDown(NodeState state)
{
    return state == NodeState::Stopped || state == NodeState::Killed || state == NodeState::Failed;
}
bool isPaused(NodeState state) { return state == NodeState::Paused; }
bool isActive(NodeState state) { return !isDown(state) && !isPaused(state); }
bool isNotPaused(NodeState state) { return !isPaused(state); }
bool hasProcess(NodeState state) { return !isDown(state); }

/// Adapts a Fleet method that takes only a node name to FaultDefinition::apply.
template <Status (Fleet::*operation)(const std::string&, Actor)>
Status applyToNode(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return (fleet.*operation)(command.node, by);
}

Status applySkew(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.skew(command.node, command.duration, by);
}

Status applyConfigChange(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.configure(command.node, command.file, command.path, command.text, by);
}

Status applyFlagChange(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.setFlags(command.node, command.flags, by);
}

template <bool isCut>
Status applyPartition(Fleet& /*fleet*/, LinkFaultController& linkController, const LabCommand& command, Actor by)
{
    return linkController.setBothDirections(command.node, command.otherNode, {.cut = isCut}, by);
}

Status applyLinkFaults(Fleet& /*fleet*/, LinkFaultController& linkController, const LabCommand& command, Actor by)
{
    return linkController.set(command.node, command.otherNode, command.link, by);
}

Status blockUdp(Fleet& /*fleet*/, LinkFaultController& linkController, const LabCommand& command, Actor by)
{
    return linkController.block(command.node, command.otherNode, std::nullopt, by);
}

Status blockPort(Fleet& /*fleet*/, LinkFaultController& linkController, const LabCommand& command, Actor by)
{
    return linkController.block(command.node, command.otherNode, static_cast<std::uint16_t>(command.number), by);
}

Status restartSlowly(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.restartSlowly(command.node, command.duration, by);
}

Status delayResponses(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.setReceiverResponse(command.node, command.duration, std::nullopt, by);
}

Status failResponses(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.setReceiverResponse(command.node, std::nullopt, command.number, by);
}

Status restoreResponses(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.setReceiverResponse(command.node, Duration::zero(), 0, by);
}

template <Target target, bool isOn>
Status applyPower(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor by)
{
    return fleet.setPower(target == Target::Zone, command.machineOrZone, isOn, by);
}

template <Target target, bool isCut>
Status applyCutOff(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor /*by*/)
{
    return fleet.setCutOff(target == Target::Zone, command.machineOrZone, isCut);
}

/// Returns true if `command` would switch at least one machine on or off. `target` says whether the command names a
/// machine or a zone, and `isOn` is the requested power state.
template <Target target, bool isOn> bool changesPower(const Snapshot& lab, const LabCommand& command)
{
    return std::ranges::any_of(lab.site.machines, [&](const MachineView& candidate) {
        return (target == Target::Zone ? candidate.zone : candidate.name) == command.machineOrZone &&
            candidate.isOff == isOn;
    });
}

template <Target target, bool isCut> bool changesCutOff(const Snapshot& lab, const LabCommand& command)
{
    const auto wouldChange = [&](const auto& candidate) {
        return candidate.name == command.machineOrZone && candidate.isCutOff != isCut;
    };
    return target == Target::Zone ? std::ranges::any_of(lab.site.zones, wouldChange)
                                  : std::ranges::any_of(lab.site.machines, wouldChange);
}

enum class MaintenanceAction { Drain, Uncordon, Upgrade };

template <MaintenanceAction action>
Status applyMaintenance(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor /*by*/)
{
    auto* controller = fleet.controller();
    if (controller == nullptr)
        return fail(ErrorKind::Unsupported, "Kubernetes is not played here");
    return action == MaintenanceAction::Uncordon
        ? controller->uncordon(command.machineOrZone)
        : controller->drain(command.machineOrZone, action == MaintenanceAction::Upgrade);
}

Status applyPodDeletion(Fleet& fleet, LinkFaultController& /*linkController*/, const LabCommand& command, Actor /*by*/)
{
    auto* controller = fleet.controller();
    return controller != nullptr ? controller->deletePodNamed(command.node)
                                 : fail(ErrorKind::Unsupported, command.node + " is not a pod");
}

bool targetsPod(const Snapshot& lab, const LabCommand& command)
{
    return std::ranges::any_of(lab.nodes, [&](const NodeView& node) {
        return node.name == command.node && node.pod && node.pod->status != "Pending" &&
            node.pod->status != "Terminating";
    });
}

/// Returns true if the lab models Kubernetes and the command's machine has the given cordon state.
template <bool isCordoned> bool hasCordonState(const Snapshot& lab, const LabCommand& command)
{
    const auto machine = std::ranges::find(lab.site.machines, command.machineOrZone, &MachineView::name);
    return machine != lab.site.machines.end() && machine->isCordoned == isCordoned &&
        std::ranges::contains(lab.nodes, NodeKind::Kubernetes, &NodeView::kind);
}

/// Returns true if the receiver `command.node` may be slow or failing. That is the case if the snapshot shows such a
/// fault, or if the lab hides faults from the student.
bool mayHaveReceiverFault(const Snapshot& lab, const LabCommand& command)
{
    const auto* node = lab.node(command.node);
    return lab.hasHiddenFaults || (node != nullptr && !node->receiverFault.empty());
}

constexpr int secondsPerHour = 3600, skewSecondsMax = 50 * 365 * 24 * secondsPerHour;

constexpr auto faultTable = std::to_array<FaultDefinition>({
    {.keyword = "start",
        .target = Target::Node,
        .icon = Icon::Start,
        .label = I18n::trNoop("Start"),
        .plannedText = I18n::trNoop("start %1"),
        .tooltip = I18n::trNoop("Starts the node with the data on its disk."),
        .isPossibleIn = isDown,
        .apply = applyToNode<&Fleet::start>,
        .eventKinds = {kind::nodeStarted},
        .loads = Loads::FilesAndFlags,
        .isBasic = true,
        .repairText = I18n::trNoop("Start %1"),
        .button = Button::OnCard},
    {.keyword = "stop",
        .target = Target::Node,
        .icon = Icon::Stop,
        .label = I18n::trNoop("Stop"),
        .plannedText = I18n::trNoop("stop %1"),
        .realWorldEquivalent = "SIGTERM",
        .tooltip = I18n::trNoop("Shuts the node down: it leaves its cluster and saves its data."),
        .isPossibleIn = isActive,
        .apply = applyToNode<&Fleet::stop>,
        .eventKinds = {kind::nodeStopped},
        .undoKeyword = "start",
        .isBasic = true,
        .button = Button::OnCard},
    {.keyword = "resume",
        .target = Target::Node,
        .icon = Icon::Start,
        .label = I18n::trNoop("Resume"),
        .plannedText = I18n::trNoop("resume %1"),
        .realWorldEquivalent = "SIGCONT",
        .tooltip = I18n::trNoop("Lets the node continue where it was paused."),
        .isPossibleIn = isPaused,
        .apply = applyToNode<&Fleet::resume>,
        .eventKinds = {kind::nodeResumed},
        .isBasic = true,
        .repairText = I18n::trNoop("Resume %1"),
        .button = Button::OnCard},
    {.keyword = "pause",
        .target = Target::Node,
        .icon = Icon::Pause,
        .label = I18n::trNoop("Pause"),
        .plannedText = I18n::trNoop("pause %1"),
        .realWorldEquivalent = "SIGSTOP",
        .tooltip = I18n::trNoop("Freezes the node. Its connections stay open."),
        .isPossibleIn = isActive,
        .apply = applyToNode<&Fleet::pause>,
        .eventKinds = {kind::nodePaused},
        .undoKeyword = "resume",
        .isBasic = true,
        .button = Button::OnCard},
    {.keyword = "kill",
        .target = Target::Node,
        .icon = Icon::Kill,
        .label = I18n::trNoop("Kill"),
        .plannedText = I18n::trNoop("kill %1"),
        .realWorldEquivalent = "SIGKILL",
        .tooltip = I18n::trNoop("Ends the node at once, like a crash. It loses what it has not saved."),
        .isPossibleIn = hasProcess,
        .apply = applyToNode<&Fleet::kill>,
        .eventKinds = {kind::nodeKilled},
        .undoKeyword = "start",
        .isBasic = true,
        .button = Button::OnCard},
    {.keyword = "restart",
        .target = Target::Node,
        .icon = Icon::Restart,
        .label = I18n::trNoop("Restart"),
        .plannedText = I18n::trNoop("restart %1"),
        .realWorldEquivalent = "systemctl restart",
        .tooltip = I18n::trNoop("Stops the node and starts it again."),
        .isPossibleIn = isActive,
        .apply = applyToNode<&Fleet::restart>,
        .eventKinds = {kind::nodeStopped, kind::nodeStarted},
        .loads = Loads::FilesAndFlags,
        .isBasic = true,
        .podKeyword = "pod.delete",
        .repairText = I18n::trNoop("Restart %1"),
        .button = Button::InEditor},
    {.keyword = "reload",
        .target = Target::Node,
        .icon = Icon::Reload,
        .label = I18n::trNoop("Reload"),
        .plannedText = I18n::trNoop("reload %1"),
        .realWorldEquivalent = "SIGHUP",
        .tooltip = I18n::trNoop("Loads the configuration again. If it has errors, the node keeps the old one."),
        .isPossibleIn = isActive,
        .apply = applyToNode<&Fleet::reload>,
        .loads = Loads::Files,
        .isBasic = true,
        .button = Button::InEditor},
    {.keyword = "wipe",
        .target = Target::Node,
        .icon = Icon::Wipe,
        .label = I18n::trNoop("Wipe disk"),
        .plannedText = I18n::trNoop("wipe the disk of %1"),
        .realWorldEquivalent = "rm -r",
        .tooltip = I18n::trNoop("Deletes everything that the node has stored."),
        .isPossibleIn = isDown,
        .apply = applyToNode<&Fleet::wipe>,
        .eventKinds = {kind::nodeWiped},
        .isBasic = true},
    {.keyword = "restart.address",
        .target = Target::Node,
        .icon = Icon::Restart,
        .label = I18n::trNoop("Restart with a new address"),
        .plannedText = I18n::trNoop("restart %1 with a new address"),
        .realWorldEquivalent = "kubectl delete pod",
        .tooltip = I18n::trNoop(
            "Restarts the node at another address. Its names follow, but addresses in files and flags do not."),
        .isPossibleIn = isNotPaused,
        .apply = applyToNode<&Fleet::restartWithNewAddress>,
        .eventKinds = {kind::nodeStopped, kind::nodeStarted},
        .pastTenseText = I18n::trNoop("restarted {target} with a new address"),
        .loads = Loads::FilesAndFlags},
    {.keyword = "pod.delete",
        .target = Target::Node,
        .icon = Icon::Restart,
        .label = I18n::trNoop("Delete pod"),
        .plannedText = I18n::trNoop("delete the pod %1"),
        .realWorldEquivalent = "kubectl delete pod",
        .tooltip = I18n::trNoop("Kubernetes stops the pod, and creates a new one from its StatefulSet."),
        .apply = applyPodDeletion,
        .pastTenseText = I18n::trNoop("deleted the pod {target}"),
        .wouldHaveEffect = targetsPod,
        .isBasic = true},
    {.keyword = "restart.slow",
        .target = Target::Node,
        .icon = Icon::Slow,
        .label = I18n::trNoop("Restart slowly"),
        .tooltip = I18n::trNoop("Restarts the node. It refuses all connections until its start is over."),
        .isPossibleIn = isNotPaused,
        .apply = restartSlowly,
        .eventKinds = {kind::nodeStopped, kind::nodeStarted},
        .pastTenseText = I18n::trNoop("restarted {target} with a start that takes {value}"),
        .parameter = {.key = "takes",
            .label = I18n::trNoop("The start takes"),
            .defaultText = "1m",
            .isDuration = true,
            .min = 0,
            .max = 24 * secondsPerHour},
        .loads = Loads::FilesAndFlags},
    {.keyword = "receiver.slow",
        .target = Target::Node,
        .icon = Icon::Slow,
        .label = I18n::trNoop("Answer slowly"),
        .tooltip = I18n::trNoop("The receiver takes each notification at once, but answers late."),
        .apply = delayResponses,
        .pastTenseText = I18n::trNoop("made {target} answer after {value}"),
        .undoKeyword = "receiver.heal",
        .parameter = {.key = "by",
            .label = I18n::trNoop("It answers after"),
            .defaultText = "20s",
            .isDuration = true,
            .min = 0,
            .max = secondsPerHour},
        .requiredNodeKind = NodeKind::Receiver},
    {.keyword = "receiver.fail",
        .target = Target::Node,
        .icon = Icon::Kill,
        .label = I18n::trNoop("Refuse notifications"),
        .tooltip = I18n::trNoop("The receiver answers each notification with an error."),
        .apply = failResponses,
        .pastTenseText = I18n::trNoop("made {target} answer with the status {value}"),
        .undoKeyword = "receiver.heal",
        .parameter = {.key = "status",
            .label = I18n::trNoop("HTTP status"),
            .defaultText = "503",
            .isDuration = false,
            .min = 400,
            .max = 599},
        .requiredNodeKind = NodeKind::Receiver},
    {.keyword = "receiver.heal",
        .target = Target::Node,
        .icon = Icon::Repair,
        .label = I18n::trNoop("Answer normally"),
        .tooltip = I18n::trNoop("The receiver accepts notifications and answers at once."),
        .apply = restoreResponses,
        .pastTenseText = I18n::trNoop("made {target} answer normally"),
        .requiredNodeKind = NodeKind::Receiver,
        .wouldHaveEffect = mayHaveReceiverFault},
    {.keyword = "skew",
        .target = Target::Clock,
        .icon = Icon::Clock,
        .label = I18n::trNoop("Set clock"),
        .plannedText = I18n::trNoop("set the clock of %1"),
        .realWorldEquivalent = "date -s",
        .tooltip = I18n::trNoop("Sets the node's clock forward or back."),
        .apply = applySkew,
        .eventKinds = {kind::nodeSkewed},
        .parameter = {.key = "by",
            .label = I18n::trNoop("New offset of the clock"),
            .defaultText = "30s",
            .isDuration = true,
            .min = -skewSecondsMax,
            .max = skewSecondsMax}},
    {.keyword = "config.set",
        .target = Target::File,
        .icon = Icon::Reload,
        .label = I18n::trNoop("Change file"),
        .realWorldEquivalent = "vi",
        .tooltip = I18n::trNoop("Changes a file of the node. A reload or a restart loads it."),
        .apply = applyConfigChange,
        .eventKinds = {kind::configChanged}},
    {.keyword = "args.set",
        .target = Target::Flags,
        .icon = Icon::Reload,
        .label = I18n::trNoop("Change flags"),
        .realWorldEquivalent = "systemctl edit",
        .tooltip = I18n::trNoop("Changes the flags of the node. They apply after a restart."),
        .apply = applyFlagChange,
        .eventKinds = {kind::flagsChanged}},
    {.keyword = "partition",
        .target = Target::Pair,
        .icon = Icon::Cut,
        .label = I18n::trNoop("Cut"),
        .plannedText = I18n::trNoop("cut the link between %1"),
        .realWorldEquivalent = "iptables -j DROP",
        .tooltip = I18n::trNoop("Blocks all traffic between two nodes."),
        .apply = applyPartition<true>,
        .eventKinds = {kind::linkChanged},
        .undoKeyword = "heal",
        .isBasic = true},
    {.keyword = "heal",
        .target = Target::Pair,
        .icon = Icon::Repair,
        .label = I18n::trNoop("Restore"),
        .plannedText = I18n::trNoop("restore the link between %1"),
        .tooltip = I18n::trNoop("Restores the link between two nodes."),
        .apply = applyPartition<false>,
        .eventKinds = {kind::linkChanged},
        .isBasic = true,
        .repairText = I18n::trNoop("Restore the link")},
    {.keyword = "block.udp",
        .target = Target::Pair,
        .icon = Icon::Cut,
        .label = I18n::trNoop("Block UDP"),
        .realWorldEquivalent = "iptables -p udp -j DROP",
        .tooltip = I18n::trNoop("Drops all UDP packets between two nodes. TCP still passes."),
        .apply = blockUdp,
        .eventKinds = {kind::linkChanged},
        .undoKeyword = "heal"},
    {.keyword = "block.port",
        .target = Target::Pair,
        .icon = Icon::Cut,
        .label = I18n::trNoop("Block a port"),
        .realWorldEquivalent = "iptables --dport",
        .tooltip = I18n::trNoop("Drops TCP and UDP to one port of both nodes. Other ports stay open."),
        .apply = blockPort,
        .eventKinds = {kind::linkChanged},
        .undoKeyword = "heal",
        .parameter = {.key = "port",
            .label = I18n::trNoop("Port"),
            .defaultText = "9094",
            .isDuration = false,
            .min = 1,
            .max = 65535}},
    {.keyword = "link",
        .target = Target::Link,
        .icon = Icon::Slow,
        .label = I18n::trNoop("Degrade"),
        .plannedText = I18n::trNoop("change the link between %1"),
        .realWorldEquivalent = "tc netem",
        .tooltip = I18n::trNoop("Cuts the link in one direction, or delays, loses or duplicates its packets."),
        .apply = applyLinkFaults,
        .eventKinds = {kind::linkChanged},
        .undoKeyword = "heal"},
    {.keyword = "machine.off",
        .target = Target::Machine,
        .icon = Icon::Kill,
        .label = I18n::trNoop("Switch off"),
        .plannedText = I18n::trNoop("switch off %1"),
        .tooltip = I18n::trNoop("Kills all its nodes at once, like a power failure. Their addresses answer nothing."),
        .apply = applyPower<Target::Machine, false>,
        .eventKinds = {kind::nodeKilled},
        .pastTenseText = I18n::trNoop("switched off the machine {place}"),
        .undoKeyword = "machine.on",
        .wouldHaveEffect = changesPower<Target::Machine, false>},
    {.keyword = "machine.on",
        .target = Target::Machine,
        .icon = Icon::Start,
        .label = I18n::trNoop("Switch on"),
        .plannedText = I18n::trNoop("switch on %1"),
        .tooltip = I18n::trNoop("Starts the nodes that were running when it was switched off."),
        .apply = applyPower<Target::Machine, true>,
        .eventKinds = {kind::nodeStarted},
        .pastTenseText = I18n::trNoop("switched on the machine {place}"),
        .wouldHaveEffect = changesPower<Target::Machine, true>},
    {.keyword = "machine.cut",
        .target = Target::Machine,
        .icon = Icon::Cut,
        .label = I18n::trNoop("Cut off"),
        .tooltip = I18n::trNoop("Its nodes keep running, but reach only each other."),
        .apply = applyCutOff<Target::Machine, true>,
        .pastTenseText = I18n::trNoop("cut off the machine {place}"),
        .undoKeyword = "machine.join",
        .wouldHaveEffect = changesCutOff<Target::Machine, true>},
    {.keyword = "machine.join",
        .target = Target::Machine,
        .icon = Icon::Repair,
        .label = I18n::trNoop("Reconnect"),
        .tooltip = I18n::trNoop("Connects it to the rest of the network again."),
        .apply = applyCutOff<Target::Machine, false>,
        .pastTenseText = I18n::trNoop("reconnected the machine {place}"),
        .wouldHaveEffect = changesCutOff<Target::Machine, false>},
    {.keyword = "machine.drain",
        .target = Target::Machine,
        .icon = Icon::Stop,
        .label = I18n::trNoop("Drain"),
        .plannedText = I18n::trNoop("drain %1"),
        .realWorldEquivalent = "kubectl drain",
        .tooltip = I18n::trNoop("Kubernetes places no more pods on it, and evicts those that it has."),
        .apply = applyMaintenance<MaintenanceAction::Drain>,
        .pastTenseText = I18n::trNoop("began to drain the machine {place}"),
        .wouldHaveEffect = hasCordonState<false>},
    {.keyword = "machine.uncordon",
        .target = Target::Machine,
        .icon = Icon::Start,
        .label = I18n::trNoop("Uncordon"),
        .plannedText = I18n::trNoop("uncordon %1"),
        .realWorldEquivalent = "kubectl uncordon",
        .tooltip = I18n::trNoop("Kubernetes may place pods on it again."),
        .apply = applyMaintenance<MaintenanceAction::Uncordon>,
        .pastTenseText = I18n::trNoop("uncordoned the machine {place}"),
        .wouldHaveEffect = hasCordonState<true>},
    {.keyword = "machine.upgrade",
        .target = Target::Machine,
        .icon = Icon::Restart,
        .label = I18n::trNoop("Upgrade"),
        .plannedText = I18n::trNoop("upgrade %1"),
        .tooltip =
            I18n::trNoop("Drains it, and uncordons it 5 seconds after its last pod has gone. One machine at a time."),
        .apply = applyMaintenance<MaintenanceAction::Upgrade>,
        .pastTenseText = I18n::trNoop("ordered an upgrade of the machine {place}"),
        .wouldHaveEffect = hasCordonState<false>},
    {.keyword = "zone.off",
        .target = Target::Zone,
        .icon = Icon::Kill,
        .label = I18n::trNoop("Switch off"),
        .plannedText = I18n::trNoop("switch off %1"),
        .tooltip = I18n::trNoop("Kills all its nodes at once, like a power failure. Their addresses answer nothing."),
        .apply = applyPower<Target::Zone, false>,
        .eventKinds = {kind::nodeKilled},
        .pastTenseText = I18n::trNoop("switched off the zone {place}"),
        .undoKeyword = "zone.on",
        .wouldHaveEffect = changesPower<Target::Zone, false>},
    {.keyword = "zone.on",
        .target = Target::Zone,
        .icon = Icon::Start,
        .label = I18n::trNoop("Switch on"),
        .plannedText = I18n::trNoop("switch on %1"),
        .tooltip = I18n::trNoop("Starts the nodes that were running when it was switched off."),
        .apply = applyPower<Target::Zone, true>,
        .eventKinds = {kind::nodeStarted},
        .pastTenseText = I18n::trNoop("switched on the zone {place}"),
        .wouldHaveEffect = changesPower<Target::Zone, true>},
    {.keyword = "zone.cut",
        .target = Target::Zone,
        .icon = Icon::Cut,
        .label = I18n::trNoop("Cut off"),
        .tooltip = I18n::trNoop("Its nodes keep running, but reach only each other."),
        .apply = applyCutOff<Target::Zone, true>,
        .pastTenseText = I18n::trNoop("cut off the zone {place}"),
        .undoKeyword = "zone.join",
        .wouldHaveEffect = changesCutOff<Target::Zone, true>},
    {.keyword = "zone.join",
        .target = Target::Zone,
        .icon = Icon::Repair,
        .label = I18n::trNoop("Reconnect"),
        .tooltip = I18n::trNoop("Connects it to the rest of the network again."),
        .apply = applyCutOff<Target::Zone, false>,
        .pastTenseText = I18n::trNoop("reconnected the zone {place}"),
        .wouldHaveEffect = changesCutOff<Target::Zone, false>},
});

} // namespace

std::span<const FaultDefinition> faults() { return faultTable; }

} // namespace halab::lab
