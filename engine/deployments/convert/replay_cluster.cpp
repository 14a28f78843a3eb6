// Builds a cluster that replays the notification of one alert group, with settings taken from logs.

#include "base/durations.h"
#include "base/text.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "convert/cluster.h"
#include "convert/server_node.h"

#include <algorithm>

namespace halab::convert {

namespace {

std::string formatReplayConfig(const NotificationReplaySpec& spec, const lab::NodeSpec& receiver)
{
    const std::string receiverName = yaml::quoteScalar(spec.receiver);
    return "route:\n  receiver: " + receiverName + "\n  group_by: [" + joined(spec.groupBy, ", ", yaml::quoteScalar) +
        "]\n  group_wait: 2s\n  group_interval: 5m\n  repeat_interval: 4h\n\nreceivers:\n- name: " + receiverName +
        "\n  webhook_configs:\n  - url: http://" + receiver.name + ":" + std::to_string(receiver.webPort) + "/\n";
}

} // namespace

ClusterFiles buildReplayCluster(const NotificationReplaySpec& spec)
{
    std::set<std::string> taken;
    auto receiver = lab::workshopNode(lab::NodeKind::Receiver, {});
    receiver.name = lab::claimNodeName(spec.receiver, taken);
    setFlag(receiver, "answer.delay", {formatGoDuration(spec.receiverDelay)});
    std::vector<lab::NodeSpec> nodes;
    std::vector<std::string> peers;
    const auto count = std::clamp<std::size_t>(spec.alertmanagerCount, 2, clusterCountMax);
    for (std::size_t i = 1; i <= count; ++i)
        peers.push_back("alertmanager-" + std::to_string(i) + ":9094");
    const auto text = formatReplayConfig(spec, receiver);
    for (std::size_t i = 0; i < count; ++i) {
        auto& node = nodes.emplace_back(lab::workshopNode(lab::NodeKind::Alertmanager, {receiver}));
        node.name = lab::claimNodeName("alertmanager-" + std::to_string(i + 1), taken);
        node.publish = {{node.webPort, static_cast<std::uint16_t>(node.webPort + i)}};
        for (auto& [path, file] : node.files)
            file = node.originalFiles[path] = text;
        setFlag(node, "cluster.peer", peers);
        setFlag(node, "cluster.peer-timeout", {formatGoDuration(spec.peerTimeout)});
    }
    nodes.push_back(std::move(receiver));
    return {
        .files = lab::generateLabFiles({.title = "A message, played again", .timingsYaml = {}}, nodes), .notes = {}};
}

} // namespace halab::convert
