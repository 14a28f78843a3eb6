// Uses the Kubernetes model to determine whether NetworkPolicies let Alertmanagers gossip over both TCP and UDP.

#include "base/words.h"
#include "deploy/sources/kubernetes/model.h"
#include "deploy/yaml_values.h"
#include "kubernetes/network_policy.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

/// Pointer to either the ingress or the egress rules of a policy.
using Direction = k8s::NetworkPolicy::Rules k8s::NetworkPolicy::*;

/// The combined effect of the ingress or egress policies on gossip.
struct GossipFilter {
    /// Whether any policy selects the pods, and whether the result is certain.
    bool isRestricted = false, isKnown = true;
    bool tcp = true, udp = true;
    Place place; ///< Location of the last port entry that covers gossip, or else of the first policy.
};

/// Returns true for a standard NetworkPolicy, as opposed to Calico's kind of the same name.
bool isPlainPolicy(const Manifest& manifest)
{
    return manifest.kind == "NetworkPolicy" && manifest.group.find("calico") == std::string::npos;
}

/// Returns the policies, changed so that every peer that the model cannot decide counts as a match.
std::vector<k8s::NetworkPolicy> assumeUnknownPeersMatch(
    std::vector<k8s::NetworkPolicy> policies, Direction direction, const k8s::Pod& pod)
{
    const auto mayMatch = [&](const k8s::NetworkPolicy::Peer& peer) {
        const Answer matches = peer.pods.isGiven ? selects(peer.pods, pod.labels) : Answer::Yes;
        return peer.isIpBlock || matches == Answer::Unknown ||
            (matches == Answer::Yes && !peer.namespaces.canDecideNamespace(pod.nameSpace));
    };
    for (auto& policy : policies)
        for (auto& rule : *(policy.*direction))
            if (std::ranges::any_of(rule.peers, mayMatch))
                rule.peers.clear();
    return policies;
}

GossipFilter judgeGossip(Site& site, const Pods& pods, Direction direction, int port)
{
    const auto replicas = modelPods(site, pods);
    const k8s::Pod &from = replicas.back(), &to = replicas.front();
    GossipFilter filter;
    std::vector<k8s::NetworkPolicy> policies;
    for (const Manifest& manifest : site.cluster.objects) {
        const auto* spec = memberOf(manifest.root.get(), "spec");
        if (!isPlainPolicy(manifest) || spec == nullptr || !mayBeSameNamespace(manifest.nameSpace, pods.nameSpace))
            continue;
        std::vector<k8s::Mistake> mistakes;
        const auto policy = k8s::readNetworkPolicy(k8s::Field::ofDeployment(spec, mistakes), manifest.nameSpace);
        const Answer isSelected = policy.selects(from) ? Answer::Yes : selects(policy.pods, to.labels);
        if (!(policy.*direction) || isSelected == Answer::No)
            continue;
        addFieldGaps(site, pods, mistakes, manifest.place.file, Aspect::Other);
        filter.isKnown = filter.isKnown && isSelected == Answer::Yes && mistakes.empty();
        if (policies.empty())
            filter.place = placeOfName(manifest);
        for (const auto& rule : *(policy.*direction))
            for (const auto& allowed : rule.ports)
                if (allowed.covers(to, port))
                    filter.place = {.file = manifest.place.file, .line = allowed.line, .column = allowed.column};
        policies.push_back({.nameSpace = policy.nameSpace, .pods = policy.pods, .ingress = {}, .egress = {}});
        policies.back().*direction = policy.*direction;
    }
    filter.isRestricted = !policies.empty();
    filter.tcp = k8s::allowsTraffic(policies, &from, to, "TCP", port);
    filter.udp = k8s::allowsTraffic(policies, &from, to, "UDP", port);
    const auto generous = assumeUnknownPeersMatch(policies, direction, to);
    filter.isKnown = filter.isKnown && filter.tcp == k8s::allowsTraffic(generous, &from, to, "TCP", port) &&
        filter.udp == k8s::allowsTraffic(generous, &from, to, "UDP", port);
    return filter;
}

} // namespace

void addPolicies(Site& site)
{
    for (const Pods& pods : site.pods) {
        if (pods.servers.empty() || site.deployment.servers[pods.servers.front()].kind != Kind::Alertmanager)
            continue;
        const auto port = portForPeers(site.deployment.servers[pods.servers.front()]);
        const auto in = judgeGossip(site, pods, &k8s::NetworkPolicy::ingress, port);
        const auto out = judgeGossip(site, pods, &k8s::NetworkPolicy::egress, port);
        const auto note = [&](const Place& place, const std::string& text) {
            addWorkloadGap(site, pods, {.why = Gap::Why::PassedOver, .place = place, .text = text});
        };
        for (const Manifest& one : site.cluster.objects)
            if (one.kind.ends_with("NetworkPolicy") && !isPlainPolicy(one) &&
                mayBeSameNamespace(one.nameSpace, pods.nameSpace))
                note(placeOfName(one),
                    Words::tr("HA Lab does not read this kind of policy. It may block gossip or alerts."));
        if (!in.isRestricted && !out.isRestricted)
            continue;
        // A policy that was not read may open what these leave closed.
        const bool isKnown = in.isKnown && out.isKnown && site.cluster.isWhole;
        note(in.isRestricted ? in.place : out.place,
            isKnown
                ? Words::tr("HA Lab judges whether this policy lets gossip through, but not alerts or notifications.")
                : Words::tr(
                      "The files do not show whether this policy lets gossip, alerts and notifications through."));
        if (!isKnown)
            continue;
        const Published way{.port = port,
            .address = {},
            .outside = port,
            .tcp = in.tcp && out.tcp,
            .udp = in.udp && out.udp,
            .place = !(in.tcp && in.udp) || !out.isRestricted ? in.place : out.place};
        for (const auto index : pods.servers) {
            auto& ways = site.deployment.servers[index].gossipWays;
            if (ways.empty()) {
                ways.push_back(way);
                continue;
            }
            ways.front().tcp = ways.front().tcp && way.tcp;
            ways.front().udp = ways.front().udp && way.udp;
        }
    }
}

} // namespace halab::deploy::kubernetes
