// Lint rules for gossip connectivity. Alertmanagers that cannot reach each other each send every notification.

#include "base/words.h"
#include "check/families.h"
#include "check/outside.h"
#include "check/server_facts.h"

#include <algorithm>
#include <set>

namespace halab::deploy::lint {

namespace gossip {

/// A --cluster.peer address that a cluster member cannot reach.
struct Lost {
    const Server* member;
    const Text* peer;
    /// What the peer address resolves to.
    Reach reach;
};

/// Which members of a group can connect to each other through --cluster.peer.
struct Ways {
    /// sets of connected members; a single set means that all are connected
    std::vector<std::set<const Server*>> parts;
    std::vector<Lost> lost;
    bool isKnown = true; ///< false if there may be connections that the files do not show
};

bool isOpen(const Server& from, const Server& to)
{
    const bool isAtHome = !from.machine.empty() && from.machine == to.machine;
    return isAtHome || to.gossipWays.empty() ||
        std::ranges::any_of(to.gossipWays, [](const Published& way) { return way.tcp || way.udp; });
}

/// Merges the partitions that contain `a` and `b`.
void join(std::vector<std::set<const Server*>>& parts, const Server* a, const Server* b)
{
    const auto partOf = [&](const Server* server) {
        return std::ranges::find_if(parts, [&](const auto& part) { return part.contains(server); });
    };
    const auto its = partOf(a);
    const auto others = partOf(b);
    if (its == others || its == parts.end() || others == parts.end())
        return;
    its->merge(*others);
    parts.erase(others);
}

/// Follows the --cluster.peer flags of the group's members. With `assumePortsOpen`, closed ports count as open.
Ways waysIn(const View& view, const Group& group, bool areAllOpen = false)
{
    Ways out;
    for (const Server* member : group.servers)
        out.parts.push_back({member});
    for (const Server* member : group.servers) {
        out.isKnown = out.isKnown && member->areFlagsKnown;
        for (const Text* peer : member->flagsNamed("cluster.peer")) {
            const Reach reach = view.reach(*member, *peer, Kind::Alertmanager);
            const bool mayLeadAnywhere =
                reach.front != nullptr && reach.servers.size() > 1 && reach.front->leads == Front::Leads::ToAnyOne;
            out.isKnown = out.isKnown && reach.isKnown && !mayLeadAnywhere;
            bool isFound = false;
            for (const Server* other : reach.servers) {
                if ((reach.port != 0 && reach.port != gossipPortOf(*other)) || !(areAllOpen || isOpen(*member, *other)))
                    continue;
                isFound = true;
                join(out.parts, member, other);
            }
            if (!isFound && reach.isKnown && !reach.includes(*member))
                out.lost.push_back({member, peer, reach});
        }
    }
    return out;
}

bool isClusterOf(const Group& group) { return group.kind == Kind::Alertmanager && group.servers.size() > 1; }

/// Returns the group's gossip port, such as "9094", or the placeholder "PORT" if members use different ports.
std::string portInWords(const Group& group)
{
    const auto port = gossipPortOf(*group.servers.front());
    const bool isOne =
        std::ranges::all_of(group.servers, [&](const Server* one) { return gossipPortOf(*one) == port; });
    return isOne ? std::to_string(port) : "PORT";
}

void lookForClosed(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (server.kind != Kind::Alertmanager || fromOutside(view, server) != FromOutside::Closed)
            continue;
        const std::string port = std::to_string(gossipPortOf(server)), outside = gossipPortOutside(server);
        report
            .add({&server}, server.flag("cluster.peer")->place,
                filled(Words::tr("Peers on other machines cannot reach %1, because its gossip port %2 is not "
                                 "published. Each side sends every notification."),
                    {server.name, port}))
            .fix =
            filled(Words::tr("Publish the port for TCP and UDP: %1:%2 and %3:%4/udp."), {outside, port, outside, port});
    }
}

/// Returns a pod of the group whose gossip port is closed to a peer by a NetworkPolicy, or nullptr.
const Server* closedByPolicy(const View& view, const Group& group)
{
    const auto found = std::ranges::find_if(group.servers, [&](const Server* one) {
        const Resource* resource = view.resourceOf(*one);
        return resource != nullptr && resource->isKubernetes &&
            std::ranges::any_of(
                group.servers, [&](const Server* other) { return other != one && !isOpen(*other, *one); });
    });
    return found == group.servers.end() ? nullptr : *found;
}

void lookForParts(const View& view, Report& report)
{
    lookForClosed(view, report);
    for (const Group& group : view.groups()) {
        if (!isClusterOf(group) ||
            std::ranges::any_of(group.servers, [](const Server* one) { return isGossipOff(*one); }))
            continue;
        const Ways ways = waysIn(view, group);
        if (!ways.isKnown || ways.parts.size() < 2)
            continue;
        const Server* a = group.servers.front();
        const Server* b = *std::ranges::find_if_not(
            group.servers, [&](const Server* one) { return ways.parts.front().contains(one); });
        const std::string message = filled(
            Words::tr("%1 and %2 are not connected, so each of them sends every notification."), {a->name, b->name});
        const std::string fix = filled(
            Words::tr(
                "Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:%1 for each of them."),
            {portInWords(group)});
        if (const Server* closed = closedByPolicy(view, group)) {
            const std::string port = std::to_string(gossipPortOf(*closed));
            report
                .add(group.servers, closed->gossipWays.front().place,
                    filled(Words::tr("%1 This NetworkPolicy does not let them reach each other on port %2."),
                        {message, port}))
                .fix = filled(
                Words::tr("In the policy, allow port %1 for TCP and UDP between the Alertmanager pods."), {port});
            if (waysIn(view, group, true).parts.size() < 2)
                continue; // the peer flags are correct; only the policy is wrong
        }
        if (ways.lost.empty()) {
            report
                .add(group.servers, b->flagsNamed("cluster.peer").empty() ? b->place : b->flag("cluster.peer")->place,
                    message)
                .fix = fix;
            continue;
        }
        const Lost& lost = ways.lost.front();
        Finding& finding = report.add(group.servers, lost.peer->place,
            filled(Words::tr("%1 %3 finds no peer at %2."), {message, lost.peer->value, lost.member->name}));
        finding.fix = fix;
        if (!lost.reach.servers.empty() && isOpen(*lost.member, *lost.reach.servers.front())) {
            const auto host = lost.peer->value.substr(0, lost.peer->value.rfind(':'));
            finding.repair = view.files().replace(lost.peer->place, lost.peer->value,
                host + ":" + std::to_string(gossipPortOf(*lost.reach.servers.front())));
        }
    }
}

void lookForNobody(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        if (group.kind != Kind::Alertmanager)
            continue;
        const Ways ways = waysIn(view, group);
        if (ways.parts.size() > 1)
            continue; // a split cluster is worse, and cluster-not-connected reports it
        for (const Lost& lost : ways.lost)
            if (lost.reach.isNobody())
                report.add(lost.peer->place,
                    filled(Words::tr("%2 cannot find its peer %1, because these files contain no such server."),
                        {lost.peer->value, lost.member->name}));
    }
}

/// Returns the ports through which peers on other machines reach the server's gossip listener.
std::vector<Published> waysTo(const View& view, const Server& server)
{
    if (!server.gossipWays.empty())
        return server.gossipWays;
    // Peers connect directly to the pod's address, so the ports of its Service do not matter.
    if (const auto* resource = view.resourceOf(server);
        resource != nullptr && resource->isKubernetes && server.flag("cluster.advertise-address") == nullptr)
        return {};
    const auto peers = server.flagsNamed("cluster.peer");
    const bool hasPeersElsewhere = std::ranges::any_of(
        peers, [&](const Text* peer) { return view.reach(server, *peer, Kind::Alertmanager).leavesSiteOf(server); });
    return hasPeersElsewhere ? publishedGossip(server) : std::vector<Published>{};
}

void lookForHalfOpen(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (server.kind != Kind::Alertmanager || isGossipOff(server))
            continue;
        const auto ways = waysTo(view, server);
        const bool tcp = std::ranges::any_of(ways, &Published::tcp);
        const bool udp = std::ranges::any_of(ways, &Published::udp);
        if (tcp == udp || (tcp && server.flag("cluster.tls-config") != nullptr))
            continue;
        report
            .add({&server}, ways.front().place,
                filled(Words::tr("The gossip port of %1 is open for %2 only. The cluster may look healthy, but "
                                 "notifications arrive twice."),
                    {server.name, (tcp ? "TCP" : "UDP")}))
            .fix = filled(Words::tr("Open port %1 for both TCP and UDP. With --cluster.tls-config, TCP is enough."),
            {std::to_string(gossipPortOf(server))});
    }
}

void lookForSwitchedOff(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        if (!isClusterOf(group))
            continue;
        for (const Server* member : group.servers) {
            if (!isGossipOff(*member))
                continue;
            const Place& place = member->flag("cluster.listen-address")->place;
            report
                .add({member}, place,
                    filled(Words::tr("Gossip is switched off on %1, so notifications arrive twice."), {member->name}))
                .repair =
                view.files().replace(place, "--cluster.listen-address=", "--cluster.listen-address=0.0.0.0:9094");
        }
    }
}

void lookForPeerOnce(const View& view, Report& report)
{
    for (const Ignored& one : view.deployment().ignored)
        if (one.why == Ignored::Why::MapHoldsOnlyTheLast)
            report.add(one.key.place,
                filled(Words::tr("Only the last %1 takes effect, because a YAML map can contain each key only once."),
                    {one.key.value}));
}

} // namespace gossip

const Rule clusterNotConnected{
    .id = "cluster-not-connected",
    .severity = Severity::Error,
    .found =
        "The Alertmanagers are not all connected with each other, directly or through another one. The flag is "
        "--cluster.peer. A peer counts as missing if its name or port is wrong, or if its port is closed. Port 6783 "
        "was the default before 0.15. If peers run on other machines, the gossip port also has to be published.",
    .happens = "Each Alertmanager is a cluster of its own. Every notification arrives once from each of them, at the "
               "same moment.",
    .isMeasured = true,
    .fix = Words::marked(
        "Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:9094 for each of them."),
    .evidence = "AM#2681 PO#2175 PO#2400 https://github.com/grafana/jsonnet-libs/issues/294",
    .look = gossip::lookForParts,
};

const Rule gossipHalfOpen{
    .id = "gossip-half-open",
    .severity = Severity::Error,
    .found = "The gossip port is open for only one of TCP and UDP. The rule checks ports for peers on other machines, "
             "and every NetworkPolicy.",
    .happens = "With TCP alone, the status says ready and shows both Alertmanagers, but notifications arrive twice. "
               "Alertmanagers share their notification log over UDP. The only trace is a log line at level debug. A "
               "full exchange over TCP, once a minute, prevents about one duplicate in four. With UDP alone, each "
               "Alertmanager only sees itself, and every notification arrives twice.",
    .isMeasured = true,
    .fix = Words::marked("Open port 9094 for both TCP and UDP. With --cluster.tls-config, TCP is enough."),
    .evidence = "AM#1909 AM#1550 PO#1574 https://github.com/cortexproject/cortex-helm-chart/issues/420 "
                "https://prometheus.io/docs/alerting/latest/high_availability/",
    .look = gossip::lookForHalfOpen,
};

const Rule clusterSwitchedOff{
    .id = "cluster-switched-off",
    .severity = Severity::Error,
    .found = "Gossip is switched off on one of several Alertmanagers, because its --cluster.listen-address is empty. "
             "prometheus-operator does this for replicas: 1.",
    .happens = "Every notification arrived twice, at the same moment. It made no difference whether one or both "
               "Alertmanagers were started like this.",
    .isMeasured = true,
    .fix = Words::marked("Remove the empty --cluster.listen-address."),
    .evidence = "HC#1452 PO#3233 PO#3382",
    .look = gossip::lookForSwitchedOff,
};

const Rule clusterPeerOnce{
    .id = "cluster-peer-once",
    .severity = Severity::Error,
    .found = "Helm values repeat a key in a map of extra flags, for example cluster.peer.",
    .happens = "A map can contain each key only once, so only the last peer reaches the command line.",
    .fix = Words::marked("Use the chart's own setting for replicas or peers, or a setting that takes a list."),
    .evidence = "HC#193 HC#598 HC#1270",
    .look = gossip::lookForPeerOnce,
};

const Rule peerNotResolvable{
    .id = "peer-not-resolvable",
    .severity = Severity::Warning,
    .found = "An Alertmanager has a peer that does not exist here, or that only a name server on the monitored "
             "machines can resolve.",
    .happens = "A missing name does no harm at first. When the peer appears, it joins within 15 s (10 s with 0.33). "
               "But while a name server is down, a restarted 0.25 does not answer for 66 s. 0.33 answers after 1 s.",
    .isMeasured = true,
    .fix = Words::marked("Add the name to /etc/hosts, or use the IP address. In Kubernetes, use a headless Service "
                         "with publishNotReadyAddresses."),
    .evidence = "AM#1449 AM#1661",
    .look = gossip::lookForNobody,
};

} // namespace halab::deploy::lint
