#include "cluster/nodes/faults.h"

#include "base/durations.h"
#include "base/words.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/wires.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::lab {

namespace faults_detail {

using Target = Fault::Target;
using Look = Fault::Look;

bool isDown(NodeState state)
{
    return state == NodeState::Stopped || state == NodeState::Killed || state == NodeState::Failed;
}
bool isPaused(NodeState state) { return state == NodeState::Paused; }
bool runs(NodeState state) { return !isDown(state) && !isPaused(state); }
bool isAwake(NodeState state) { return !isPaused(state); }
bool isThere(NodeState state) { return !isDown(state); }
bool always(NodeState /*state*/) { return true; }

/// Adapts a Fleet method that takes only a node name to FaultDefinition::apply.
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

Status blockUdp(Fleet& /*fleet*/, Wires& wires, const LabCommand& command, Actor by)
{
    return wires.block(command.node, command.other, std::nullopt, by);
}

Status blockPort(Fleet& /*fleet*/, Wires& wires, const LabCommand& command, Actor by)
{
    return wires.block(command.node, command.other, static_cast<std::uint16_t>(command.number), by);
}

Status restartSlowly(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.restartSlowly(command.node, command.by, by);
}

Status answerSlowly(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.setAnswers(command.node, command.by, std::nullopt, by);
}

Status answerWith(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.setAnswers(command.node, std::nullopt, command.number, by);
}

Status answerWell(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.setAnswers(command.node, Duration::zero(), 0, by);
}

template <Target target, bool isOn> Status power(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor by)
{
    return fleet.setPower(target == Target::Zone, command.place, isOn, by);
}

template <Target target, bool isCut>
Status cutOff(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor /*by*/)
{
    return fleet.setCutOff(target == Target::Zone, command.place, isCut);
}

/// Returns true if the machine, or a machine of the zone, is not yet in the requested power state.
template <Target target, bool isOn> bool changesPower(const Snapshot& lab, const LabCommand& command)
{
    return std::ranges::any_of(lab.site.machines, [&](const MachineView& one) {
        return (target == Target::Zone ? one.zone : one.name) == command.place && one.isOff == isOn;
    });
}

template <Target target, bool isCut> bool changesCut(const Snapshot& lab, const LabCommand& command)
{
    const auto isIt = [&](const auto& one) { return one.name == command.place && one.isCutOff != isCut; };
    return target == Target::Zone ? std::ranges::any_of(lab.site.zones, isIt)
                                  : std::ranges::any_of(lab.site.machines, isIt);
}

enum class Upkeep { Drain, Uncordon, Upgrade };

template <Upkeep upkeep> Status keepUp(Fleet& fleet, Wires& /*wires*/, const LabCommand& command, Actor /*by*/)
{
    auto* controller = fleet.controller();
    if (controller == nullptr)
        return fail(ErrorKind::Unsupported, "Kubernetes is not played here");
    return upkeep == Upkeep::Uncordon ? controller->uncordon(command.place)
                                      : controller->drain(command.place, upkeep == Upkeep::Upgrade);
}

/// Returns true if the lab models Kubernetes and the command's machine has the given cordon state.
template <bool isCordoned> bool isWorker(const Snapshot& lab, const LabCommand& command)
{
    const auto machine = std::ranges::find(lab.site.machines, command.place, &MachineView::name);
    return machine != lab.site.machines.end() && machine->isCordoned == isCordoned &&
        std::ranges::count(lab.nodes, NodeKind::Kubernetes, &NodeView::kind) > 0;
}

/// Returns true if the receiver is visibly slow or failing, or if the lab has hidden faults.
bool isTroubled(const Snapshot& lab, const LabCommand& command)
{
    const auto node = std::ranges::find(lab.nodes, command.node, &NodeView::name);
    return lab.hasSecrets || (node != lab.nodes.end() && !node->trouble.empty());
}

constexpr int hour = 3600, yearsMax = 50 * 365 * 24 * hour;

constexpr auto table = std::to_array<Fault>({
    {.word = "start",
        .target = Target::Node,
        .look = Look::Start,
        .label = Words::marked("Start"),
        .like = "",
        .about = Words::marked("Starts the node with the data on its disk."),
        .possible = isDown,
        .apply = toNode<&Fleet::start>,
        .events = {kind::nodeStarted}},
    {.word = "stop",
        .target = Target::Node,
        .look = Look::Stop,
        .label = Words::marked("Stop"),
        .like = "SIGTERM",
        .about = Words::marked("Shuts the node down: it leaves its cluster and saves its data."),
        .possible = runs,
        .apply = toNode<&Fleet::stop>,
        .events = {kind::nodeStopped},
        .undo = "start"},
    {.word = "resume",
        .target = Target::Node,
        .look = Look::Start,
        .label = Words::marked("Resume"),
        .like = "SIGCONT",
        .about = Words::marked("Lets the node continue where it was paused."),
        .possible = isPaused,
        .apply = toNode<&Fleet::resume>,
        .events = {kind::nodeResumed}},
    {.word = "pause",
        .target = Target::Node,
        .look = Look::Pause,
        .label = Words::marked("Pause"),
        .like = "SIGSTOP",
        .about = Words::marked("Freezes the node. Its connections stay open."),
        .possible = runs,
        .apply = toNode<&Fleet::pause>,
        .events = {kind::nodePaused},
        .undo = "resume"},
    {.word = "kill",
        .target = Target::Node,
        .look = Look::Kill,
        .label = Words::marked("Kill"),
        .like = "SIGKILL",
        .about = Words::marked("Ends the node at once, like a crash. It loses what it has not saved."),
        .possible = isThere,
        .apply = toNode<&Fleet::kill>,
        .events = {kind::nodeKilled},
        .undo = "start"},
    {.word = "restart",
        .target = Target::Node,
        .look = Look::Restart,
        .label = Words::marked("Restart"),
        .like = "systemctl restart",
        .about = Words::marked("Stops the node and starts it again."),
        .possible = runs,
        .apply = toNode<&Fleet::restart>,
        .events = {kind::nodeStopped, kind::nodeStarted}},
    {.word = "reload",
        .target = Target::Node,
        .look = Look::Reload,
        .label = Words::marked("Reload"),
        .like = "SIGHUP",
        .about = Words::marked("Loads the configuration again. If it has errors, the node keeps the old one."),
        .possible = runs,
        .apply = toNode<&Fleet::reload>},
    {.word = "wipe",
        .target = Target::Node,
        .look = Look::Wipe,
        .label = Words::marked("Wipe disk"),
        .like = "rm -r",
        .about = Words::marked("Deletes everything that the node has stored."),
        .possible = isDown,
        .apply = toNode<&Fleet::wipe>,
        .events = {kind::nodeWiped}},
    {.word = "restart.address",
        .target = Target::Node,
        .look = Look::Restart,
        .label = Words::marked("Restart with a new address"),
        .like = "kubectl delete pod",
        .about = Words::marked(
            "Restarts the node at another address. Its names follow, but addresses in files and flags do not."),
        .possible = isAwake,
        .apply = toNode<&Fleet::restartElsewhere>,
        .events = {kind::nodeStopped, kind::nodeStarted},
        .done = Words::marked("restarted {target} with a new address")},
    {.word = "restart.slow",
        .target = Target::Node,
        .look = Look::Slow,
        .label = Words::marked("Restart slowly"),
        .like = "",
        .about = Words::marked("Restarts the node. It refuses all connections until its start is over."),
        .possible = isAwake,
        .apply = restartSlowly,
        .events = {kind::nodeStopped, kind::nodeStarted},
        .done = Words::marked("restarted {target} with a start that takes {value}"),
        .value = {.key = "takes",
            .label = Words::marked("The start takes"),
            .usual = "1m",
            .isSpan = true,
            .min = 0,
            .max = 24 * hour}},
    {.word = "receiver.slow",
        .target = Target::Node,
        .look = Look::Slow,
        .label = Words::marked("Answer slowly"),
        .like = "",
        .about = Words::marked("The receiver takes each notification at once, but answers late."),
        .possible = always,
        .apply = answerSlowly,
        .done = Words::marked("made {target} answer after {value}"),
        .undo = "receiver.heal",
        .value = {.key = "by",
            .label = Words::marked("It answers after"),
            .usual = "20s",
            .isSpan = true,
            .min = 0,
            .max = hour},
        .only = NodeKind::Receiver},
    {.word = "receiver.fail",
        .target = Target::Node,
        .look = Look::Kill,
        .label = Words::marked("Refuse notifications"),
        .like = "",
        .about = Words::marked("The receiver answers each notification with an error."),
        .possible = always,
        .apply = answerWith,
        .done = Words::marked("made {target} answer with the status {value}"),
        .undo = "receiver.heal",
        .value = {.key = "status",
            .label = Words::marked("HTTP status"),
            .usual = "503",
            .isSpan = false,
            .min = 400,
            .max = 599},
        .only = NodeKind::Receiver},
    {.word = "receiver.heal",
        .target = Target::Node,
        .look = Look::Mend,
        .label = Words::marked("Answer normally"),
        .like = "",
        .about = Words::marked("The receiver accepts notifications and answers at once."),
        .possible = always,
        .apply = answerWell,
        .done = Words::marked("made {target} answer normally"),
        .only = NodeKind::Receiver,
        .isNews = isTroubled},
    {.word = "skew",
        .target = Target::Clock,
        .look = Look::Clock,
        .label = Words::marked("Set clock"),
        .like = "date -s",
        .about = Words::marked("Sets the node's clock forward or back."),
        .possible = always,
        .apply = skew,
        .events = {kind::nodeSkewed},
        .value = {.key = "by",
            .label = Words::marked("The clock is ahead by"),
            .usual = "30s",
            .isSpan = true,
            .min = -yearsMax,
            .max = yearsMax}},
    {.word = "config.set",
        .target = Target::File,
        .look = Look::Reload,
        .label = Words::marked("Change file"),
        .like = "vi",
        .about = Words::marked("Changes a file of the node. A reload or a restart loads it."),
        .possible = always,
        .apply = configure,
        .events = {kind::configChanged}},
    {.word = "args.set",
        .target = Target::Flags,
        .look = Look::Reload,
        .label = Words::marked("Change flags"),
        .like = "systemctl edit",
        .about = Words::marked("Changes the flags of the node. They apply after a restart."),
        .possible = always,
        .apply = setFlags,
        .events = {kind::flagsChanged}},
    {.word = "partition",
        .target = Target::Pair,
        .look = Look::Cut,
        .label = Words::marked("Cut"),
        .like = "iptables -j DROP",
        .about = Words::marked("Blocks all traffic between two nodes."),
        .possible = always,
        .apply = partition,
        .events = {kind::linkChanged},
        .undo = "heal"},
    {.word = "heal",
        .target = Target::Pair,
        .look = Look::Mend,
        .label = Words::marked("Restore"),
        .like = "",
        .about = Words::marked("Restores the link between two nodes."),
        .possible = always,
        .apply = heal,
        .events = {kind::linkChanged}},
    {.word = "block.udp",
        .target = Target::Pair,
        .look = Look::Cut,
        .label = Words::marked("Block UDP"),
        .like = "iptables -p udp -j DROP",
        .about = Words::marked("Drops all UDP packets between two nodes. TCP still passes."),
        .possible = always,
        .apply = blockUdp,
        .events = {kind::linkChanged},
        .undo = "heal"},
    {.word = "block.port",
        .target = Target::Pair,
        .look = Look::Cut,
        .label = Words::marked("Block a port"),
        .like = "iptables --dport",
        .about = Words::marked("Drops TCP and UDP to one port of both nodes. Other ports stay open."),
        .possible = always,
        .apply = blockPort,
        .events = {kind::linkChanged},
        .undo = "heal",
        .value =
            {.key = "port", .label = Words::marked("Port"), .usual = "9094", .isSpan = false, .min = 1, .max = 65535}},
    {.word = "link",
        .target = Target::Link,
        .look = Look::Slow,
        .label = Words::marked("Degrade"),
        .like = "tc netem",
        .about = Words::marked("Cuts the link in one direction, or delays, loses or duplicates its packets."),
        .possible = always,
        .apply = link,
        .events = {kind::linkChanged},
        .undo = "heal"},
    {.word = "machine.off",
        .target = Target::Machine,
        .look = Look::Kill,
        .label = Words::marked("Switch off"),
        .like = "",
        .about = Words::marked("Kills all its nodes at once, like a power failure. Their addresses answer nothing."),
        .possible = always,
        .apply = power<Target::Machine, false>,
        .events = {kind::nodeKilled},
        .done = Words::marked("switched off the machine {place}"),
        .undo = "machine.on",
        .isNews = changesPower<Target::Machine, false>},
    {.word = "machine.on",
        .target = Target::Machine,
        .look = Look::Start,
        .label = Words::marked("Switch on"),
        .like = "",
        .about = Words::marked("Starts the nodes that were running when it was switched off."),
        .possible = always,
        .apply = power<Target::Machine, true>,
        .events = {kind::nodeStarted},
        .done = Words::marked("switched on the machine {place}"),
        .isNews = changesPower<Target::Machine, true>},
    {.word = "machine.cut",
        .target = Target::Machine,
        .look = Look::Cut,
        .label = Words::marked("Cut off"),
        .like = "",
        .about = Words::marked("Its nodes keep running, but reach only each other."),
        .possible = always,
        .apply = cutOff<Target::Machine, true>,
        .done = Words::marked("cut off the machine {place}"),
        .undo = "machine.join",
        .isNews = changesCut<Target::Machine, true>},
    {.word = "machine.join",
        .target = Target::Machine,
        .look = Look::Mend,
        .label = Words::marked("Reconnect"),
        .like = "",
        .about = Words::marked("Connects it to the rest of the network again."),
        .possible = always,
        .apply = cutOff<Target::Machine, false>,
        .done = Words::marked("reconnected the machine {place}"),
        .isNews = changesCut<Target::Machine, false>},
    {.word = "machine.drain",
        .target = Target::Machine,
        .look = Look::Stop,
        .label = Words::marked("Drain"),
        .like = "kubectl drain",
        .about = Words::marked("Kubernetes places no more pods on it, and evicts those that it has."),
        .possible = always,
        .apply = keepUp<Upkeep::Drain>,
        .done = Words::marked("began to drain the machine {place}"),
        .isNews = isWorker<false>},
    {.word = "machine.uncordon",
        .target = Target::Machine,
        .look = Look::Start,
        .label = Words::marked("Uncordon"),
        .like = "kubectl uncordon",
        .about = Words::marked("Kubernetes may place pods on it again."),
        .possible = always,
        .apply = keepUp<Upkeep::Uncordon>,
        .done = Words::marked("uncordoned the machine {place}"),
        .isNews = isWorker<true>},
    {.word = "machine.upgrade",
        .target = Target::Machine,
        .look = Look::Restart,
        .label = Words::marked("Upgrade"),
        .like = "",
        .about =
            Words::marked("Drains it, and uncordons it 5 seconds after its last pod has gone. One machine at a time."),
        .possible = always,
        .apply = keepUp<Upkeep::Upgrade>,
        .done = Words::marked("ordered an upgrade of the machine {place}"),
        .isNews = isWorker<false>},
    {.word = "zone.off",
        .target = Target::Zone,
        .look = Look::Kill,
        .label = Words::marked("Switch off"),
        .like = "",
        .about = Words::marked("Kills all its nodes at once, like a power failure. Their addresses answer nothing."),
        .possible = always,
        .apply = power<Target::Zone, false>,
        .events = {kind::nodeKilled},
        .done = Words::marked("switched off the zone {place}"),
        .undo = "zone.on",
        .isNews = changesPower<Target::Zone, false>},
    {.word = "zone.on",
        .target = Target::Zone,
        .look = Look::Start,
        .label = Words::marked("Switch on"),
        .like = "",
        .about = Words::marked("Starts the nodes that were running when it was switched off."),
        .possible = always,
        .apply = power<Target::Zone, true>,
        .events = {kind::nodeStarted},
        .done = Words::marked("switched on the zone {place}"),
        .isNews = changesPower<Target::Zone, true>},
    {.word = "zone.cut",
        .target = Target::Zone,
        .look = Look::Cut,
        .label = Words::marked("Cut off"),
        .like = "",
        .about = Words::marked("Its nodes keep running, but reach only each other."),
        .possible = always,
        .apply = cutOff<Target::Zone, true>,
        .done = Words::marked("cut off the zone {place}"),
        .undo = "zone.join",
        .isNews = changesCut<Target::Zone, true>},
    {.word = "zone.join",
        .target = Target::Zone,
        .look = Look::Mend,
        .label = Words::marked("Reconnect"),
        .like = "",
        .about = Words::marked("Connects it to the rest of the network again."),
        .possible = always,
        .apply = cutOff<Target::Zone, false>,
        .done = Words::marked("reconnected the zone {place}"),
        .isNews = changesCut<Target::Zone, false>},
});

bool startsNodes(const Fault& fault)
{
    return std::ranges::find(fault.events, std::string_view(kind::nodeStarted)) != fault.events.end();
}

Error wrongValue(const Fault& fault)
{
    const auto& value = fault.value;
    auto text = value.isSpan ? filled(Words::tr("The value must be a duration such as %1, of at most %2"),
                                   {value.usual, formatDuration(std::chrono::seconds{value.max})})
                             : filled(Words::tr("The value must be a number such as %1, from %2 to %3"),
                                   {value.usual, std::to_string(value.min), std::to_string(value.max)});
    return {.kind = ErrorKind::InvalidInput, .message = std::move(text), .file = {}};
}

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

bool isOffered(const Fault& fault, const Snapshot& lab, const LabCommand& command)
{
    if (fault.target == Fault::Target::Node || fault.target == Fault::Target::Clock) {
        const auto node = std::ranges::find(lab.nodes, command.node, &NodeView::name);
        if (node == lab.nodes.end() || !fault.possible(node->state) || (fault.only && fault.only != node->kind))
            return false;
        const auto machine = std::ranges::find(lab.site.machines, node->machine, &MachineView::name);
        if (machine != lab.site.machines.end() && machine->isOff && faults_detail::startsNodes(fault))
            return false;
    }
    return fault.isNews == nullptr || fault.isNews(lab, command);
}

Status checkKind(const Fault& fault, const NodeSpec& node)
{
    if (!fault.only || fault.only == node.kind)
        return {};
    return fail(ErrorKind::InvalidInput,
        std::string(fault.word) + " needs a node of the kind " + std::string(kindOf(*fault.only).word) + ", but " +
            node.name + " is of the kind " + std::string(kindOf(node.kind).word));
}

Status checkValue(const Fault& fault, const LabCommand& command)
{
    const double given = fault.value.isSpan ? seconds(command.by) : command.number;
    if (fault.value.key.empty() || (given >= fault.value.min && given <= fault.value.max))
        return {};
    return tl::unexpected(faults_detail::wrongValue(fault));
}

Status readValue(const Fault& fault, std::string_view text, LabCommand& command)
{
    if (fault.value.isSpan) {
        const auto span = parseGoDuration(text);
        if (!span)
            return tl::unexpected(faults_detail::wrongValue(fault));
        command.by = *span;
    } else {
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), command.number);
        if (error != std::errc{} || end != text.data() + text.size())
            return tl::unexpected(faults_detail::wrongValue(fault));
    }
    return checkValue(fault, command);
}

Fields fieldsOf(const LabCommand& command, Actor by)
{
    const Fault& fault = *faultNamed(command.fault);
    Fields out{{"fault", command.fault}, {"by", std::string(actorName(by))}};
    if (fault.isOfPlace())
        out.emplace_back("place", command.place);
    else
        out.emplace_back("target", command.node);
    if (fault.target == Fault::Target::Pair || fault.target == Fault::Target::Link)
        out.emplace_back("other", command.other);
    if (!fault.value.key.empty())
        out.emplace_back("value", fault.value.isSpan ? formatDuration(command.by) : std::to_string(command.number));
    return out;
}

LabCommand commandIn(const Event& event)
{
    return {.fault = event.fieldText("fault"),
        .node = event.fieldText("target"),
        .other = event.fieldText("other"),
        .place = event.fieldText("place")};
}

bool undoes(const Event& event, const Event& earlier)
{
    if (event.kind != kind::fault || earlier.kind != kind::fault)
        return false;
    const auto now = commandIn(event), before = commandIn(earlier);
    const auto* fault = faultNamed(before.fault);
    return fault && fault->undo == now.fault && now.place == before.place &&
        std::minmax(now.node, now.other) == std::minmax(before.node, before.other);
}

} // namespace halab::lab
