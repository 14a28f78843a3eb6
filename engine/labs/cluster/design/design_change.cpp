// DesignChange, and the restarts that a change needs.

#include "cluster/design/cluster_design.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/wiring.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

DesignChange::DesignChange(ClusterDesign before, ClusterDesign after)
    : m_before(std::move(before))
    , m_after(std::move(after))
{
    for (NodeSpec& node : m_before.nodes) {
        auto* other = findNodeByName(m_after.nodes, node.name);
        if (!other)
            continue;
        std::erase_if(node.files, [&](const auto& file) {
            const auto same = other->files.find(file.first);
            return same != other->files.end() && same->second == file.second && other->files.erase(file.first) > 0;
        });
        node.originalFiles = other->originalFiles = {};
    }
}

ClusterDesign DesignChange::applyTo(ClusterDesign current) const
{
    std::erase_if(current.nodes, [&](const NodeSpec& node) {
        return findNodeByName(m_before.nodes, node.name) && !findNodeByName(m_after.nodes, node.name);
    });
    for (const NodeSpec& after : m_after.nodes) {
        const auto* before = findNodeByName(m_before.nodes, after.name);
        auto* node = findNodeByName(current.nodes, after.name);
        if (!before && !node)
            current.nodes.push_back(after);
        if (!before || !node)
            continue;
        node->machine = after.machine;
        node->mayShareMachine = after.mayShareMachine;
        node->blocked = after.blocked;
        node->sources = after.sources;
        if (before->arguments != after.arguments)
            node->arguments = after.arguments;
        for (const auto& [path, text] : before->files)
            node->files.erase(path);
        for (const auto& [path, text] : after.files)
            node->files[path] = text;
        node->originalFiles = node->files;
    }
    if (!std::ranges::equal(m_before.nodes, m_after.nodes, {}, &NodeSpec::name, &NodeSpec::name))
        std::ranges::stable_sort(current.nodes, {},
            [&](const NodeSpec& node) { return std::ranges::find(m_after.nodes, node.name, &NodeSpec::name); });
    current.title = m_after.title;
    current.site = m_after.site.completedBy(current.nodes);
    return current;
}

std::set<std::string> findNodesToRestart(const std::vector<NodeSpec>& before, const std::vector<NodeSpec>& after)
{
    const auto flagsWithoutPeers = [](NodeSpec node) {
        setFlagValues(node, clusterPeerFlag, {});
        return node.arguments;
    };
    const auto oldGroups = peerGroupsOf(before), newGroups = peerGroupsOf(after);
    std::set<std::string> out;
    for (const NodeSpec& node : after) {
        const auto* old = findNodeByName(before, node.name);
        if (!old)
            continue;
        // Members learn of an added or removed node by gossip. But they keep reconnecting to a running former peer.
        const bool hasOtherPeers = std::ranges::any_of(after, [&](const NodeSpec& other) {
            return oldGroups.contains(other.name) &&
                (oldGroups.at(other.name) == oldGroups.at(node.name)) !=
                (newGroups.at(other.name) == newGroups.at(node.name));
        });
        if (hasOtherPeers || old->kind != node.kind || flagsWithoutPeers(*old) != flagsWithoutPeers(node))
            out.insert(node.name);
    }
    return out;
}

} // namespace halab::lab
