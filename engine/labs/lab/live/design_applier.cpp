#include "lab/live/design_applier.h"

#include "cluster/design/cluster_design.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/fleet.h"

#include <algorithm>

namespace halab::lab {

Status DesignApplier::checkSite(const Site& site, const std::vector<NodeSpec>& nodes) const
{
    const SiteView currentSite = m_fleet.site();
    const auto reject = [](const std::string& name) {
        return fail(ErrorKind::InvalidInput, name + " is switched off or cut off. Switch it on or reconnect it first");
    };
    for (const MachineView& machine : currentSite.machines) {
        const auto hasSamePlacement = [&](const NodeSpec& node) {
            const auto* old = m_exercise.node(node.name);
            return !old || node.isDerived || (old->machine == machine.name) == (node.machine == machine.name);
        };
        if ((machine.isOff || machine.isCutOff) &&
            (site.machine(machine.name) == nullptr || !std::ranges::all_of(nodes, hasSamePlacement)))
            return reject(machine.name);
    }
    for (const ZoneView& zone : currentSite.zones) {
        const auto countMachinesInZone = [&](const Site& layout) {
            return std::ranges::count(layout.machines, zone.name, &MachineSpec::zone);
        };
        if ((zone.isOff || zone.isCutOff) &&
            (!std::ranges::contains(site.zones, zone.name) ||
                countMachinesInZone(site) != countMachinesInZone(m_exercise.site)))
            return reject(zone.name);
    }
    return {};
}

Status DesignApplier::apply(const Site& site, const std::vector<NodeSpec>& nodes, Actor by)
{
    const auto restarts = findNodesToRestart(m_exercise.nodes, nodes);
    m_exercise.site = site;
    const auto added = applyMembership(nodes, by);
    for (const NodeSpec& node : nodes)
        if (!node.isDerived && node.machine != m_exercise.node(node.name)->machine)
            m_fleet.recordNodeEvent(node.name, kind::nodeMoved, by);
    applyAddresses(nodes, added);
    for (const NodeSpec& node : nodes)
        HALAB_TRY(m_fleet.applySpec(node, by));
    m_fleet.syncSite();
    // The edit stands even if a node does not start. Its card shows the error.
    for (const NodeSpec& node : nodes) {
        if (added.contains(node.name))
            startAddedNode(node.name, by);
        else if (restarts.contains(node.name) && m_fleet.isUp(node.name))
            (void)m_fleet.restart(node.name, by);
        else if (restarts.contains(node.name) && m_fleet.find(node.name)->state == NodeState::Failed)
            (void)m_fleet.startWhenPowered(node.name, by);
    }
    return {};
}

Status DesignApplier::applyMocks(const std::vector<NodeSpec>& nodes, Actor by)
{
    const auto added = applyMembership(nodes, by);
    applyAddresses(nodes, added);
    for (const NodeSpec& node : nodes)
        HALAB_TRY(m_fleet.syncFileSet(node));
    for (const std::string& name : added)
        startAddedNode(name, by);
    return {};
}

void DesignApplier::startAddedNode(const std::string& node, Actor by)
{
    if (m_removedWhileDown.erase(node) == 0)
        (void)m_fleet.startWhenPowered(node, by);
}

void DesignApplier::applyAddresses(const std::vector<NodeSpec>& specs, const std::set<std::string>& added)
{
    std::set<std::string> changed = added;
    for (std::size_t i = 0; i < specs.size(); ++i) {
        const NodeSpec& wanted = specs[i];
        NodeSpec& node = m_exercise.nodes[i];
        if (!wanted.isDerived && !node.isDerived)
            continue;
        if (std::tie(node.names, node.machine) != std::tie(wanted.names, wanted.machine))
            changed.insert(node.name);
        node = wanted;
    }
    if (changed.empty() && m_removedSpecs.empty())
        return;
    m_fleet.syncSite();
    m_fleet.syncAddresses(changed, added);
}

void DesignApplier::retireNode(const NodeSpec& node, Actor by)
{
    if (m_fleet.find(node.name)->node || node.isDerived)
        m_removedWhileDown.erase(node.name);
    else
        m_removedWhileDown.insert(node.name);
    m_fleet.recordNodeEvent(node.name, kind::nodeRemoved, by);
    m_removedSpecs[node.name] = node;
    if (m_fleet.isUp(node.name))
        (void)m_fleet.stop(node.name, by);
    else if (m_fleet.find(node.name)->state == NodeState::Paused)
        (void)m_fleet.kill(node.name, by);
}

std::set<std::string> DesignApplier::applyMembership(const std::vector<NodeSpec>& specs, Actor by)
{
    if (std::ranges::equal(m_exercise.nodes, specs, {}, &NodeSpec::name, &NodeSpec::name))
        return {};
    for (const NodeSpec& node : m_exercise.nodes) {
        if (std::ranges::contains(specs, node.name, &NodeSpec::name))
            continue;
        retireNode(node, by);
        // A renamed node publishes the same ports, so they must be free at once.
        if (!node.publish.empty() && std::ranges::contains(specs, node.publish, &NodeSpec::publish))
            (void)m_fleet.kill(node.name, by);
    }
    std::vector<NodeSpec> nodes;
    std::set<std::string> added, restored;
    for (const NodeSpec& spec : specs) {
        const auto* current = m_exercise.node(spec.name);
        nodes.push_back(current ? *current : spec);
        if (current)
            continue;
        added.insert(spec.name);
        if (const auto former = m_removedSpecs.find(spec.name); former != m_removedSpecs.end()) {
            nodes.back().files = former->second.files; // the files on its disk; Fleet::applySpec() updates them
            restored.insert(spec.name);
        }
    }
    m_exercise.nodes = std::move(nodes);
    m_fleet.syncNodes(m_exercise, m_removedSpecs);
    for (const std::string& name : added) {
        m_removedSpecs.erase(name);
        m_fleet.recordNodeEvent(name, restored.contains(name) ? kind::nodeRestored : kind::nodeAdded, by);
    }
    return added;
}

} // namespace halab::lab
