// Uses the Kubernetes model to determine whether NetworkPolicies let Alertmanagers gossip over both TCP and UDP, and
// receive alerts.

#include "base/i18n.h"
#include "deploy/sources/kubernetes/model.h"
#include "kubernetes/network_policy.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

/// Pointer to either the ingress or the egress rules of a policy.
using Direction = k8s::NetworkPolicy::Rules k8s::NetworkPolicy::*;

/// The combined effect of the Kubernetes NetworkPolicies on traffic to an Alertmanager port in one direction (ingress
/// or egress).
struct PortFilter {
    /// `isRestricted` is true if any NetworkPolicy may select the pods. `isKnown` is false if the
    /// policies' effect is uncertain.
    bool isRestricted = false, isKnown = true;
    bool allowsTcp = true, allowsUdp = true;
    /// The source location of the last NetworkPolicy `ports` entry that covers the port. If there is no such
    /// entry, the location of the first applicable NetworkPolicy.
    SourceLocation location;
};

/// Returns true for a standard NetworkPolicy, as opposed to Calico's kind of the same name.
bool isStandardNetworkPolicy(const Manifest& manifest)
{
    return manifest.kind == "NetworkPolicy" && !manifest.group.contains("calico");
}

/// Returns the NetworkPolicies in their most permissive interpretation. For some `from` or `to` entries, such as an
/// ipBlock, the manifests do not show whether the entry matches `pod`. A rule with such an entry is changed to allow
/// all peers.
std::vector<k8s::NetworkPolicy> assumeUnknownPeersMatch(
    std::vector<k8s::NetworkPolicy> policies, Direction direction, const k8s::Pod& pod)
{
    const auto mayMatch = [&](const k8s::NetworkPolicy::Peer& peer) {
        const Tristate matches = peer.pods.isSet ? selects(peer.pods, pod.labels) : Tristate::Yes;
        return peer.isIpBlock || matches == Tristate::Unknown ||
            (matches == Tristate::Yes && !peer.namespaces.canDecideNamespace(pod.nameSpace));
    };
    for (auto& policy : policies)
        for (auto& rule : *(policy.*direction))
            if (std::ranges::any_of(rule.peers, mayMatch))
                rule.peers.clear();
    return policies;
}

PortFilter evaluatePolicies(
    ClusterContext& site, const PodGroup& senders, const PodGroup& alertmanagers, Direction direction, int port)
{
    const k8s::Pod from = modelPods(senders).back(), to = modelPods(alertmanagers).front();
    const bool isIngress = direction == &k8s::NetworkPolicy::ingress;
    const PodGroup& pods = isIngress ? alertmanagers : senders;
    const auto replicas = modelPods(pods);
    PortFilter filter;
    std::vector<k8s::NetworkPolicy> policies;
    for (const Manifest& manifest : site.cluster.objects) {
        const auto* spec = memberOf(manifest.root.get(), "spec");
        if (!isStandardNetworkPolicy(manifest) || spec == nullptr ||
            !mayBeSameNamespace(manifest.nameSpace, pods.nameSpace))
            continue;
        std::vector<k8s::ManifestError> errors;
        const auto policy =
            k8s::readNetworkPolicy(k8s::ManifestField::forUserDeployment(spec, errors), manifest.nameSpace);
        const Tristate isSelected =
            policy.selects(replicas.back()) ? Tristate::Yes : selects(policy.pods, replicas.front().labels);
        if (!(policy.*direction) || isSelected == Tristate::No)
            continue;
        if (&senders == &alertmanagers) // otherwise the gaps would be recorded twice
            addFieldGaps(site, pods, errors, manifest.location.file, ServerAspect::Other);
        filter.isKnown = filter.isKnown && isSelected == Tristate::Yes && errors.empty();
        if (policies.empty())
            filter.location = nameLocation(manifest);
        for (const auto& rule : *(policy.*direction))
            for (const auto& allowed : rule.ports)
                if (allowed.covers(to, port))
                    filter.location = {.file = manifest.location.file, .line = allowed.line, .column = allowed.column};
        policies.push_back({.nameSpace = policy.nameSpace, .pods = policy.pods, .ingress = {}, .egress = {}});
        policies.back().*direction = policy.*direction;
    }
    filter.isRestricted = !policies.empty();
    filter.allowsTcp = k8s::allowsTraffic(policies, &from, to, "TCP", port);
    filter.allowsUdp = k8s::allowsTraffic(policies, &from, to, "UDP", port);
    const auto permissive = assumeUnknownPeersMatch(policies, direction, isIngress ? from : to);
    filter.isKnown = filter.isKnown && filter.allowsTcp == k8s::allowsTraffic(permissive, &from, to, "TCP", port) &&
        filter.allowsUdp == k8s::allowsTraffic(permissive, &from, to, "UDP", port);
    return filter;
}

/// Records each policy that may keep `senders` from the web port of `alertmanagers`.
void addUncertainSenderGaps(
    ClusterContext& site, const PodGroup& senders, const PodGroup& alertmanagers, int gossipPort)
{
    constexpr int defaultPort = 9093;
    const auto declared = std::ranges::find_if(
        alertmanagers.ports, [&](const k8s::ContainerPortSpec& port) { return port.number != gossipPort; });
    const int webPort = declared == alertmanagers.ports.end() ? defaultPort : declared->number;
    for (const Direction direction : {&k8s::NetworkPolicy::ingress, &k8s::NetworkPolicy::egress})
        if (const auto filter = evaluatePolicies(site, senders, alertmanagers, direction, webPort);
            filter.isRestricted && !(filter.isKnown && filter.allowsTcp))
            addWorkloadGap(site, alertmanagers,
                {.reason = Gap::Reason::Skipped,
                    .location = filter.location,
                    .text = I18n::tr("The files do not show whether this policy lets alerts through."),
                    .impact = AlertingImpact::Delivery});
}

/// Records which Prometheus servers can certainly reach none of the TCP ports on which `alertmanagers` may take alerts.
void recordBlockedSenders(ClusterContext& site, const PodGroup& alertmanagers)
{
    auto& servers = site.deployment.servers;
    const int gossipPort = gossipPortOf(servers[alertmanagers.serverIndexes.front()]);
    // With listenLocal, alerts arrive at the port of a proxy in the pod.
    if (!site.cluster.isComplete || isTrue(memberOf(alertmanagers.spec, "listenLocal")))
        return;
    for (const PodGroup& senders : site.podGroups) {
        if (senders.serverIndexes.empty() || servers[senders.serverIndexes.front()].kind != ServerKind::Prometheus)
            continue;
        std::optional<SourceLocation> policy;
        const auto isClosed = [&](const k8s::ContainerPortSpec& port) {
            if (port.number == gossipPort)
                return true;
            for (const Direction direction : {&k8s::NetworkPolicy::ingress, &k8s::NetworkPolicy::egress})
                if (const auto filter = evaluatePolicies(site, senders, alertmanagers, direction, port.number);
                    filter.isKnown && !filter.allowsTcp)
                    return (policy = filter.location).has_value();
            return false;
        };
        if (!std::ranges::all_of(alertmanagers.ports, isClosed) || !policy) {
            addUncertainSenderGaps(site, senders, alertmanagers, gossipPort);
            continue;
        }
        for (const auto to : alertmanagers.serverIndexes)
            for (const auto from : senders.serverIndexes)
                servers[to].blockedSenders[servers[from].name] = *policy;
    }
}

} // namespace

void applyNetworkPolicies(ClusterContext& site)
{
    for (const PodGroup& pods : site.podGroups) {
        if (pods.serverIndexes.empty() ||
            site.deployment.servers[pods.serverIndexes.front()].kind != ServerKind::Alertmanager)
            continue;
        // The policy of a chart is modelled only as far as gossip is concerned.
        const bool judgesAlerts = std::ranges::none_of(site.cluster.objects,
            [](const Manifest& manifest) { return isStandardNetworkPolicy(manifest) && manifest.document == nullptr; });
        if (judgesAlerts)
            recordBlockedSenders(site, pods);
        const auto port = gossipPortOf(site.deployment.servers[pods.serverIndexes.front()]);
        const auto ingress = evaluatePolicies(site, pods, pods, &k8s::NetworkPolicy::ingress, port);
        const auto egress = evaluatePolicies(site, pods, pods, &k8s::NetworkPolicy::egress, port);
        const auto addGap = [&](const SourceLocation& location, AlertingImpact impact, const std::string& text) {
            addWorkloadGap(
                site, pods, {.reason = Gap::Reason::Skipped, .location = location, .text = text, .impact = impact});
        };
        for (const Manifest& manifest : site.cluster.objects)
            if (manifest.kind.ends_with("NetworkPolicy") && !isStandardNetworkPolicy(manifest) &&
                mayBeSameNamespace(manifest.nameSpace, pods.nameSpace))
                addGap(nameLocation(manifest), AlertingImpact::Delivery,
                    I18n::tr("HA Lab does not read this kind of policy. It may block gossip or alerts."));
        if (!ingress.isRestricted && !egress.isRestricted)
            continue;
        // An unread policy may allow traffic that the known policies block.
        const bool isKnown = ingress.isKnown && egress.isKnown && site.cluster.isComplete;
        addGap(ingress.isRestricted ? ingress.location : egress.location,
            isKnown && judgesAlerts && !egress.isRestricted ? AlertingImpact::None : AlertingImpact::Delivery,
            isKnown
                ? I18n::tr("HA Lab judges whether this policy lets gossip through, but not notifications, and not "
                           "always alerts.")
                : I18n::tr("The files do not show whether this policy lets gossip, alerts and notifications through."));
        if (!isKnown)
            continue;
        const PublishedPort gossipPort{.port = port,
            .address = {},
            .hostPort = port,
            .tcp = ingress.allowsTcp && egress.allowsTcp,
            .udp = ingress.allowsUdp && egress.allowsUdp,
            .location =
                !(ingress.allowsTcp && ingress.allowsUdp) || !egress.isRestricted ? ingress.location : egress.location};
        for (const auto index : pods.serverIndexes) {
            auto& gossipPorts = site.deployment.servers[index].gossipIngressPorts;
            if (gossipPorts.empty()) {
                gossipPorts.push_back(gossipPort);
                continue;
            }
            gossipPorts.front().tcp = gossipPorts.front().tcp && gossipPort.tcp;
            gossipPorts.front().udp = gossipPorts.front().udp && gossipPort.udp;
        }
    }
}

} // namespace halab::deploy::kubernetes
