// The Fleet methods that switch off and isolate machines and zones.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/link_fault_controller.h"
#include "cluster/nodes/wiring.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

Status Fleet::checkMachineAvailable(const NodeSlot& slot) const
{
    if (m_controller != nullptr && m_controller->isPending(slot.spec->name))
        return fail(ErrorKind::InvalidInput, slot.spec->name + " is Pending: Kubernetes has no machine for it");
    if (!isOff(slot.spec->machine))
        return {};
    return fail(ErrorKind::InvalidInput,
        slot.spec->name + " is on the machine " + slot.spec->machine + ", which is off; switch it on first");
}

std::string Fleet::zoneOf(const std::string& machine) const
{
    const auto* spec = m_exercise.site.machine(machine);
    return spec ? spec->zone : std::string();
}

Result<std::vector<std::string>> Fleet::machinesOf(bool isZone, const std::string& machineOrZone) const
{
    const Site completeSite = m_exercise.site.completedBy(m_exercise.nodes);
    HALAB_TRY(completeSite.has(isZone, machineOrZone));
    std::vector<std::string> out;
    for (const MachineSpec& machine : completeSite.machines)
        if ((isZone ? machine.zone : machine.name) == machineOrZone)
            out.push_back(machine.name);
    return out;
}

Status Fleet::setPower(bool isZone, const std::string& machineOrZone, bool isOn, Actor by)
{
    const auto machines = machinesOf(isZone, machineOrZone);
    HALAB_TRY(machines);
    std::set<std::string> changed;
    for (const auto& machine : *machines)
        if (isOn ? m_poweredOffMachines.erase(machine) > 0 : m_poweredOffMachines.insert(machine).second)
            changed.insert(machine);
    syncSite(); // first, so that no peer sees the connections of the killed nodes close
    for (NodeSlot& slot : m_slots) {
        if (!changed.contains(slot.spec->machine))
            continue;
        if (isOn) {
            if (slot.startsWithMachine)
                (void)beginStart(slot, {}, by); // a failure shows up as an event and in the node's state
            continue;
        }
        const bool hasData = slot.state != NodeState::Stopped;
        slot.startsWithMachine = slot.node && (slot.state != NodeState::Stopping || slot.afterStop.starts);
        if (slot.node)
            crash(slot, by, {{"place", slot.spec->machine}});
        if (hasData)
            wipeIfNoVolume(slot);
    }
    return {};
}

Status Fleet::setCutOff(bool isZone, const std::string& machineOrZone, bool isCutOff)
{
    HALAB_TRY(machinesOf(isZone, machineOrZone));
    auto& cut = isZone ? m_cutZones : m_cutMachines;
    if (isCutOff)
        cut.insert(machineOrZone);
    else
        cut.erase(machineOrZone);
    syncSite();
    return {};
}

std::string Fleet::cutOffBetween(const std::string& first, const std::string& second) const
{
    if (m_cutMachines.empty() && m_cutZones.empty())
        return {};
    const auto *a = m_exercise.node(first), *b = m_exercise.node(second);
    if (!a || !b || a->machine == b->machine)
        return {};
    for (const auto* node : {a, b})
        if (m_cutMachines.contains(node->machine))
            return node->machine;
    const auto zoneA = zoneOf(a->machine), zoneB = zoneOf(b->machine);
    for (const auto& zone : {zoneA, zoneB})
        if (zoneA != zoneB && m_cutZones.contains(zone))
            return zone;
    return {};
}

SiteView Fleet::site() const
{
    const Site completeSite = m_exercise.site.completedBy(m_exercise.nodes);
    SiteView out;
    for (const MachineSpec& machine : completeSite.machines)
        out.machines.push_back({.name = machine.name,
            .zone = machine.zone,
            .isOff = isOff(machine.name),
            .isCutOff = m_cutMachines.contains(machine.name),
            .isCordoned = m_controller != nullptr && m_controller->isCordoned(machine.name)});
    for (const auto& zone : completeSite.zones) {
        const auto has = [&](bool off) {
            return std::ranges::any_of(
                out.machines, [&](const MachineView& machine) { return machine.zone == zone && machine.isOff == off; });
        };
        out.zones.push_back({.name = zone, .isOff = has(true) && !has(false), .isCutOff = m_cutZones.contains(zone)});
    }
    return out;
}

void Fleet::assignMachine(const std::string& node, const std::string& machine)
{
    if (const auto found = slot(node))
        (*found)->spec->machine = machine;
    syncSite();
}

void Fleet::syncSite()
{
    const Site completeSite = m_exercise.site.completedBy(m_exercise.nodes);
    for (auto* names : {&m_poweredOffMachines, &m_cutMachines})
        std::erase_if(*names, [&](const std::string& name) { return !completeSite.machine(name); });
    std::erase_if(m_cutZones, [&](const std::string& name) { return !completeSite.has(true, name); });
    const bool isFullyConnected = m_poweredOffMachines.empty() && m_cutMachines.empty() && m_cutZones.empty();
    std::map<std::string, std::string> islands;
    for (const NodeSpec& node : m_exercise.nodes) {
        m_world.setMachine(node.name, localhostOf(node));
        if (isFullyConnected)
            continue;
        const auto zone = zoneOf(node.machine);
        auto& island = islands[node.name];
        if (isOff(node.machine) || m_cutMachines.contains(node.machine))
            island = "machine " + node.machine;
        else if (m_cutZones.contains(zone))
            island = "zone " + zone;
    }
    m_world.links().setIslands(std::move(islands));
    m_world.linksChanged();
    recordCutLinkChanges();
}

/// Records a link.changed event for each link that was cut or restored by isolating or reconnecting a machine or zone.
/// With these events, the code that explains duplicate notifications need not know about machines.
void Fleet::recordCutLinkChanges()
{
    decltype(m_reportedCutLinks) cutLinks;
    if (!m_cutMachines.empty() || !m_cutZones.empty())
        for (const LinkView& link : wiringOf(m_exercise))
            if (const auto machineOrZone = cutOffBetween(link.from, link.to); !machineOrZone.empty())
                cutLinks[{link.from, link.to}] = cutLinks[{link.to, link.from}] = machineOrZone;
    const auto recordChanges = [this](const decltype(m_reportedCutLinks)& links,
                                   const decltype(m_reportedCutLinks)& except, bool isCut) {
        for (const auto& [ends, machineOrZone] : links) {
            const auto& linkFaults = m_world.links().asSet(ends.first, ends.second);
            if (except.contains(ends) || linkFaults.cut)
                continue;
            auto fields =
                linkChangedFields(ends.first, ends.second, isCut ? LinkFaults{.cut = true} : linkFaults, Actor::Lab);
            fields.emplace_back("place", machineOrZone);
            m_studentHost.trace().record(kind::linkChanged, std::move(fields));
        }
    };
    recordChanges(cutLinks, m_reportedCutLinks, true);
    recordChanges(m_reportedCutLinks, cutLinks, false);
    m_reportedCutLinks = std::move(cutLinks);
}

} // namespace halab::lab
