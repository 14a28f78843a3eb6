#include "lab/live/cluster_editor.h"

#include "cluster/design/design.h"
#include "cluster/design/growth.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/fleet.h"
#include "lab/live/session_view.h"

#include <algorithm>

namespace halab::lab {

namespace session_cluster_detail {

constexpr std::size_t nodesMax = 60; ///< Limit for a cluster that runs on one computer.

auto named(std::vector<NodeSpec>& nodes, const std::string& name)
{
    return std::ranges::find(nodes, name, &NodeSpec::name);
}

/// Returns true if both lists have the same nodes, with equal files, arguments and machines. The order is ignored.
bool areAsLeft(const std::vector<NodeSpec>& now, const std::vector<NodeSpec>& left)
{
    return now.size() == left.size() && std::ranges::all_of(now, [&](const NodeSpec& one) {
        const auto was = std::ranges::find(left, one.name, &NodeSpec::name);
        return was != left.end() && was->files == one.files && was->arguments == one.arguments &&
            was->machine == one.machine;
    });
}

/// Picks the safest running machine for a new Prometheus or Alertmanager. Returns an empty string for other node kinds,
/// or if the cluster has no machines.
std::string machineFor(NodeKind kind, const Exercise& exercise, const Fleet& fleet)
{
    const bool isServer = kind == NodeKind::Prometheus || kind == NodeKind::Alertmanager;
    Site site = isServer ? exercise.site : Site{};
    std::erase_if(site.machines, [&](const MachineSpec& one) { return fleet.isOff(one.name); });
    return safestMachine(site, exercise.nodes, kind);
}

constexpr std::size_t undoneMax = 100;

/// Rejects a new layout (`site` and `nodes`) that removes a switched-off or cut-off machine or zone, or changes what it
/// contains.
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

} // namespace session_cluster_detail

ClusterEditor::ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view)
    : m_world(world)
    , m_exercise(exercise)
    , m_fleet(fleet)
    , m_view(view)
    , m_given(exercise.nodes)
{
}

Status ClusterEditor::checkCluster() const
{
    if (m_exercise.isCluster())
        return {};
    return fail(ErrorKind::InvalidInput,
        "you can add, move and remove nodes only in a cluster of your own, not in an exercise");
}

/// Applies the new specs to the existing nodes. Files and flags that the user has not edited are updated in the
/// baseline too, so they do not show as modified.
Status ClusterEditor::rearrange(const std::vector<NodeSpec>& wanted, Actor by)
{
    for (const NodeSpec& one : wanted) {
        const auto* now = m_exercise.node(one.name);
        const auto given = session_cluster_detail::named(m_given, one.name);
        if (!now || given == m_given.end())
            continue;
        for (const auto& [path, text] : one.files) {
            if (now->files.at(path) == given->files.at(path))
                given->files[path] = text;
        }
        if (now->arguments == given->arguments)
            given->arguments = one.arguments;
        HALAB_TRY(m_fleet.rearrange(one, by));
    }
    m_view.rewireAll();
    return {};
}

Result<std::string> ClusterEditor::addNode(NodeKind kind, Actor by)
{
    HALAB_TRY(checkCluster());
    if (m_exercise.nodes.size() >= session_cluster_detail::nodesMax)
        return fail(ErrorKind::Limit,
            "the cluster already has " + std::to_string(m_exercise.nodes.size()) +
                " nodes, which is the limit for one machine");
    std::set<std::string> taken;
    for (const auto& name : m_world.hostNames())
        taken.insert(name);
    taken.insert(m_exercise.site.zones.begin(), m_exercise.site.zones.end());
    for (const MachineSpec& machine : m_exercise.site.machines)
        taken.insert(machine.name);
    std::vector<NodeSpec> all; // includes removed nodes, whose ports stay reserved
    all.reserve(m_away.size() + m_exercise.nodes.size());
    for (const auto& [name, away] : m_away)
        all.push_back(away);
    all.insert(all.end(), m_exercise.nodes.begin(), m_exercise.nodes.end());
    auto node = furtherNode(all, kind, taken);
    node.machine = session_cluster_detail::machineFor(kind, m_exercise, m_fleet);
    const auto name = node.name;
    auto wanted = grown(m_exercise.nodes, std::move(node));
    HALAB_TRY(wanted);
    if (kind == NodeKind::Receiver)
        m_added[name] = {.before = m_exercise.nodes, .after = *wanted};
    m_exercise.nodes.push_back(wanted->back());
    m_given.push_back(wanted->back());
    m_fleet.follow(m_exercise, m_away);
    m_fleet.tell(name, kind::nodeAdded, by);
    if (const auto started = m_fleet.start(name, by); !started) {
        (void)removeNode(name, by);
        return tl::unexpected(started.error());
    }
    HALAB_TRY(rearrange(*wanted, by));
    return name;
}

Status ClusterEditor::removeNode(const std::string& node, Actor by)
{
    HALAB_TRY(checkCluster());
    const auto spec = session_cluster_detail::named(m_exercise.nodes, node);
    if (spec == m_exercise.nodes.end())
        return fail(ErrorKind::NotFound, "there is no node “" + node + "” in this cluster");
    const auto added = m_added.find(node);
    const bool isJustAdded =
        added != m_added.end() && session_cluster_detail::areAsLeft(m_exercise.nodes, added->second.after);
    const auto wanted =
        isJustAdded ? Result<std::vector<NodeSpec>>(added->second.before) : parted(m_exercise.nodes, node);
    HALAB_TRY(wanted);
    Removed removed{.place = static_cast<std::size_t>(spec - m_exercise.nodes.begin()),
        .wasUp = m_fleet.find(node)->node != nullptr,
        .before = m_exercise.nodes,
        .after = *wanted};
    m_fleet.tell(node, kind::nodeRemoved, by);
    if (m_fleet.isUp(node))
        HALAB_TRY(m_fleet.stop(node, by));
    else if (m_fleet.find(node)->state == NodeState::Paused)
        HALAB_TRY(m_fleet.kill(node, by));
    m_away[node] = *spec;
    m_removed[node] = std::move(removed);
    m_exercise.nodes.erase(spec);
    std::erase_if(m_given, [&](const NodeSpec& one) { return one.name == node; });
    m_fleet.follow(m_exercise, m_away);
    return rearrange(*wanted, by);
}

/// Returns the spec of a removed node, updated for the nodes that were added or removed in its absence.
Result<NodeSpec> ClusterEditor::whatItMissed(const std::string& node, std::vector<NodeSpec> past) const
{
    const auto before = past;
    for (const NodeSpec& one : m_exercise.nodes) {
        if (session_cluster_detail::named(past, one.name) != past.end())
            continue;
        auto more = grown(past, one);
        HALAB_TRY(more);
        past = std::move(*more);
    }
    for (const NodeSpec& one : before) {
        if (one.name == node || m_exercise.node(one.name))
            continue;
        auto fewer = parted(past, one.name);
        HALAB_TRY(fewer);
        past = std::move(*fewer);
    }
    return *session_cluster_detail::named(past, node);
}

Status ClusterEditor::restoreNode(const std::string& node, Actor by)
{
    HALAB_TRY(checkCluster());
    const auto found = m_removed.find(node);
    if (found == m_removed.end())
        return fail(ErrorKind::NotFound, "“" + node + "” was not removed from this cluster");
    const auto removed = found->second;
    // If the other nodes are unchanged since the removal, restore their previous configuration exactly.
    const bool isUntouched = session_cluster_detail::areAsLeft(m_exercise.nodes, removed.after);
    const auto itself = whatItMissed(node, removed.before);
    HALAB_TRY(itself);
    auto wanted = isUntouched ? Result<std::vector<NodeSpec>>(removed.before) : grown(m_exercise.nodes, *itself);
    HALAB_TRY(wanted);
    auto spec = *session_cluster_detail::named(*wanted, node);
    spec.files = m_away.at(node).files; // the files on its disk; the updated ones are written below
    const auto place = std::min(removed.place, m_exercise.nodes.size());
    m_exercise.nodes.insert(m_exercise.nodes.begin() + static_cast<std::ptrdiff_t>(place), spec);
    m_given.push_back(spec);
    m_exercise.site = m_exercise.site.completedBy(m_exercise.nodes); // its machine may have been removed
    m_fleet.follow(m_exercise, m_away);
    m_removed.erase(found);
    m_away.erase(node);
    m_fleet.tell(node, kind::nodeRestored, by);
    HALAB_TRY(rearrange(*wanted, by));
    return removed.wasUp ? m_fleet.startSoon(node, by) : Status{};
}

Result<std::string> ClusterEditor::redesign(const Redesign& change, Actor by)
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
    HALAB_TRY(session_cluster_detail::checkUntouched(m_fleet.site(), m_exercise, site, nodes));
    if (isUndo)
        m_designs.pop_back();
    else
        m_designs.push_back(before);
    if (m_designs.size() > session_cluster_detail::undoneMax)
        m_designs.erase(m_designs.begin());
    m_exercise.site = std::move(site);
    for (const NodeSpec& node : nodes)
        if (node.machine != before.seats.at(node.name).first)
            m_fleet.tell(node.name, kind::nodeMoved, by);
    HALAB_TRY(rearrange(nodes, by));
    m_fleet.followSite();
    return name;
}

NodeSettings ClusterEditor::settings(const std::string& node) const
{
    NodeSettings out;
    const auto* now = m_exercise.node(node);
    const auto given = std::ranges::find(m_given, node, &NodeSpec::name);
    if (!now || given == m_given.end())
        return out;
    for (const auto& [path, text] : now->files)
        out.files.push_back({.path = path, .text = text, .given = given->files.at(path)});
    out.flags = now->arguments;
    out.givenFlags = given->arguments;
    return out;
}

void ClusterEditor::addToBaseline(const LabCommand& command)
{
    const auto isIt = [&](const NodeSpec& node) { return node.name == command.node; };
    const auto given = std::ranges::find_if(m_given, isIt);
    const auto* now = m_exercise.node(command.node);
    if (!now || given == m_given.end())
        return;
    if (!command.file.empty())
        given->files[command.file] = now->files.at(command.file);
    if (!command.flags.empty())
        given->arguments = now->arguments;
}

} // namespace halab::lab
