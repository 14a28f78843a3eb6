#include "lab/live/fault_state.h"

#include "cluster/nodes/fleet.h"
#include "host/world.h"

namespace halab::lab {

namespace {

/// Returns the state that the node is in, or on its way to.
NodeState lastingStateOf(const Fleet::NodeSlot& slot)
{
    switch (slot.state) {
    case NodeState::Stopping:
        return slot.afterStop.starts ? NodeState::Running : NodeState::Stopped;
    case NodeState::Failed:
        return NodeState::Stopped;
    case NodeState::Starting:
    case NodeState::Settling:
        return NodeState::Running;
    default:
        return slot.state;
    }
}

std::vector<const char*> listStateTransitions(NodeState from, NodeState to)
{
    using enum NodeState;
    const bool hasProcess = from == Running || from == Paused;
    if (from == to || (!hasProcess && (to == Stopped || to == Killed)))
        return {};
    if (to == Killed)
        return {"kill"};
    std::vector<const char*> out;
    if (from != Running)
        out.push_back(from == Paused ? "resume" : "start");
    if (to != Running)
        out.push_back(to == Paused ? "pause" : "stop");
    return out;
}

} // namespace

FaultState captureFaultState(const Fleet& fleet, World& world)
{
    FaultState out;
    for (const Fleet::NodeSlot& slot : fleet.slots())
        out.nodes[slot.spec->name] = {.state = lastingStateOf(slot),
            .skew = slot.skew,
            .responseDelay = slot.responseDelay.value_or(Duration::zero()),
            .responseStatus = slot.responseStatus.value_or(0)};
    for (const auto& [ends, faults] : world.links().all())
        if (!faults.isHealthy())
            out.links[ends] = faults;
    const SiteView site = fleet.site();
    for (const MachineView& machine : site.machines) {
        if (machine.isOff)
            out.offMachines.insert(machine.name);
        if (machine.isCutOff)
            out.cutMachines.insert(machine.name);
    }
    for (const ZoneView& zone : site.zones)
        if (zone.isCutOff)
            out.cutZones.insert(zone.name);
    return out;
}

std::vector<LabCommand> listSiteRestorations(const FaultState& from, const FaultState& to)
{
    std::vector<LabCommand> out;
    const auto addMissing = [&](const auto& names, const auto& except, const char* fault) {
        for (const std::string& name : names)
            if (!except.contains(name))
                out.push_back({.fault = fault, .node = {}, .otherNode = {}, .machineOrZone = name});
    };
    addMissing(from.offMachines, to.offMachines, "machine.on");
    addMissing(to.offMachines, from.offMachines, "machine.off");
    addMissing(from.cutMachines, to.cutMachines, "machine.join");
    addMissing(to.cutMachines, from.cutMachines, "machine.cut");
    addMissing(from.cutZones, to.cutZones, "zone.join");
    addMissing(to.cutZones, from.cutZones, "zone.cut");
    return out;
}

std::vector<LabCommand> listNodeRestorations(const FaultState& current, const FaultState& from, const FaultState& to)
{
    std::vector<LabCommand> out;
    for (const auto& [name, wanted] : to.nodes) {
        const auto now = current.nodes.find(name), former = from.nodes.find(name);
        if (now == current.nodes.end() || former == from.nodes.end() || former->second == wanted)
            continue;
        const auto add = [&, &name = name](const char* fault) -> LabCommand& {
            return out.emplace_back(LabCommand{.fault = fault, .node = name, .otherNode = {}});
        };
        for (const char* fault : listStateTransitions(now->second.state, wanted.state))
            add(fault);
        if (now->second.skew != wanted.skew)
            add("skew").duration = wanted.skew;
        if (now->second.responseDelay == wanted.responseDelay && now->second.responseStatus == wanted.responseStatus)
            continue;
        add("receiver.heal");
        if (wanted.responseDelay != Duration::zero())
            add("receiver.slow").duration = wanted.responseDelay;
        if (wanted.responseStatus != 0)
            add("receiver.fail").number = wanted.responseStatus;
    }
    auto wantedLinks = to.links;
    for (const auto& [ends, faults] : from.links)
        wantedLinks.try_emplace(ends);
    for (const auto& [ends, faults] : wantedLinks)
        if (const auto former = from.links.find(ends); former == from.links.end() || former->second != faults)
            out.push_back({.fault = "link", .node = ends.first, .otherNode = ends.second, .link = faults});
    return out;
}

} // namespace halab::lab
