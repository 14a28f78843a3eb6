// Models the network plugin, which turns NetworkPolicies into link faults.

#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "exercise/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

struct ListeningPort {
    std::string protocol;
    std::uint16_t port = 0;
    bool isUsed = false; ///< true if the source node sends traffic to this port; blocking an unused port has no effect
};

std::vector<ListeningPort> listeningPortsOf(const NodeSpec& to, const NodeSpec& from)
{
    const bool gossips = from.kind == NodeKind::Alertmanager;
    const bool usesHttp = from.kind == NodeKind::Prometheus || from.kind == NodeKind::Balancer ||
        (gossips && to.kind == NodeKind::Receiver);
    std::vector<ListeningPort> out{{.protocol = "TCP", .port = to.webPort, .isUsed = usesHttp}};
    if (to.kind == NodeKind::Alertmanager)
        for (const auto* protocol : {"TCP", "UDP"})
            out.push_back({.protocol = protocol, .port = kindOf(to.kind).secondaryPort, .isUsed = gossips});
    return out;
}

/// Returns true if the policies let `from` reach a port of `to` that is not among `listeners`.
bool allowsSurplusPort(const std::vector<k8s::NetworkPolicy>& policies, const k8s::Pod* from, const k8s::Pod& to,
    const std::vector<ListeningPort>& listeners)
{
    // A range that contains a surplus port either starts with one, or has one just after a listening port.
    std::set<int> candidates{1};
    for (const auto& listener : listeners)
        candidates.insert(listener.port + 1);
    for (const auto& port : to.ports)
        candidates.insert(port.number);
    for (const auto& policy : policies)
        for (const auto& rule : policy.ingress.value_or(std::vector<k8s::NetworkPolicy::Rule>()))
            for (const auto& port : rule.ports)
                candidates.insert(port.first);
    for (const std::string protocol : {"TCP", "UDP", "SCTP"})
        for (const int port : candidates) {
            const auto listens = [&](const ListeningPort& listener) {
                return listener.protocol == protocol && listener.port == port;
            };
            if (std::ranges::none_of(listeners, listens) && k8s::allowsTraffic(policies, from, to, protocol, port))
                return true;
        }
    return false;
}

} // namespace

void ClusterController::evaluateNetworkPolicies(Actor by)
{
    for (const ManagedPod& pod : m_pods) {
        const NodeSpec* to = m_exercise.node(pod.name);
        for (const NodeSpec& from : m_exercise.nodes) {
            if (to == nullptr || &from == to || from.kind == NodeKind::Kubernetes)
                continue;
            const LinkEnds ends{from.name, pod.name};
            std::vector<std::string> open;
            LinkFaults blocked;
            const auto* sender = podNamed(from.name);
            const auto source = sender != nullptr ? sender->toModel() : k8s::Pod();
            for (const ListeningPort& listener : listeningPortsOf(*to, from)) {
                if (k8s::allowsTraffic(m_objects->policies, sender != nullptr ? &source : nullptr, pod.toModel(),
                        listener.protocol, listener.port))
                    open.push_back(listener.protocol + " " + std::to_string(listener.port));
                else if (listener.isUsed && listener.protocol == "UDP")
                    blocked.blocksUdp = true;
                else if (listener.isUsed)
                    blocked.blockedTcpPorts.insert(listener.port);
            }
            if (!blocked.isHealthy() || m_policyFaults.contains(ends))
                m_policyFaults[ends] = blocked;
            const auto openPortsText = open.empty() ? "-" : joined(open);
            const bool hasSurplus = allowsSurplusPort(
                m_objects->policies, sender != nullptr ? &source : nullptr, pod.toModel(), listeningPortsOf(*to, from));
            const auto report = openPortsText + (hasSurplus ? " and more" : "");
            if (std::exchange(m_reportedOpenPorts[ends], report) != report)
                m_world.host(pod.name)->trace().record(kind::podIngress,
                    {{"from", from.name}, {"open", openPortsText}, {"surplus", hasSurplus},
                        {"by", std::string(actorName(by))}},
                    "NetworkPolicy");
        }
    }
    enforceNetworkPolicies(by);
}

/// Blocks the traffic that NetworkPolicies forbid. If the user has restored a link that a policy restricts, the
/// restriction is applied again.
void ClusterController::enforceNetworkPolicies(Actor by)
{
    for (const auto& [ends, blocked] : m_policyFaults) {
        auto faults = m_world.links().asSet(ends.first, ends.second);
        if (faults.blocksUdp == blocked.blocksUdp && faults.blockedTcpPorts == blocked.blockedTcpPorts)
            continue;
        faults.blocksUdp = blocked.blocksUdp;
        faults.blockedTcpPorts = blocked.blockedTcpPorts;
        (void)m_linkController.set(ends.first, ends.second, faults, by);
    }
    std::erase_if(m_policyFaults, [](const auto& link) { return link.second.isHealthy(); });
}

} // namespace halab::lab::kubernetes
