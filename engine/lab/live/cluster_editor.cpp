#include "lab/live/cluster_editor.h"

#include "cluster/design/cluster_scaling.h"
#include "cluster/design/design.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/fleet.h"
#include "lab/live/session_view.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr std::size_t nodesMax = 60; ///< Maximum number of nodes in a cluster, because all of them run on one computer.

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

/// Picks a running machine for a new Prometheus or Alertmanager, preferring the one with the fewest nodes of that kind.
/// Returns an empty string for other node kinds, or if the cluster has no running machine.
std::string chooseMachineForNewNode(NodeKind kind, const Exercise& exercise, const Fleet& fleet)
{
    const bool isServer = kind == NodeKind::Prometheus || kind == NodeKind::Alertmanager;
    Site site = isServer ? exercise.site : Site{};
    std::erase_if(site.machines, [&](const MachineSpec& machine) { return fleet.isOff(machine.name); });
    return safestMachine(site, exercise.nodes, kind);
}

constexpr std::size_t undoDepthMax = 100;

/// Rejects edits to machines and zones that are switched off or isolated from the network. Returns an error if the new
/// layout (`site` and `nodes`) does any of the following:
/// - Removes such a machine or zone.
/// - Changes which nodes run on such a machine.
/// - Changes the number of machines in such a zone.
Status checkFaultySitePartsUnchanged(
    const SiteView& currentSite, const Exercise& before, const Site& site, const std::vector<NodeSpec>& nodes)
{
    const auto reject = [](const std::string& name) {
        return fail(ErrorKind::InvalidInput, name + " is switched off or cut off. Switch it on or reconnect it first");
    };
    for (const MachineView& machine : currentSite.machines) {
        const auto hasSamePlacement = [&](const NodeSpec& a, const NodeSpec& b) {
            return (a.machine == machine.name) == (b.machine == machine.name);
        };
        if ((machine.isOff || machine.isCutOff) &&
            (site.machine(machine.name) == nullptr || !std::ranges::equal(before.nodes, nodes, hasSamePlacement)))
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

Result<std::string> ClusterEditor::addNode(NodeKind kind, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    if (m_exercise.nodes.size() >= nodesMax)
        return fail(ErrorKind::Limit,
            "the cluster already has " + std::to_string(m_exercise.nodes.size()) +
                " nodes, which is the limit for one machine");
    std::set<std::string> takenNames;
    for (const auto& name : m_world.hostNames())
        takenNames.insert(name);
    takenNames.insert(m_exercise.site.zones.begin(), m_exercise.site.zones.end());
    for (const MachineSpec& machine : m_exercise.site.machines)
        takenNames.insert(machine.name);
    std::vector<NodeSpec> knownNodes; // includes removed nodes, whose ports stay reserved
    knownNodes.reserve(m_removedSpecs.size() + m_exercise.nodes.size());
    for (const auto& [name, removedNode] : m_removedSpecs)
        knownNodes.push_back(removedNode);
    knownNodes.insert(knownNodes.end(), m_exercise.nodes.begin(), m_exercise.nodes.end());
    auto node = makeAdditionalNode(knownNodes, kind, takenNames);
    node.machine = chooseMachineForNewNode(kind, m_exercise, m_fleet);
    const auto name = node.name;
    auto wanted = withNodeAdded(m_exercise.nodes, std::move(node));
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
        .wasUp = m_fleet.find(node)->node != nullptr,
        .before = m_exercise.nodes,
        .after = *wanted};
    m_fleet.recordNodeEvent(node, kind::nodeRemoved, by);
    if (m_fleet.isUp(node))
        HALAB_TRY(m_fleet.stop(node, by));
    else if (m_fleet.find(node)->state == NodeState::Paused)
        HALAB_TRY(m_fleet.kill(node, by));
    m_removedSpecs[node] = *spec;
    m_removals[node] = std::move(removed);
    m_exercise.nodes.erase(spec);
    std::erase_if(m_baseline, [&](const NodeSpec& baseline) { return baseline.name == node; });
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
    return removed.wasUp ? m_fleet.startWhenPowered(node, by) : Status{};
}

Result<std::string> ClusterEditor::redesign(const SiteEdit& change, Actor by)
{
    HALAB_TRY(requireEditableCluster());
    const bool isUndo = change.verb == SiteEdit::undo;
    if (isUndo && m_layoutUndoStack.empty())
        return fail(ErrorKind::InvalidInput, "there is no change of machines or zones to undo");
    LayoutSnapshot before{.site = m_exercise.site, .title = m_exercise.title};
    auto nodes = m_exercise.nodes;
    for (NodeSpec& node : nodes) {
        before.placements[node.name] = {node.machine, node.mayShareMachine};
        if (isUndo && m_layoutUndoStack.back().placements.contains(node.name))
            std::tie(node.machine, node.mayShareMachine) = m_layoutUndoStack.back().placements.at(node.name);
    }
    Site site = isUndo ? m_layoutUndoStack.back().site.completedBy(nodes) : m_exercise.site;
    constexpr std::size_t titleMax = 100;
    const bool renamesCluster = change.verb == SiteEdit::rename && change.name.empty();
    if (renamesCluster && (change.to.empty() || change.to.size() > titleMax))
        return fail(ErrorKind::InvalidInput, "the name of a cluster has 1 to 100 bytes");
    auto name = isUndo || renamesCluster ? Result<std::string>(change.to) : lab::applySiteEdit(site, nodes, change);
    HALAB_TRY(name);
    HALAB_TRY(checkFaultySitePartsUnchanged(m_fleet.site(), m_exercise, site, nodes));
    if (isUndo || renamesCluster)
        m_exercise.title = isUndo ? m_layoutUndoStack.back().title : change.to;
    if (isUndo)
        m_layoutUndoStack.pop_back();
    else
        m_layoutUndoStack.push_back(before);
    if (m_layoutUndoStack.size() > undoDepthMax)
        m_layoutUndoStack.erase(m_layoutUndoStack.begin());
    m_exercise.site = std::move(site);
    for (const NodeSpec& node : nodes)
        if (node.machine != before.placements.at(node.name).first)
            m_fleet.recordNodeEvent(node.name, kind::nodeMoved, by);
    HALAB_TRY(applyNodeSpecs(nodes, by));
    m_fleet.syncSite();
    return name;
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
