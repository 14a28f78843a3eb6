// A cluster from numbers.

#include "analysis/cluster/cluster.h"
#include "cluster/design/design.h"
#include "cluster/design/growth.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace build_detail {

using lab::NodeKind, lab::NodeSpec;

/// One after the other, so that each is told to those that are there.
void add(std::vector<NodeSpec>& nodes, NodeKind kind, int count)
{
    for (int i = 0; i < std::clamp(count, 1, clusterCountMax); ++i)
        if (auto more = lab::grown(nodes, lab::furtherNode(nodes, kind, {})))
            nodes = std::move(*more);
}

/// In lab.yaml, as the chapter's labs have them.
constexpr std::array order{NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Receiver, NodeKind::Target};

/// The same list for all, itself included, as people write it.
void nameAllPeers(std::vector<NodeSpec>& nodes)
{
    std::vector<std::string> peers;
    for (const NodeSpec& node : nodes)
        if (node.kind == NodeKind::Alertmanager)
            peers.push_back(node.name + ":9094");
    for (NodeSpec& node : nodes)
        if (node.kind == NodeKind::Alertmanager && peers.size() > 1)
            node.arguments = lab::withFlags(node.arguments, {{"cluster.peer", peers}});
}

/// Replicas stand as far from each other as the machines and zones let them.
lab::Site spread(std::vector<NodeSpec>& nodes, const ClusterCounts& counts)
{
    lab::Site site;
    const int machines = std::clamp(counts.machines, 0, clusterMachinesMax), zones = std::min(counts.zones, machines);
    for (int i = 0; zones > 1 && i < std::min(zones, clusterCountMax); ++i)
        (void)lab::redesign(site, nodes, {.verb = lab::Redesign::addZone});
    for (int i = 0; i < machines; ++i)
        (void)lab::redesign(site, nodes, {.verb = lab::Redesign::addMachine});
    for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
        std::vector<std::string> chosen;
        for (NodeSpec& node : nodes)
            if (node.kind == kind)
                chosen.push_back(node.machine = lab::safestMachine(site, nodes, kind));
        std::ranges::sort(
            chosen, {}, [&](const std::string& name) { return site.machine(name); }); // the first on the first
        auto next = chosen.begin();
        for (NodeSpec& node : nodes)
            if (node.kind == kind)
                node.machine = *next++;
    }
    return site;
}

/// The workshop's, and shorter ones for a lesson. An interval has to be longer than the turn of the last member.
std::string timings(int members)
{
    const int turns = std::clamp(members, 1, clusterCountMax) - 1;
    const auto interval = [turns](int least, int turn) {
        return std::to_string(std::max(least, (turns + 1) * turn)) + "s";
    };
    const std::string path = "      /etc/alertmanager/alertmanager.yml: ";
    const std::string workshop =
        turns < 4 ? " {}\n" : "\n    files:\n" + path + "{route.group_interval: " + interval(60, 15) + "}\n";
    return "timings: # the first one is the default\n  workshop:" + workshop +
        R"(  classroom: # the same, with less waiting
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 2s, global.scrape_timeout: 1s, global.evaluation_interval: 2s}
      /etc/prometheus/rules.yml: {groups.0.rules.0.for: 4s}
)" + path +
        "{route.group_wait: 2s, route.group_interval: " + interval(6, 3) + R"(}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}
)";
}

} // namespace build_detail

ClusterFiles buildCluster(const ClusterCounts& counts)
{
    using namespace build_detail;
    std::vector<NodeSpec> nodes{lab::workshopNode(NodeKind::Receiver, {})};
    add(nodes, NodeKind::Target, counts.targets);
    add(nodes, NodeKind::Alertmanager, counts.alertmanagers);
    add(nodes, NodeKind::Prometheus, counts.prometheus);
    nameAllPeers(nodes);
    std::ranges::stable_sort(nodes, {}, [](const NodeSpec& node) { return std::ranges::find(order, node.kind); });
    const lab::ClusterHead head{
        .title = lab::workshopTitle, .timings = timings(counts.alertmanagers), .site = spread(nodes, counts)};
    return {.files = lab::labFiles(head, nodes), .notes = {}};
}

Status writeCluster(Disk& disk, const std::string& folder, const ClusterFiles& files)
{
    return disk.apply(FileChanges::inFolder(folder, files.files));
}

} // namespace halab::deploy
