// Lint rules for how Alertmanager cluster members identify themselves: advertised address, cluster label and peer name.

#include "base/words.h"
#include "check/families.h"
#include "check/outside.h"
#include "check/server_facts.h"

#include <algorithm>
#include <functional>

namespace halab::deploy::lint {

namespace membership {

constexpr Version labelsSince{.major = 0, .minor = 26};
constexpr Version namesSince{.major = 0, .minor = 30};

bool isOlder(const Server& server, const Version& version) { return server.version && *server.version < version; }

/// Returns true if the flag value has a specific host, or is unknown. "[::]:9094" and ":9094" have none.
bool hasAddress(const Text* value)
{
    if (value == nullptr)
        return false;
    const auto host = hostAndPort(value->value).host;
    return !value->known || (!host.empty() && host != "0.0.0.0" && host != "::");
}

void lookForMissingAddress(const View& view, Report& report)
{
    for (const Group& group : view.groups())
        for (const Server* member : group.servers) {
            const bool hasPeers = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            if (member->kind != Kind::Alertmanager || !hasPeers)
                continue;
            const FromOutside ways = fromOutside(view, *member);
            const bool knowsIt = member->knowsItsAddress != Answer::No && ways != FromOutside::Published;
            const bool isClosed = ways == FromOutside::Closed; // worse, and reported by cluster-not-connected
            if (knowsIt || isClosed || !member->areFlagsKnown || isGossipOff(*member) ||
                hasAddress(member->flag("cluster.advertise-address")) ||
                hasAddress(member->flag("cluster.listen-address")))
                continue;
            const Resource* resource = view.resourceOf(*member);
            const bool isInSwarm = member->machine.empty() && (resource == nullptr || !resource->isKubernetes);
            const auto fix = isInSwarm
                ? Words::tr("In a Swarm, let a shell find the address: set entrypoint: [/bin/sh, -c], and add "
                            "--cluster.advertise-address=$$(hostname -i):%1 to the command.")
                : Words::tr("Add --cluster.advertise-address=ADDRESS:%1, with an address that the peers can reach. In "
                            "Kubernetes, use $(POD_IP).");
            report
                .add({member}, member->place,
                    filled(
                        Words::tr(
                            "%1 does not advertise an address that its peers can use, so they lose contact with it."),
                        {member->name}))
                .fix = filled(fix, {gossipPortOutside(*member)});
        }
}

void lookForNames(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        const Text* given = server.flag("cluster.advertise-address");
        if (server.kind != Kind::Alertmanager || given == nullptr || !given->known ||
            given->value.find('$') != std::string::npos)
            continue;
        const auto [host, port] = hostAndPort(given->value);
        if (host.empty() || isAddress(host))
            continue;
        Finding& finding = report.add({&server}, given->place,
            filled(Words::tr("%1 is a host name, but Alertmanager needs an IP address here. It will not start."),
                {given->value}));
        const auto address =
            std::ranges::find_if(server.names, [](const std::string& name) { return isAddress(name); });
        if (address != server.names.end())
            finding.repair = view.files().replace(given->place, "--cluster.advertise-address=" + given->value,
                "--cluster.advertise-address=" + *address + ":" + std::to_string(port));
    }
}

/// Why peers cannot reach a member at its --cluster.advertise-address.
enum class Unreachable { No, EveryAddress, Loopback, WebPort, OtherPort };

/// Returns true if the cluster has a peer that does not share the member's loopback interface.
bool hasPeerElsewhere(const View& view, const Group& group, const Server& member)
{
    const auto sharesLoopback = [&](const Server* other) {
        const bool areOnOne = !member.machine.empty() && member.machine == other->machine;
        return areOnOne && (!isContainer(member) || isOnHostNetwork(member)) &&
            (!isContainer(*other) || isOnHostNetwork(*other));
    };
    if (view.deployment().isLab)
        return false; // each lab node has its own address, and all run on one machine
    const auto peers = member.flagsNamed("cluster.peer");
    return !std::ranges::all_of(group.servers, sharesLoopback) || std::ranges::any_of(peers, [&](const Text* peer) {
        const auto host = hostAndPort(peer->value).host;
        const bool isItsOwn = std::ranges::find(member.names, host) != member.names.end();
        return peer->known && isAddress(host) && !isLoopback(host) && !isItsOwn;
    });
}

/// Returns true if the published `port` is, or may be, forwarded to the member's gossip port.
bool isForwarded(const Server& member, std::uint16_t port)
{
    return std::ranges::any_of(member.published, [&](const Published& one) {
        return (one.outside == port || one.outside == 0) && (one.port == gossipPortOf(member) || one.port == 0);
    });
}

/// Returns true if a --cluster.peer flag names `host` with the member's own gossip port, which implies that no port
/// forwarding is in use.
bool isSoughtAtGossipPort(const Group& group, const Server& member, const std::string& host)
{
    return std::ranges::any_of(group.servers, [&](const Server* other) {
        const auto peers = other->flagsNamed("cluster.peer");
        return std::ranges::any_of(peers, [&](const Text* peer) {
            const auto sought = hostAndPort(peer->value);
            return peer->known && sought.host == host && sought.port == gossipPortOf(member);
        });
    });
}

Unreachable faultOf(const View& view, const Group& group, const Server& member, const Text& told)
{
    // The port of "$(POD_IP):9093" is known even though the host is not.
    const auto colon = told.value.rfind(':');
    const auto [host, port] =
        hostAndPort(told.known ? told.value : "x" + told.value.substr(std::min(colon, told.value.size())));
    if (told.known && !isAddress(host))
        return Unreachable::No; // reported by advertise-address-is-a-name
    if (told.known && (host == "0.0.0.0" || host == "::" || isLoopback(host)) && hasPeerElsewhere(view, group, member))
        return isLoopback(host) ? Unreachable::Loopback : Unreachable::EveryAddress;
    if (port == 0 || port == gossipPortOf(member) || !member.areFlagsKnown || isForwarded(member, port))
        return Unreachable::No;
    if (port == webPortOf(member))
        return Unreachable::WebPort;
    return told.known && isSoughtAtGossipPort(group, member, host) ? Unreachable::OtherPort : Unreachable::No;
}

void lookForUnreachable(const View& view, Report& report)
{
    for (const Group& group : view.groups())
        for (const Server* member : group.servers) {
            const bool hasPeers = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            const Text* told = member->flag("cluster.advertise-address");
            if (member->kind != Kind::Alertmanager || !hasPeers || told == nullptr || isGossipOff(*member))
                continue;
            const Unreachable fault = faultOf(view, group, *member, *told);
            const std::string port = std::to_string(gossipPortOf(*member));
            if (fault == Unreachable::No)
                continue;
            const std::string reason = fault == Unreachable::EveryAddress
                ? Words::tr("This is not the address of a machine.")
                : fault == Unreachable::Loopback ? Words::tr("Each machine finds only itself there.")
                : fault == Unreachable::WebPort
                ? filled(Words::tr("This is its web port. It gossips on port %1."), {port})
                : filled(Words::tr("It gossips on port %1."), {port});
            const std::string own = ownLoopbackOf(*member);
            const auto isBeside = [&](const Server* one) {
                return one == member || (!ownLoopbackOf(*one).empty() && ownLoopbackOf(*one) != own);
            };
            if (fault == Unreachable::Loopback && own == hostAndPort(told->value).host && group.servers.size() > 1 &&
                std::ranges::all_of(group.servers, isBeside)) {
                report
                    .add({member}, told->place,
                        filled(Words::tr("%1 advertises %2, which only peers on the same computer can reach."),
                            {member->name, told->value}))
                    .severity = Severity::Hint;
                continue;
            }
            Finding& finding = report.add({member}, told->place,
                filled(Words::tr("%1 advertises %2 to its peers, but they cannot reach it there. %3"),
                    {member->name, told->value, reason}));
            const auto colon = told->value.rfind(':');
            if (fault == Unreachable::WebPort || fault == Unreachable::OtherPort)
                finding.repair = view.files().replace(told->place, "--cluster.advertise-address=" + told->value,
                    "--cluster.advertise-address=" + told->value.substr(0, colon + 1) + port);
        }
}

void lookForStrangers(const View& view, Report& report)
{
    for (const Group& group : view.groups())
        for (const Server* member : group.servers) {
            const Resource* resource = view.resourceOf(*member);
            if (member->kind != Kind::Alertmanager || group.servers.size() < 2 || resource == nullptr ||
                !resource->isKubernetes || !member->areFlagsKnown || isGossipOff(*member))
                continue;
            const bool hasLabel = member->flag("cluster.label") != nullptr || isOlder(*member, labelsSince);
            constexpr Duration usual = std::chrono::hours{6};
            const bool forgets = spanOfFlag(*member, "cluster.reconnect-timeout", usual).value_or(Duration{}) < usual;
            if (hasLabel && forgets)
                continue;
            const std::string lacks = hasLabel ? Words::tr("This cluster tries to reconnect to lost pods for six "
                                                           "hours, and another pod may get their IP address.")
                                               : Words::tr("This cluster has no label that keeps others out.");
            Finding& finding = report.add(resource->place,
                filled(Words::tr("Another team's Alertmanager may join this cluster by accident. %1"), {lacks}));
            if (hasLabel)
                finding.fix = Words::tr("Add --cluster.reconnect-timeout=5m.");
        }
}

/// Calls `checkPair` for the pairs of members whose flags are known. In each cluster, it stops once the callback
/// returns true.
void comparePairs(const View& view, const std::function<bool(const Server& a, const Server& b)>& use)
{
    const auto findIn = [&](const std::vector<const Server*>& members) {
        for (std::size_t i = 1; i < members.size(); ++i)
            for (std::size_t k = 0; k < i; ++k)
                if (members[k]->areFlagsKnown && members[i]->areFlagsKnown && use(*members[k], *members[i]))
                    return;
    };
    for (const Group& group : view.groups())
        if (group.kind == Kind::Alertmanager)
            findIn(group.servers);
}

void lookForOtherLabels(const View& view, Report& report)
{
    comparePairs(view, [&](const Server& first, const Server& other) {
        const Text* its = first.flag("cluster.label");
        const Text* others = other.flag("cluster.label");
        const auto valueOf = [](const Text* label) { return label == nullptr ? std::string() : label->value; };
        const bool areKnown = (its == nullptr || its->known) && (others == nullptr || others->known);
        const Text* written = others != nullptr ? others : its;
        if (!areKnown || written == nullptr || valueOf(its) == valueOf(others))
            return false;
        Finding& finding = report.add({&first, &other}, written->place,
            filled(Words::tr("%1 and %2 have different cluster labels, so they ignore each other and notifications "
                             "arrive twice."),
                {first.name, other.name}));
        if (others != nullptr && its != nullptr)
            finding.repair = view.files().replace(
                others->place, "--cluster.label=" + others->value, "--cluster.label=" + its->value);
        return true;
    });
}

void lookForEqualNames(const View& view, Report& report)
{
    comparePairs(view, [&](const Server& first, const Server& other) {
        const Text* its = first.flag("cluster.peer-name");
        const Text* others = other.flag("cluster.peer-name");
        if (its == nullptr || others == nullptr || !its->known || !others->known || its->value.empty() ||
            its->value != others->value || isOlder(first, namesSince) || isOlder(other, namesSince))
            return false;
        report.add({&first, &other}, others->place,
            filled(Words::tr(
                       "%1 and %2 have the same peer name %3, so they do not connect and notifications arrive twice."),
                {first.name, other.name, its->value}));
        return true;
    });
}

} // namespace membership

const Rule advertiseAddressMissing{
    .id = "advertise-address-missing",
    .severity = Severity::Error,
    .found = "An Alertmanager does not advertise an address that its peers can use. Neither "
             "--cluster.advertise-address nor --cluster.listen-address contains an IP address. Alertmanager cannot "
             "find the right one itself behind a published port, on two networks, or without a private IP address.",
    .happens = "The peers get an internal address and lose each other every few seconds. Or Alertmanager does not "
               "start, with the error \"no private IP found\".",
    .fix = Words::marked("Add --cluster.advertise-address=ADDRESS:9094, with an address that the peers can reach. In "
                         "Kubernetes, use $(POD_IP)."),
    .evidence = "AM#1434 AM#1484 AM#2284 AM#2384 HC#2880 https://github.com/jmb12686/raspi-docker-stacks/pull/6",
    .look = membership::lookForMissingAddress,
};

const Rule advertiseAddressIsAName{
    .id = "advertise-address-is-a-name",
    .severity = Severity::Error,
    .found = "The advertised cluster address is a host name. --cluster.advertise-address needs an IP address.",
    .happens = "0.25 and 0.33 end with exit code 1 and \"Failed to parse advertise address\". (The documentation only "
               "mentions a warning.)",
    .isMeasured = true,
    .fix = Words::marked("Use the IP address."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .look = membership::lookForNames,
};

const Rule advertisedAddressUnreachable{
    .id = "advertised-address-unreachable",
    .severity = Severity::Error,
    .found = "An Alertmanager advertises an address that its peers cannot reach: 0.0.0.0, a loopback address, its web "
             "port, or another port at which nothing listens for gossip.",
    .happens = "With the web port, the cluster kept breaking apart and coming together again, and 3 or 4 of 14 "
               "notifications arrived twice.",
    .isMeasured = true,
    .fix = Words::marked("Advertise the IP address of the machine or pod, and the port of --cluster.listen-address. "
                         "The default is 9094."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .look = membership::lookForUnreachable,
};

const Rule clusterWithoutALabel{
    .id = "cluster-without-a-label",
    .severity = Severity::Warning,
    .found = "Alertmanagers in Kubernetes have no cluster label, or try to reconnect to lost peers for the default six "
             "hours. The flags are --cluster.label (0.26 and later) and --cluster.reconnect-timeout. "
             "prometheus-operator sets both.",
    .happens = "A pod of another cluster gets the IP address of a deleted pod, and the two clusters become one.",
    .fix = Words::marked("Add --cluster.label=NAMESPACE/NAME and --cluster.reconnect-timeout=5m."),
    .evidence = "AM#2250 AM#2295 https://github.com/hashicorp/memberlist/issues/241",
    .look = membership::lookForStrangers,
};

const Rule clusterLabelsDiffer{
    .id = "cluster-labels-differ",
    .severity = Severity::Error,
    .found = "Alertmanagers of one cluster have different cluster labels, or only some of them have one. The 0.25 in "
             "Debian 12 does not know --cluster.label.",
    .happens = "Each Alertmanager only saw itself, and every notification arrived twice.",
    .isMeasured = true,
    .fix = Words::marked(
        "Give all Alertmanagers of the cluster the same --cluster.label, and change it on all of them at once."),
    .evidence = "https://github.com/prometheus/alertmanager/releases/tag/v0.26.0",
    .look = membership::lookForOtherLabels,
};

const Rule peerNamesEqual{
    .id = "peer-names-equal",
    .severity = Severity::Error,
    .found = "Two Alertmanagers of a cluster have the same peer name. --cluster.peer-name exists since 0.30.",
    .happens = "Each Alertmanager only saw itself, and every notification arrived twice.",
    .isMeasured = true,
    .fix = Words::marked("Use the name of the pod or machine, or remove --cluster.peer-name."),
    .evidence = "AM#4636",
    .look = membership::lookForEqualNames,
};

} // namespace halab::deploy::lint
