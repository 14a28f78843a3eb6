#include "kubernetes/network_policy.h"

#include <algorithm>

namespace halab::k8s {

namespace {

NetworkPolicy::Port readPort(const ManifestField& field)
{
    field.checkKeys({"port", "endPort", "protocol"});
    NetworkPolicy::Port out{
        .protocol = readProtocol(field), .name = {}, .line = field.location().line, .column = field.location().column};
    const ManifestField port = field["port"];
    if (port.isNumber()) {
        out.first = port.number(1, 1, maxPort);
        out.last = field["endPort"].number(out.first, out.first, maxPort);
        return out;
    }
    out.name = port.text();
    const auto isLetter = [](char c) { return c >= 'a' && c <= 'z'; };
    if (port.isSet() &&
        (std::ranges::none_of(out.name, isLetter) ||
            out.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos))
        port.reportInvalid("must be a number without quotes, or a name of the characters a-z, 0-9 and -");
    if (field["endPort"].isSet())
        field["endPort"].reportInvalid("may only be specified when `port` is a number");
    return out;
}

std::vector<NetworkPolicy::Rule> readRules(const ManifestField& list, const std::string& peersKey)
{
    std::vector<NetworkPolicy::Rule> rules;
    for (const ManifestField& field : list.items()) {
        field.checkKeys({peersKey, "ports"});
        auto& rule = rules.emplace_back();
        for (const ManifestField& peer : field[peersKey].items()) {
            peer.checkKeys({"podSelector"}, {"namespaceSelector", "ipBlock"});
            if (!peer["namespaceSelector"].isSet() && !peer["ipBlock"].isSet())
                peer["podSelector"].required();
            rule.peers.push_back({.pods = readSelector(peer["podSelector"]),
                .namespaces = readSelector(peer["namespaceSelector"]),
                .isIpBlock = peer["ipBlock"].isSet()});
        }
        for (const ManifestField& port : field["ports"].items())
            rule.ports.push_back(readPort(port));
    }
    return rules;
}

bool matchesPeer(const NetworkPolicy& policy, const NetworkPolicy::Peer& peer, const Pod* pod)
{
    return pod != nullptr && !peer.isIpBlock && (!peer.pods.isSet || peer.pods.matches(pod->labels)) &&
        (peer.namespaces.isSet ? peer.namespaces.matchesNamespace(pod->nameSpace)
                               : mayBeSameNamespace(policy.nameSpace, pod->nameSpace));
}

} // namespace

std::string readProtocol(const ManifestField& port) { return port["protocol"].choice({"TCP", "UDP", "SCTP"}); }

bool NetworkPolicy::Port::covers(const Pod& destination, int number) const
{
    return name.empty() ? number >= first && number <= last
                        : std::ranges::contains(destination.ports,
                              ContainerPortSpec{.protocol = protocol, .name = name, .number = number});
}

NetworkPolicy readNetworkPolicy(const ManifestField& spec, const std::string& nameSpace)
{
    spec.checkKeys({"podSelector", "policyTypes", "ingress"}, {"egress"});
    NetworkPolicy policy{.nameSpace = nameSpace,
        .pods = readSelector(spec["podSelector"]),
        .ingress = readRules(spec["ingress"], "from"),
        .egress = readRules(spec["egress"], "to")};
    policy.pods.isSet = true; // here a missing selector is an empty one
    std::vector<std::string> types;
    for (const ManifestField& type : spec["policyTypes"].items())
        types.push_back(spec.isForLab() ? type.choice({"Ingress"}) : type.choice({"Ingress", "Egress"}));
    if (!types.empty() && !std::ranges::contains(types, "Ingress"))
        policy.ingress.reset();
    if (types.empty() ? policy.egress->empty() : !std::ranges::contains(types, "Egress"))
        policy.egress.reset();
    return policy;
}

bool allowsTraffic(
    const std::vector<NetworkPolicy>& policies, const Pod* from, const Pod& to, const std::string& protocol, int port)
{
    const auto matchesPort = [&](const NetworkPolicy::Port& rulePort) {
        return rulePort.protocol == protocol && rulePort.covers(to, port);
    };
    // A pod that no policy selects allows all traffic. Otherwise the rules of all selecting policies are combined.
    const auto allows = [&](NetworkPolicy::Rules NetworkPolicy::*direction, const Pod& local, const Pod* remote) {
        bool isIsolated = false;
        for (const NetworkPolicy& policy : policies) {
            if (!(policy.*direction) || !policy.selects(local))
                continue;
            isIsolated = true;
            const auto isPeer = [&](const NetworkPolicy::Peer& peer) { return matchesPeer(policy, peer, remote); };
            for (const auto& rule : *(policy.*direction))
                if ((rule.peers.empty() || std::ranges::any_of(rule.peers, isPeer)) &&
                    (rule.ports.empty() || std::ranges::any_of(rule.ports, matchesPort)))
                    return true;
        }
        return !isIsolated;
    };
    return allows(&NetworkPolicy::ingress, to, from) && (from == nullptr || allows(&NetworkPolicy::egress, *from, &to));
}

} // namespace halab::k8s
