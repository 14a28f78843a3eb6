#include "drill/symmetry.h"

#include "base/text.h"
#include "cluster/nodes/wiring.h"
#include "drill/failure_effects.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::drill {

namespace {

/// Returns the settings of a node, without its names and its machine.
auto settingsOf(const lab::NodeSpec& node)
{
    return std::tie(node.kind, node.start, node.arguments, node.files, node.environment, node.webPort, node.sharesDisk,
        node.hasVolume, node.mayShareMachine, node.replay, node.unreachable);
}

/// Returns the links in a comparable form, with the nodes `first` and `second` exchanged.
auto swapLinkEnds(const std::vector<lab::LinkView>& links, const std::string& first, const std::string& second)
{
    const auto swap = [&](const std::string& node) { return node == first ? second : node == second ? first : node; };
    std::set<std::tuple<std::string, std::string, lab::LinkLayer, std::uint16_t, bool>> out;
    for (const lab::LinkView& link : links) {
        std::string from = swap(link.from), to = swap(link.to);
        if (link.layer == lab::LinkLayer::Gossip && to < from)
            std::swap(from, to);
        out.emplace(from, to, link.layer, link.wrongPort, link.areNotPeers);
    }
    return out;
}

/// Returns what rules, routes and test alerts can tell about the targets that the server `node` answers for.
auto listScrapesOf(const std::string& node, const Scenario& scenario, const ServerInventory& servers)
{
    std::multiset<std::tuple<std::string, model::Labels, Duration, bool>> out;
    for (const ServerInventory::Prometheus& server : servers.prometheus)
        for (const ServerInventory::Target& target : server.targets) {
            if (target.server != node)
                continue;
            const bool hasTestAlert =
                std::ranges::contains(scenario.alerts, target.labels.get("instance"), &DrillTestAlert::instance);
            out.emplace(
                target.job, hasTestAlert ? target.labels : target.decidingLabels, target.scrapeInterval, target.isDown);
        }
    return out;
}

/// Returns by how many seconds each test alert of the baseline fires later without `nodes`.
std::string formatFiringDelaysWithout(const DrillNodeNames& nodes, const RunResult& baseline)
{
    std::string out;
    for (const auto& [alert, times] : baseline.testFiringTimes) {
        Duration first = Duration::max(), firstOfOthers = Duration::max();
        for (const auto& [server, at] : times) {
            first = std::min(first, at);
            if (!std::ranges::contains(nodes, server))
                firstOfOthers = std::min(firstOfOthers, at);
        }
        out += " +" + std::to_string(std::chrono::floor<std::chrono::seconds>(firstOfOthers - first).count());
    }
    return out;
}

/// Returns the key of the nodes that fail together, or that are on one side of a cut.
std::string keyOfNodes(const DrillNodeNames& nodes, const Scenario& scenario, const RunResult& baseline)
{
    std::multiset<std::string> roles;
    std::set<std::string> classesWithSurvivor;
    for (const lab::NodeSpec& node : scenario.cluster.nodes) { // Alertmanagers get their positions in this order.
        const std::string& role = scenario.interchangeableNodes.at(node.name);
        if (!std::ranges::contains(nodes, node.name))
            classesWithSurvivor.insert(role);
        else if (node.kind == lab::NodeKind::Alertmanager && !classesWithSurvivor.contains(role))
            roles.insert("leading " + role);
        else
            roles.insert(role);
    }
    return joined(roles) + formatFiringDelaysWithout(nodes, baseline);
}

} // namespace

std::map<std::string, std::string> findInterchangeableNodes(const Scenario& scenario, const ServerInventory& servers)
{
    const auto& nodes = scenario.cluster.nodes;
    const auto links = lab::wiringOf(nodes);
    const auto originalLinks = swapLinkEnds(links, {}, {});
    std::map<std::string, std::string> out;
    for (const lab::NodeSpec& node : nodes) {
        const bool isServer = node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
        const auto canReplace = [&](const lab::NodeSpec& other) {
            return &other == &node ||
                (isServer && node.blocked.empty() && other.blocked.empty() && settingsOf(other) == settingsOf(node) &&
                    swapLinkEnds(links, node.name, other.name) == originalLinks &&
                    listScrapesOf(other.name, scenario, servers) == listScrapesOf(node.name, scenario, servers));
        };
        out[node.name] = std::ranges::find_if(nodes, canReplace)->name;
    }
    return out;
}

std::string symmetryKeyOf(const Scenario& scenario, const RunResult& baseline, const DrillFailure& failure)
{
    using enum DrillFailure::Kind;
    const bool isZone = failure.kind == ZoneOff || failure.kind == ZonePartition;
    const bool isPlace = isZone || failure.kind == MachineOff || failure.kind == MachinePartition;
    const auto isOverLink = [&](const DrillNotification& notification) {
        return notification.sender == failure.names.front() && notification.receiverNode == failure.names.back();
    };
    if (failure.kind == Cut && nodeNamed(scenario.cluster, failure.names.back())->kind == lab::NodeKind::Receiver &&
        std::ranges::none_of(baseline.notifications, isOverLink))
        return "cut of a link without traffic";
    std::multiset<std::string> sides;
    for (const std::string& name : failure.names)
        sides.insert(
            keyOfNodes(isPlace ? nodesAt(scenario.cluster, isZone, name) : DrillNodeNames{name}, scenario, baseline));
    return std::string(keywordOf(failure.kind)) + " " + std::to_string(failure.delay.count()) + " " +
        joined(sides, " | ");
}

} // namespace halab::drill
