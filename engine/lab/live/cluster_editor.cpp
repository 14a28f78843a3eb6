#include "lab/live/cluster_editor.h"

#include "cluster/design/cluster_scaling.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/fleet.h"
#include "lab/live/session_view.h"

#include <algorithm>

namespace halab::lab {

namespace {

auto findNodeByName(std::vector<NodeSpec>& nodes, const std::string& name)
{
    return std::ranges::find(nodes, name, &NodeSpec::name);
}

/// Returns true if both lists have the same nodes, with equal files, arguments and machines. The order is ignored.
bool areNodesUnchanged(const std::vector<NodeSpec>& current, const std::vector<NodeSpec>& previous)
{
    return current.size() == previous.size() && std::ranges::all_of(current, [&](const NodeSpec& node) {
        const auto previousNode = std::ranges::find(previous, node.name, &NodeSpec::name);
        return previousNode != previous.end() && previousNode->files == node.files &&
            previousNode->arguments == node.arguments && previousNode->machine == node.machine;
    });
}

constexpr std::size_t undoDepthMax = 100;

/// Rejects edits to machines and zones that are switched off or isolated from the network. Returns an error if the new
/// layout (`site` and `nodes`) does any of the following:
/// - Removes such a machine or zone.
/// - Moves a node to or from such a machine.
/// - Changes the number of machines in such a zone.
Status checkFaultySitePartsUnchanged(
    const SiteView& currentSite, const Exercise& before, const Site& site, const std::vector<NodeSpec>& nodes)
{
    const auto reject = [](const std::string& name) {
        return fail(ErrorKind::InvalidInput, name + " is switched off or cut off. Switch it on or reconnect it first");
    };
    for (const MachineView& machine : currentSite.machines) {
        const auto hasSamePlacement = [&](const NodeSpec& node) {
            const auto* old = before.node(node.name);
            return !old || (old->machine == machine.name) == (node.machine == machine.name);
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
            (std::ranges::find(site.zones, zone.name) == site.zones.end() ||
                countMachinesInZone(site) != countMachinesInZone(before.site)))
            return reject(zone.name);
    }
    return {};
}

} // namespace

ClusterEditor::ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view)
    : m_world(world)
    , m_exercise(exercise)
    , m_fleet(fleet)
    , m_view(view)
    , m_baseline(exercise.nodes)
{
}

Status ClusterEditor::requireEditableCluster() const
{
    if (m_exercise.isCluster())
        return {};
    return fail(ErrorKind::InvalidInput,
        "you can add, move and remove nodes only in a cluster of your own, not in an exercise");
}

/// Reconfigures the existing nodes to match `specs`. Also updates m_baseline, the reference copy used to detect the
/// user's edits. Only unedited files and flags are updated in that copy, so that they do not show as modified.
Status ClusterEditor::applyNodeSpecs(const std::vector<NodeSpec>& specs, Actor by)
{
    for (const NodeSpec& spec : specs) {
        const auto* current = m_exercise.node(spec.name);
        const auto baseline = findNodeByName(m_baseline, spec.name);
        if (!current || baseline == m_baseline.end())
            continue;
        for (const auto& [path, text] : spec.files) {
            if (current->files.at(path) == baseline->files.at(path))
                baseline->files[path] = text;
        }
        if (current->arguments == baseline->arguments)
            baseline->arguments = spec.arguments;
        HALAB_TRY(m_fleet.applySpec(spec, by));
    }
    m_view.rebuildLinks();
    return {};
}

ClusterDesign ClusterEditor::currentDesign() const
{
    return {.title = m_exercise.title, .site = m_exercise.site, .nodes = m_exercise.nodes};
}

DesignConstraints ClusterEditor::constraints() const
{
    DesignConstraints out;
    for (const auto& [name, node] : m_removedSpecs)
        out.formerNodes.push_back(node);
    for (const auto& name : m_world.hostNames())
        out.hostNames.insert(name);
    for (const MachineSpec& machine : m_exercise.site.machines)
        if (m_fleet.isOff(machine.name))
            out.unavailableMachines.insert(machine.name);
    return out;
}

Status ClusterEditor::retireNode(const NodeSpec& node, Actor by)
{
    if (m_fleet.find(node.name)->node)
        m_removedWhileDown.erase(node.name);
    else
        m_removedWhileDown.insert(node.name);
    m_fleet.recordNodeEvent(node.name, kind::nodeRemoved, by);
    m_removedSpecs[node.name] = node;
    std::erase_if(m_baseline, [&](const NodeSpec& baseline) { return baseline.name == node.name; });
    if (m_fleet.isUp(node.name))
        return m_fleet.stop(node.name, by);
    return m_fleet.find(node.name)->state == NodeState::Paused ? m_fleet.kill(node.name, by) : Status{};
}

Result<std::string> ClusterEditor::addNode(NodeKind kind, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    const auto node = makeNewNode(currentDesign(), constraints(), [kind](const auto& knownNodes, const auto& reserved) {
        return makeAdditionalNode(knownNodes, kind, reserved);
    });
    HALAB_TRY(node);
    const auto name = node->name;
    auto wanted = withNodeAdded(m_exercise.nodes, *node);
    HALAB_TRY(wanted);
    if (kind == NodeKind::Receiver)
        m_receiverAdditions[name] = {.before = m_exercise.nodes, .after = *wanted};
    m_exercise.nodes.push_back(wanted->back());
    m_baseline.push_back(wanted->back());
    m_fleet.syncNodes(m_exercise, m_removedSpecs);
    m_fleet.recordNodeEvent(name, kind::nodeAdded, by);
    if (const auto started = m_fleet.start(name, by); !started) {
        (void)removeNode(name, by);
        return tl::unexpected(started.error());
    }
    HALAB_TRY(applyNodeSpecs(*wanted, by));
    return name;
}

Status ClusterEditor::removeNode(const std::string& node, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    const auto spec = findNodeByName(m_exercise.nodes, node);
    if (spec == m_exercise.nodes.end())
        return fail(ErrorKind::NotFound, "there is no node “" + node + "” in this cluster");
    const auto added = m_receiverAdditions.find(node);
    const bool isJustAdded =
        added != m_receiverAdditions.end() && areNodesUnchanged(m_exercise.nodes, added->second.after);
    const auto wanted =
        isJustAdded ? Result<std::vector<NodeSpec>>(added->second.before) : withNodeRemoved(m_exercise.nodes, node);
    HALAB_TRY(wanted);
    MembershipChange removed{.nodeIndex = static_cast<std::size_t>(spec - m_exercise.nodes.begin()),
        .before = m_exercise.nodes,
        .after = *wanted};
    HALAB_TRY(retireNode(*spec, by));
    m_removals[node] = std::move(removed);
    m_exercise.nodes.erase(spec);
    m_fleet.syncNodes(m_exercise, m_removedSpecs);
    return applyNodeSpecs(*wanted, by);
}

/// Returns the spec with which to restore the removed node `node`. Its configuration is adapted to the nodes that were
/// added or removed since then. `nodesAtRemoval` is the cluster just before the removal.
Result<NodeSpec> ClusterEditor::specForRestoredNode(const std::string& node, std::vector<NodeSpec> nodesAtRemoval) const
{
    const auto before = nodesAtRemoval;
    for (const NodeSpec& other : m_exercise.nodes) {
        if (findNodeByName(nodesAtRemoval, other.name) != nodesAtRemoval.end())
            continue;
        auto more = withNodeAdded(nodesAtRemoval, other);
        HALAB_TRY(more);
        nodesAtRemoval = std::move(*more);
    }
    for (const NodeSpec& other : before) {
        if (other.name == node || m_exercise.node(other.name))
            continue;
        auto fewer = withNodeRemoved(nodesAtRemoval, other.name);
        HALAB_TRY(fewer);
        nodesAtRemoval = std::move(*fewer);
    }
    return *findNodeByName(nodesAtRemoval, node);
}

Status ClusterEditor::restoreNode(const std::string& node, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    const auto found = m_removals.find(node);
    if (found == m_removals.end())
        return fail(ErrorKind::NotFound, "“" + node + "” was not removed from this cluster");
    const auto removed = found->second;
    // If the other nodes are unchanged since the removal, restore their previous configuration exactly.
    const bool isUntouched = areNodesUnchanged(m_exercise.nodes, removed.after);
    const auto updatedSpec = specForRestoredNode(node, removed.before);
    HALAB_TRY(updatedSpec);
    auto wanted =
        isUntouched ? Result<std::vector<NodeSpec>>(removed.before) : withNodeAdded(m_exercise.nodes, *updatedSpec);
    HALAB_TRY(wanted);
    auto spec = *findNodeByName(*wanted, node);
    spec.files = m_removedSpecs.at(node).files; // the files on its disk; the updated ones are written below
    const auto index = std::min(removed.nodeIndex, m_exercise.nodes.size());
    m_exercise.nodes.insert(m_exercise.nodes.begin() + static_cast<std::ptrdiff_t>(index), spec);
    m_baseline.push_back(spec);
    m_exercise.site = m_exercise.site.completedBy(m_exercise.nodes); // its machine may have been removed
    m_fleet.syncNodes(m_exercise, m_removedSpecs);
    m_removals.erase(found);
    m_removedSpecs.erase(node);
    m_fleet.recordNodeEvent(node, kind::nodeRestored, by);
    HALAB_TRY(applyNodeSpecs(*wanted, by));
    return m_removedWhileDown.erase(node) > 0 ? Status{} : m_fleet.startWhenPowered(node, by);
}

Result<std::string> ClusterEditor::redesign(const DesignEdit& change, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    if (change.verb == DesignEdit::undo || change.verb == DesignEdit::redo) {
        HALAB_TRY(change.verb == DesignEdit::undo ? replayChange(m_undoStack, m_redoStack, by)
                                                  : replayChange(m_redoStack, m_undoStack, by));
        return std::string();
    }
    const auto before = currentDesign();
    auto after = before;
    auto name = applyDesignEdit(after, change, constraints());
    HALAB_TRY(name);
    HALAB_TRY(applyDesign(after, by));
    m_redoStack.clear();
    m_undoStack.emplace_back(std::move(after), before);
    if (m_undoStack.size() > undoDepthMax)
        m_undoStack.erase(m_undoStack.begin());
    return name;
}

Status ClusterEditor::replayChange(std::vector<DesignChange>& from, std::vector<DesignChange>& to, Actor by)
{
    if (from.empty())
        return fail(ErrorKind::InvalidInput, "there is no change of machines or zones to undo");
    const auto design = from.back().applyTo(currentDesign());
    HALAB_TRY(design);
    HALAB_TRY(applyDesign(*design, by));
    to.push_back(from.back().reversed());
    from.pop_back();
    return {};
}

Status ClusterEditor::applyDesign(const ClusterDesign& design, Actor by)
{
    HALAB_TRY(checkFaultySitePartsUnchanged(m_fleet.site(), m_exercise, design.site, design.nodes));
    const auto restarts = findNodesToRestart(m_exercise.nodes, design.nodes);
    m_exercise.title = design.title;
    m_exercise.site = design.site;
    const auto added = applyMembership(design.nodes, by);
    for (const NodeSpec& node : design.nodes)
        if (node.machine != m_exercise.node(node.name)->machine)
            m_fleet.recordNodeEvent(node.name, kind::nodeMoved, by);
    HALAB_TRY(applyNodeSpecs(design.nodes, by));
    m_fleet.syncSite();
    if (!added.empty())
        m_fleet.syncAddresses(added);
    // The edit stands even if a node does not start. Its card shows the error.
    for (const NodeSpec& node : design.nodes) {
        if (added.contains(node.name) && m_removedWhileDown.erase(node.name) == 0)
            (void)m_fleet.startWhenPowered(node.name, by);
        else if (restarts.contains(node.name) && m_fleet.isUp(node.name))
            (void)m_fleet.restart(node.name, by);
    }
    return {};
}

std::set<std::string> ClusterEditor::applyMembership(const std::vector<NodeSpec>& specs, Actor by)
{
    if (std::ranges::equal(m_exercise.nodes, specs, {}, &NodeSpec::name, &NodeSpec::name))
        return {};
    for (const NodeSpec& node : m_exercise.nodes) {
        if (std::ranges::count(specs, node.name, &NodeSpec::name) > 0)
            continue;
        (void)retireNode(node, by);
        // A renamed node publishes the same ports, so they must be free at once.
        if (!node.publish.empty() && std::ranges::count(specs, node.publish, &NodeSpec::publish) > 0)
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
            nodes.back().files = former->second.files; // the files on its disk; applyNodeSpecs() updates them
            restored.insert(spec.name);
        }
        m_baseline.push_back(nodes.back());
    }
    m_exercise.nodes = std::move(nodes);
    m_fleet.syncNodes(m_exercise, m_removedSpecs);
    for (const std::string& name : added) {
        m_removedSpecs.erase(name);
        m_removals.erase(name);
        m_fleet.recordNodeEvent(name, restored.contains(name) ? kind::nodeRestored : kind::nodeAdded, by);
    }
    return added;
}

NodeSettings ClusterEditor::settings(const std::string& node) const
{
    NodeSettings out;
    const auto* current = m_exercise.node(node);
    const auto baseline = std::ranges::find(m_baseline, node, &NodeSpec::name);
    if (!current || baseline == m_baseline.end())
        return out;
    for (const auto& [path, text] : current->files)
        out.files.push_back({.path = path, .text = text, .given = baseline->files.at(path)});
    out.flags = current->arguments;
    out.givenFlags = baseline->arguments;
    return out;
}

void ClusterEditor::addToBaseline(const LabCommand& command)
{
    const auto isTargetNode = [&](const NodeSpec& node) { return node.name == command.node; };
    const auto baseline = std::ranges::find_if(m_baseline, isTargetNode);
    const auto* current = m_exercise.node(command.node);
    if (!current || baseline == m_baseline.end())
        return;
    if (!command.file.empty())
        baseline->files[command.file] = current->files.at(command.file);
    if (!command.flags.empty())
        baseline->arguments = current->arguments;
}

} // namespace halab::lab
