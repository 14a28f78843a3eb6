// The Fleet methods that switch off and isolate machines and zones.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/wires.h"
#include "cluster/nodes/wiring.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

Status Fleet::checkPower(const Slot& slot) const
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

Result<std::vector<std::string>> Fleet::machinesOf(bool isZone, const std::string& place) const
{
    const Site all = m_exercise.site.completedBy(m_exercise.nodes);
    HALAB_TRY(all.has(isZone, place));
    std::vector<std::string> out;
    for (const MachineSpec& one : all.machines)
        if ((isZone ? one.zone : one.name) == place)
            out.push_back(one.name);
    return out;
}

Status Fleet::setPower(bool isZone, const std::string& place, bool isOn, Actor by)
{
    const auto machines = machinesOf(isZone, place);
    HALAB_TRY(machines);
    std::set<std::string> changed;
    for (const auto& machine : *machines)
        if (isOn ? m_off.erase(machine) > 0 : m_off.insert(machine).second)
            changed.insert(machine);
    followSite(); // first, so that no peer sees the connections of the killed nodes close
    for (Slot& slot : m_slots) {
        if (!changed.contains(slot.spec->machine))
            continue;
        if (isOn) {
            if (slot.startsWithMachine)
                (void)begin(slot, {}, by); // a failure shows up as an event and in the node's state
            continue;
        }
        const bool hasData = slot.state != NodeState::Stopped;
        slot.startsWithMachine = slot.node && (slot.state != NodeState::Stopping || slot.then.starts);
        if (slot.node)
            crash(slot, by, {{"place", slot.spec->machine}});
        if (hasData)
            loseData(slot);
    }
    return {};
}

Status Fleet::setCutOff(bool isZone, const std::string& place, bool isCutOff)
{
    HALAB_TRY(machinesOf(isZone, place));
    auto& cut = isZone ? m_cutZones : m_cutMachines;
    if (isCutOff)
        cut.insert(place);
    else
        cut.erase(place);
    followSite();
    return {};
}

std::string Fleet::cutOffBetween(const std::string& one, const std::string& other) const
{
    if (m_cutMachines.empty() && m_cutZones.empty())
        return {};
    const auto *a = m_exercise.node(one), *b = m_exercise.node(other);
    if (!a || !b || a->machine == b->machine)
        return {};
    for (const auto* node : {a, b})
        if (m_cutMachines.contains(node->machine))
            return node->machine;
    const auto here = zoneOf(a->machine), there = zoneOf(b->machine);
    for (const auto& zone : {here, there})
        if (here != there && m_cutZones.contains(zone))
            return zone;
    return {};
}

SiteView Fleet::site() const
{
    const Site all = m_exercise.site.completedBy(m_exercise.nodes);
    SiteView out;
    for (const MachineSpec& one : all.machines)
        out.machines.push_back({.name = one.name,
            .zone = one.zone,
            .isOff = isOff(one.name),
            .isCutOff = m_cutMachines.contains(one.name),
            .isCordoned = m_controller != nullptr && m_controller->isCordoned(one.name)});
    for (const auto& zone : all.zones) {
        const auto has = [&](bool off) {
            return std::ranges::any_of(
                out.machines, [&](const MachineView& one) { return one.zone == zone && one.isOff == off; });
        };
        out.zones.push_back({.name = zone, .isOff = has(true) && !has(false), .isCutOff = m_cutZones.contains(zone)});
    }
    return out;
}

void Fleet::place(const std::string& node, const std::string& machine)
{
    if (const auto found = slot(node))
        (*found)->spec->machine = machine;
    followSite();
}

void Fleet::followSite()
{
    const Site all = m_exercise.site.completedBy(m_exercise.nodes);
    for (auto* names : {&m_off, &m_cutMachines})
        std::erase_if(*names, [&](const std::string& name) { return !all.machine(name); });
    std::erase_if(m_cutZones, [&](const std::string& name) { return !all.has(true, name); });
    const bool isWhole = m_off.empty() && m_cutMachines.empty() && m_cutZones.empty();
    std::map<std::string, std::string> islands;
    for (const NodeSpec& node : m_exercise.nodes) {
        m_world.setMachine(node.name, localhostOf(node));
        if (isWhole)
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
    tellCutLinks();
}

/// Records isolation as link.changed events, so that the code that explains duplicates need not know about machines.
void Fleet::tellCutLinks()
{
    decltype(m_toldCut) now;
    if (!m_cutMachines.empty() || !m_cutZones.empty())
        for (const LinkView& link : wiringOf(m_exercise))
            if (const auto place = cutOffBetween(link.from, link.to); !place.empty())
                now[{link.from, link.to}] = now[{link.to, link.from}] = place;
    const auto tellOf = [this](const decltype(m_toldCut)& links, const decltype(m_toldCut)& except, bool isCut) {
        for (const auto& [ends, place] : links) {
            const auto& own = m_world.links().asSet(ends.first, ends.second);
            if (except.contains(ends) || own.cut)
                continue;
            auto fields = linkFields(ends.first, ends.second, isCut ? LinkFaults{.cut = true} : own, Actor::Lab);
            fields.emplace_back("place", place);
            m_student.trace().record(kind::linkChanged, std::move(fields));
        }
    };
    tellOf(now, m_toldCut, true);
    tellOf(m_toldCut, now, false);
    m_toldCut = std::move(now);
}

} // namespace halab::lab
