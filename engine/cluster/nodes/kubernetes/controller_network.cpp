// Models the network plugin, which turns NetworkPolicies into link faults.

#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "exercise/vocabulary.h"

#include <utility>

namespace halab::lab::kubernetes {

namespace {

struct Listener {
    std::string protocol;
    std::uint16_t port = 0;
    bool isUsed = false; ///< the source node sends traffic to this port; blocking other ports has no effect
};

std::vector<Listener> listenersOf(const NodeSpec& to, const NodeSpec& from)
{
    const bool gossips = from.kind == NodeKind::Alertmanager;
    const bool asks = from.kind == NodeKind::Prometheus || from.kind == NodeKind::Balancer ||
        (gossips && to.kind == NodeKind::Receiver);
    std::vector<Listener> out{{.protocol = "TCP", .port = to.webPort, .isUsed = asks}};
    if (to.kind == NodeKind::Alertmanager)
        for (const auto* protocol : {"TCP", "UDP"})
            out.push_back({.protocol = protocol, .port = kindOf(to.kind).otherPort, .isUsed = gossips});
    return out;
}

} // namespace

void Controller::readPolicies(Actor by)
{
    for (const RunningPod& pod : m_pods) {
        const NodeSpec* to = m_exercise.node(pod.name);
        for (const NodeSpec& from : m_exercise.nodes) {
            if (to == nullptr || &from == to || from.kind == NodeKind::Kubernetes)
                continue;
            const Ends ends{from.name, pod.name};
            std::vector<std::string> open;
            LinkFaults closed;
            const auto* sender = podNamed(from.name);
            const auto source = sender != nullptr ? sender->toModel() : k8s::Pod();
            for (const Listener& one : listenersOf(*to, from)) {
                if (k8s::allowsTraffic(m_objects->policies, sender != nullptr ? &source : nullptr, pod.toModel(),
                        one.protocol, one.port))
                    open.push_back(one.protocol + " " + std::to_string(one.port));
                else if (one.isUsed && one.protocol == "UDP")
                    closed.blocksUdp = true;
                else if (one.isUsed)
                    closed.blockedTcpPorts.insert(one.port);
            }
            if (!closed.isHealthy() || m_closed.contains(ends))
                m_closed[ends] = closed;
            const auto words = open.empty() ? "-" : joined(open);
            if (std::exchange(m_open[ends], words) != words)
                m_world.host(pod.name)->trace().record(kind::podIngress,
                    {{"from", from.name}, {"open", words}, {"by", std::string(actorName(by))}}, "NetworkPolicy");
        }
    }
    enforce(by);
}

/// A policy wins on the links that it restricts, even after the user has restored such a link.
void Controller::enforce(Actor by)
{
    for (const auto& [ends, closed] : m_closed) {
        auto faults = m_world.links().asSet(ends.first, ends.second);
        if (faults.blocksUdp == closed.blocksUdp && faults.blockedTcpPorts == closed.blockedTcpPorts)
            continue;
        faults.blocksUdp = closed.blocksUdp;
        faults.blockedTcpPorts = closed.blockedTcpPorts;
        (void)m_wires.set(ends.first, ends.second, faults, by);
    }
    std::erase_if(m_closed, [](const auto& link) { return link.second.isHealthy(); });
}

} // namespace halab::lab::kubernetes
