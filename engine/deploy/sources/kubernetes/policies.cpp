// NetworkPolicies: gossip needs TCP and UDP between the members, in and out.

#include "base/words.h"
#include "deploy/sources/kubernetes/site.h"
#include "deploy/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

struct Way {
    bool isGuarded = false; ///< some policy selects the pods
    bool isKnown = true;
    bool tcp = false, udp = false;
    Place place;
};

/// Whether a rule is about traffic with other pods of the same kind.
Answer meansPeers(const yaml::Node& rule, std::string_view member, const Pods& pods)
{
    const auto& peers = itemsOf(memberOf(&rule, member));
    if (peers.empty())
        return Answer::Yes; // everybody
    Answer answer = Answer::No;
    for (const auto& peer : peers) {
        const auto* selector = peer.find("podSelector");
        const auto* nameSpaces = peer.find("namespaceSelector");
        const bool isAnyPod = selector == nullptr || selector->members.empty();
        Answer one = memberOf(&peer, "ipBlock") != nullptr ? Answer::Unknown
            : isAnyPod                                     ? Answer::Yes
                                                           : selects(selector, pods.labels);
        if (nameSpaces != nullptr && !nameSpaces->members.empty() && one == Answer::Yes)
            one = memberAt(nameSpaces, "matchLabels") != nullptr &&
                    memberText(memberOf(nameSpaces, "matchLabels"), "kubernetes.io/metadata.name") == pods.nameSpace
                ? Answer::Yes
                : Answer::Unknown;
        if (one == Answer::Yes)
            return Answer::Yes;
        if (one == Answer::Unknown)
            answer = Answer::Unknown;
    }
    return answer;
}

void open(const yaml::Node& rule, std::uint16_t gossip, const Pods& pods, const std::string& file, Way& way)
{
    const auto& ports = itemsOf(memberOf(&rule, "ports"));
    if (ports.empty())
        way.tcp = way.udp = true;
    for (const auto& port : ports) {
        const auto* wanted = memberOf(&port, "port");
        const auto named = wanted == nullptr ? pods.ports.end() : pods.ports.find(wanted->scalar);
        const auto first = numberOf(wanted).value_or(named == pods.ports.end() ? 0 : named->second);
        const auto last = numberOf(memberOf(&port, "endPort")).value_or(first);
        way.isKnown = way.isKnown && (wanted == nullptr || !isTemplate(wanted->scalar));
        if (wanted != nullptr && (gossip < first || gossip > last))
            continue;
        const bool isUdp = memberText(&port, "protocol") == "UDP";
        way.tcp = way.tcp || !isUdp;
        way.udp = way.udp || isUdp;
        way.place = placeOf(port, file);
    }
}

/// Calico has a kind of the same name.
bool isPlainPolicy(const Manifest& manifest)
{
    return manifest.kind == "NetworkPolicy" && manifest.group.find("calico") == std::string::npos;
}

bool isAbout(const yaml::Node* spec, std::string_view type)
{
    const auto& types = itemsOf(memberOf(spec, "policyTypes"));
    if (types.empty())
        return type == "Ingress" || memberOf(spec, "egress") != nullptr;
    return std::ranges::any_of(types, [&](const auto& one) { return one.scalar == type; });
}

Way wayOf(const Site& site, const Pods& pods, std::string_view type, std::string_view rules, std::string_view peers)
{
    Way way;
    const auto gossip = portForPeers(site.deployment.servers[pods.servers.front()]);
    for (const Manifest& manifest : site.cluster.objects) {
        const auto* spec = memberOf(manifest.root.get(), "spec");
        if (!isPlainPolicy(manifest) || !mayBeSameNamespace(manifest.nameSpace, pods.nameSpace) || spec == nullptr ||
            !isAbout(spec, type))
            continue;
        const auto* selector = spec->find("podSelector");
        const bool isForAll = selector == nullptr || selector->members.empty();
        const Answer isSelected = isForAll ? Answer::Yes : selects(selector, pods.labels);
        way.isKnown = way.isKnown && isSelected != Answer::Unknown;
        if (isSelected != Answer::Yes)
            continue;
        if (!way.isGuarded)
            way.place = placeOfName(manifest);
        way.isGuarded = true;
        for (const auto& rule : itemsOf(memberOf(spec, rules))) {
            const Answer isForPeers = meansPeers(rule, peers, pods);
            way.isKnown = way.isKnown && isForPeers != Answer::Unknown;
            if (isForPeers == Answer::Yes)
                open(rule, gossip, pods, manifest.place.file, way);
        }
    }
    return way;
}

} // namespace

void addPolicies(Site& site)
{
    for (const Pods& pods : site.pods) {
        if (pods.servers.empty() || site.deployment.servers[pods.servers.front()].kind != Kind::Alertmanager)
            continue;
        const auto in = wayOf(site, pods, "Ingress", "ingress", "from");
        const auto out = wayOf(site, pods, "Egress", "egress", "to");
        const auto note = [&](const Place& place, const std::string& text) {
            for (const auto index : pods.servers)
                site.deployment.servers[index].gaps.push_back(
                    {.why = Gap::Why::PassedOver, .place = place, .text = text});
        };
        for (const Manifest& one : site.cluster.objects)
            if (one.kind.ends_with("NetworkPolicy") && !isPlainPolicy(one) &&
                mayBeSameNamespace(one.nameSpace, pods.nameSpace))
                note(placeOfName(one),
                    Words::tr("HA Lab does not read this kind of policy. It may block gossip or alerts."));
        if (!in.isGuarded && !out.isGuarded)
            continue;
        // A policy that was not read may open what these leave closed.
        const bool isKnown = in.isKnown && out.isKnown && site.cluster.isWhole;
        note(in.isGuarded ? in.place : out.place,
            isKnown
                ? Words::tr("HA Lab judges whether this policy lets gossip through, but not alerts or notifications.")
                : Words::tr(
                      "The files do not show whether this policy lets gossip, alerts and notifications through."));
        if (!isKnown)
            continue;
        const bool isInHalf = in.isGuarded && !(in.tcp && in.udp);
        const auto port = portForPeers(site.deployment.servers[pods.servers.front()]);
        const Published way{.port = port,
            .address = {},
            .outside = port,
            .tcp = (!in.isGuarded || in.tcp) && (!out.isGuarded || out.tcp),
            .udp = (!in.isGuarded || in.udp) && (!out.isGuarded || out.udp),
            .place = isInHalf || !out.isGuarded ? in.place : out.place};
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
