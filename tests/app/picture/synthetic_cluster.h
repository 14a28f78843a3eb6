#pragma once

// Builds synthetic cluster snapshots of any size, for tests of the topology view.

#include "app/sample_snapshot.h"

#include <algorithm>
#include <string>

namespace halab::test {

/// The numbers of nodes, machines and zones that makeClusterSnapshot() generates.
struct SyntheticClusterSpec {
    int prometheus = 2, alertmanagers = 2, targets = 1;
    /// The numbers of machines and zones. Servers are assigned round-robin to machines, and machines to zones.
    int machines = 0, zones = 0;
    int jobs = 1, receivers = 1, stores = 0;
    bool hasPlacedTargets = false; ///< if true, each target gets its own machine
    std::string prefix = {}; ///< prepended to every node, machine and zone name
};

/// Returns a fully connected, running cluster in which every Prometheus has one firing alert.
inline lab::Snapshot makeClusterSnapshot(const SyntheticClusterSpec& size)
{
    using lab::LinkLayer;
    using lab::NodeKind;
    lab::Snapshot out;
    out.guide.isCluster = true;
    const auto makeName = [&](const char* stem, int i) { return size.prefix + stem + "-" + std::to_string(i + 1); };
    const auto addMachine = [&](const std::string& name, int i) {
        out.site.machines.push_back({.name = name, .zone = size.zones > 0 ? makeName("zone", i % size.zones) : ""});
    };
    for (int i = 0; i < size.zones; ++i)
        out.site.zones.push_back({.name = makeName("zone", i)});
    for (int i = 0; i < size.machines; ++i)
        addMachine(makeName("machine", i), i);
    const auto add = [&](const char* stem, NodeKind kind, int count, int firstMachine = -1) {
        for (int i = 0; i < count; ++i) {
            auto& node =
                out.nodes.emplace_back(sampleNode(makeName(stem, i).c_str(), kind, lab::NodeState::Running, "ready"));
            if (firstMachine >= 0 && size.machines > 0)
                node.machine = makeName("machine", (firstMachine + i) % size.machines);
            if (kind == NodeKind::Target && size.hasPlacedTargets)
                addMachine(node.machine = makeName("host", i), i / size.jobs);
            node.members = node.membersExpected = kind == NodeKind::Alertmanager ? count : 0;
            node.position = kind == NodeKind::Alertmanager ? i : -1;
            node.alertsFiring = kind == NodeKind::Prometheus ? 1 : 0;
            node.badge = kind == NodeKind::Prometheus ? "1 firing" : "";
            node.badgeKind = kind == NodeKind::Prometheus ? "alert" : "";
        }
    };
    add("app", NodeKind::Target, size.targets);
    add("prometheus", NodeKind::Prometheus, size.prometheus, 0);
    add("store", NodeKind::Store, size.stores);
    add("alertmanager", NodeKind::Alertmanager, size.alertmanagers, size.prometheus);
    add("webhook", NodeKind::Receiver, size.receivers);
    for (auto source = std::size_t(size.targets); source < out.nodes.size(); ++source) {
        const auto& from = out.nodes[source];
        int index = 0;
        for (const auto& to : out.nodes) {
            const auto job = "service-" + std::to_string(index++ % size.jobs + 1);
            const auto link = [&](NodeKind fromKind, NodeKind toKind, LinkLayer layer) {
                if (from.kind == fromKind && to.kind == toKind && &from != &to)
                    out.links.push_back({.from = from.name, .to = to.name, .layer = layer, .job = job});
            };
            for (const auto kind : {NodeKind::Target, NodeKind::Prometheus, NodeKind::Alertmanager})
                link(NodeKind::Prometheus, kind, LinkLayer::Scrape);
            link(NodeKind::Prometheus, NodeKind::Store, LinkLayer::Write);
            link(NodeKind::Prometheus, NodeKind::Alertmanager, LinkLayer::Alert);
            link(NodeKind::Alertmanager, NodeKind::Alertmanager, LinkLayer::Gossip);
            link(NodeKind::Alertmanager, NodeKind::Receiver, LinkLayer::Notification);
        }
    }
    return out;
}

inline lab::NodeView& nodeOf(lab::Snapshot& cluster, const std::string& name)
{
    return *std::ranges::find(cluster.nodes, name, &lab::NodeView::name);
}

/// Marks all links between the two nodes as cut, in both directions.
inline void cutLinks(lab::Snapshot& cluster, const std::string& firstNode, const std::string& secondNode)
{
    for (auto& link : cluster.links)
        if (std::minmax(link.from, link.to) == std::minmax(firstNode, secondNode)) {
            link.cut = true;
            link.fault = "cut by you, 00:24";
        }
}

/// Powers off the zone at index `zone` if `isOff`; otherwise cuts its links to the rest of the cluster.
inline void failZone(lab::Snapshot& cluster, std::size_t zone, bool isOff)
{
    auto& lost = cluster.site.zones[zone];
    (isOff ? lost.isOff : lost.isCutOff) = true;
    const auto isInZone = [&](const std::string& node) {
        const auto machine =
            std::ranges::find(cluster.site.machines, nodeOf(cluster, node).machine, &lab::MachineView::name);
        return machine != cluster.site.machines.end() && machine->zone == lost.name;
    };
    for (auto& machine : cluster.site.machines)
        machine.isOff = machine.isOff || (isOff && machine.zone == lost.name);
    for (auto& node : cluster.nodes)
        if (isOff && isInZone(node.name)) {
            node.state = lab::NodeState::Killed;
            node.stateText = "off";
            node.badge.clear();
        }
    for (auto& link : cluster.links)
        link.cut = link.cut || (!isOff && isInZone(link.from) != isInZone(link.to));
}

} // namespace halab::test
