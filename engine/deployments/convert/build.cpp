// Builds the lab folder of a cluster from node counts.

#include "cluster/design/cluster_scaling.h"
#include "cluster/design/design.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/node_rename.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "convert/cluster.h"
#include "host/private_files.h"
#include "settings/severities.h"

#include <algorithm>
#include <array>

namespace halab::convert {

namespace {

using lab::NodeKind, lab::NodeSpec;

/// Adds `count` nodes of `kind` to `nodes`. They are added one at a time, so that each new node is entered in the
/// configurations of the nodes before it.
void addWorkshopNodes(std::vector<NodeSpec>& nodes, NodeKind kind, int count)
{
    for (int i = 0; i < std::clamp(count, 1, clusterCountMax); ++i)
        if (auto extended = lab::withNodeAdded(nodes, lab::makeAdditionalNode(nodes, kind, {})))
            nodes = std::move(*extended);
}

/// The order in which a generated lab.yaml lists the kinds of node. It matches the labs in the course's workshop
/// chapter.
constexpr std::array nodeKindOrder{NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Receiver, NodeKind::Target};

/// Gives every Alertmanager the same peer list, including itself, as is common practice.
void setFullPeerLists(std::vector<NodeSpec>& nodes)
{
    std::vector<std::string> peers;
    for (const NodeSpec& node : nodes)
        if (node.kind == NodeKind::Alertmanager)
            peers.push_back(node.name + ":9094");
    for (NodeSpec& node : nodes)
        if (node.kind == NodeKind::Alertmanager && peers.size() > 1)
            node.arguments = lab::withFlags(node.arguments, {{"cluster.peer", peers}});
}

/// Creates the machines and zones that `counts` asks for, and returns them. Spreads the Prometheus and Alertmanager
/// replicas in `nodes` over them as widely as possible.
lab::Site spreadOverMachines(std::vector<NodeSpec>& nodes, const ClusterCounts& counts)
{
    lab::Site site;
    const int machines = std::clamp(counts.machines, 0, clusterMachinesMax), zones = std::min(counts.zones, machines);
    for (int i = 0; zones > 1 && i < std::min(zones, clusterCountMax); ++i)
        (void)lab::applySiteEdit(site, nodes, {.verb = lab::DesignEdit::addZone});
    for (int i = 0; i < machines; ++i)
        (void)lab::applySiteEdit(site, nodes, {.verb = lab::DesignEdit::addMachine});
    for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
        std::vector<std::string> chosen;
        for (NodeSpec& node : nodes)
            if (node.kind == kind)
                chosen.push_back(node.machine = lab::safestMachine(site, nodes, kind));
        std::ranges::sort(
            // The first node goes on the first machine.
            chosen, {}, [&](const std::string& name) { return site.machine(name); });
        auto next = chosen.begin();
        for (NodeSpec& node : nodes)
            if (node.kind == kind)
                node.machine = *next++;
    }
    return site;
}

/// Returns the `timings` section of lab.yaml for a cluster of `members` Alertmanagers. It has two presets: "workshop"
/// and the faster "classroom". In both, group_interval must be longer than the last Alertmanager's peer wait.
std::string formatTimingsYaml(int members)
{
    const int lastPosition = std::clamp(members, 1, clusterCountMax) - 1;
    const auto interval = [lastPosition](int secondsMin, int peerTimeoutSeconds) {
        return std::to_string(std::max(secondsMin, (lastPosition + 1) * peerTimeoutSeconds)) + "s";
    };
    const std::string path = "      /etc/alertmanager/alertmanager.yml: ";
    return "timings: # the first one is the default\n  workshop:\n    files:\n" + path +
        "{route.group_wait: 10s, route.group_interval: " + (lastPosition < 4 ? "1m" : interval(60, 15)) +
        ", route.repeat_interval: 5m}\n" +
        R"(  classroom: # the same, with less waiting
    files:
      /etc/prometheus/prometheus.yml: {global.scrape_interval: 2s, global.scrape_timeout: 1s, global.evaluation_interval: 2s}
      /etc/prometheus/rules.yml: {groups.0.rules.0.for: 4s}
)" + path +
        "{route.group_wait: 2s, route.group_interval: " + interval(6, 3) + R"(, route.repeat_interval: 5m}
    args:
      alertmanager: {cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}
)";
}

} // namespace

ClusterFiles buildCluster(const ClusterCounts& counts)
{
    std::vector<NodeSpec> nodes{lab::workshopNode(NodeKind::Receiver, {})};
    addWorkshopNodes(nodes, NodeKind::Target, counts.targets);
    addWorkshopNodes(nodes, NodeKind::Alertmanager, counts.alertmanagers);
    addWorkshopNodes(nodes, NodeKind::Prometheus, counts.prometheus);
    setFullPeerLists(nodes);
    for (NodeSpec& node : nodes) {
        lab::useRealIntervals(node);
        lab::useRecommendedSettings(node);
        lab::useRealAlertLabels(node, deploy::defaultUrgentSeverity);
    }
    const std::string receiver = nodes.front().name;
    lab::renameNode(nodes, receiver, receiver); // alertmanager.yml now calls it by its node's name
    std::ranges::stable_sort(
        nodes, {}, [](const NodeSpec& node) { return std::ranges::find(nodeKindOrder, node.kind); });
    const lab::ClusterMetadata head{.title = lab::workshopTitle,
        .timingsYaml = formatTimingsYaml(counts.alertmanagers),
        .site = spreadOverMachines(nodes, counts),
        .hasRealIntervals = true};
    return {.files = lab::generateLabFiles(head, nodes), .notes = {}};
}

ClusterFiles buildEmptyCluster()
{
    const lab::ClusterMetadata head{.title = lab::workshopTitle, .timingsYaml = {}, .hasRealIntervals = true};
    return {.files = lab::generateLabFiles(head, {}), .notes = {}};
}

Status writeCluster(Disk& disk, const std::string& folder, const ClusterFiles& files)
{
    return disk.apply(makePrivateCopies(disk, folder, files.files));
}

} // namespace halab::convert
