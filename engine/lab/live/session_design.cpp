// The machines and zones of a cluster to play with change while it runs.

#include "lab/cluster/design.h"
#include "lab/cluster/vocabulary.h"
#include "lab/live/lab_session.h"

#include <algorithm>

namespace halab::lab {

namespace session_design_detail {

constexpr std::size_t undoneMax = 100;

/// A machine or zone that has a fault stays as it is: the same nodes or machines, in the same zone.
Status checkUntouched(const SiteView& now, const Exercise& before, const Site& site, const std::vector<NodeSpec>& nodes)
{
    const auto refusal = [](const std::string& name) {
        return fail(ErrorKind::InvalidInput, name + " is switched off or cut off. Switch it on or reconnect it first");
    };
    for (const MachineView& machine : now.machines) {
        const auto isSame = [&](const NodeSpec& a, const NodeSpec& b) {
            return (a.machine == machine.name) == (b.machine == machine.name);
        };
        if ((machine.isOff || machine.isCutOff) &&
            (site.machine(machine.name) == nullptr || !std::ranges::equal(before.nodes, nodes, isSame)))
            return refusal(machine.name);
    }
    for (const ZoneView& zone : now.zones) {
        const auto count = [&](const Site& one) {
            return std::ranges::count(one.machines, zone.name, &MachineSpec::zone);
        };
        if ((zone.isOff || zone.isCutOff) &&
            (std::ranges::find(site.zones, zone.name) == site.zones.end() || count(site) != count(before.site)))
            return refusal(zone.name);
    }
    return {};
}

} // namespace session_design_detail

Result<std::string> LabSession::redesign(const Redesign& change, Actor by)
{
    HALAB_TRY(checkCluster());
    const bool isUndo = change.verb == Redesign::undo;
    if (isUndo && m_designs.empty())
        return fail(ErrorKind::InvalidInput, "there is no change of machines or zones to undo");
    Design before{.site = m_exercise.site};
    auto nodes = m_exercise.nodes;
    for (NodeSpec& node : nodes) {
        before.seats[node.name] = {node.machine, node.mayShareMachine};
        if (isUndo && m_designs.back().seats.contains(node.name))
            std::tie(node.machine, node.mayShareMachine) = m_designs.back().seats.at(node.name);
    }
    Site site = isUndo ? m_designs.back().site.completedBy(nodes) : m_exercise.site;
    auto name = isUndo ? Result<std::string>(std::string()) : lab::redesign(site, nodes, change);
    HALAB_TRY(name);
    HALAB_TRY(session_design_detail::checkUntouched(m_fleet->site(), m_exercise, site, nodes));
    if (isUndo)
        m_designs.pop_back();
    else
        m_designs.push_back(before);
    if (m_designs.size() > session_design_detail::undoneMax)
        m_designs.erase(m_designs.begin());
    m_exercise.site = std::move(site);
    for (const NodeSpec& node : nodes)
        if (node.machine != before.seats.at(node.name).first)
            m_fleet->tell(node.name, kind::nodeMoved, by);
    HALAB_TRY(rearrange(nodes, by));
    m_fleet->followSite();
    m_isIdle = false;
    return name;
}

} // namespace halab::lab
