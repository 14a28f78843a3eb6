// Lint rules for gossip connectivity. Alertmanagers that cannot reach each other each send every notification.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/network/external_gossip.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>
#include <set>

namespace halab::lint {

namespace {

/// A --cluster.peer address that a cluster member cannot reach.
struct UnreachablePeer {
    const deploy::DeployedServer* member;
    const deploy::SourceValue* peer;
    /// What the peer address resolves to.
    ResolvedAddress resolved;
};

/// Describes which Alertmanagers of a cluster can connect to each other through --cluster.peer.
struct GossipConnectivity {
    /// The cluster's Alertmanagers, split into sets that are connected by gossip. A single set means that all are
    /// connected.
    std::vector<std::set<const deploy::DeployedServer*>> partitions;
    std::vector<UnreachablePeer> unreachablePeers;
    /// True if all gossip connections are known. False if there may be connections that the deployment's files do not
    /// show.
    bool isKnown = true;
};

bool isGossipPortOpen(const deploy::DeployedServer& from, const deploy::DeployedServer& to)
{
    const bool isSameMachine = !from.machine.empty() && from.machine == to.machine;
    return isSameMachine || to.gossipIngressPorts.empty() ||
        std::ranges::any_of(
            to.gossipIngressPorts, [](const deploy::PublishedPort& port) { return port.tcp || port.udp; });
}

/// Merges the two sets in `partitions` that contain `a` and `b`. Each set holds Alertmanagers that are connected by
/// gossip.
void mergePartitions(std::vector<std::set<const deploy::DeployedServer*>>& partitions, const deploy::DeployedServer* a,
    const deploy::DeployedServer* b)
{
    const auto partitionOf = [&](const deploy::DeployedServer* server) {
        return std::ranges::find_if(partitions, [&](const auto& partition) { return partition.contains(server); });
    };
    const auto partitionA = partitionOf(a);
    const auto partitionB = partitionOf(b);
    if (partitionA == partitionB || partitionA == partitions.end() || partitionB == partitions.end())
        return;
    partitionA->merge(*partitionB);
    partitions.erase(partitionB);
}

/// Determines which members of `group` can connect to each other, by following their --cluster.peer flags. With
/// `assumePortsOpen`, closed ports count as open.
GossipConnectivity analyzeGossipConnectivity(
    const DeploymentView& view, const ReplicaGroup& group, bool assumePortsOpen = false)
{
    GossipConnectivity out;
    for (const deploy::DeployedServer* member : group.servers)
        out.partitions.push_back({member});
    for (const deploy::DeployedServer* member : group.servers) {
        out.isKnown = out.isKnown && member->areFlagsKnown;
        for (const deploy::SourceValue* peer : member->flagsNamed("cluster.peer")) {
            const ResolvedAddress resolved = view.resolveAddress(*member, *peer, deploy::ServerKind::Alertmanager);
            const bool isLoadBalanced = resolved.frontend != nullptr && resolved.servers.size() > 1 &&
                resolved.frontend->routing == deploy::ServiceFrontend::Routing::LoadBalanced;
            out.isKnown = out.isKnown && resolved.isKnown && !isLoadBalanced;
            bool isFound = false;
            for (const deploy::DeployedServer* other : resolved.servers) {
                const bool isClosed = resolved.reach == AddressReach::Nothing &&
                    !(assumePortsOpen && resolved.obstacle == AddressObstacle::PortNotPublished);
                if ((resolved.port != 0 && resolved.port != gossipPortOf(*other)) || isClosed ||
                    !(assumePortsOpen || isGossipPortOpen(*member, *other)))
                    continue;
                isFound = true;
                mergePartitions(out.partitions, member, other);
            }
            if (!isFound && resolved.isKnown && !resolved.includes(*member))
                out.unreachablePeers.push_back({member, peer, resolved});
        }
    }
    return out;
}

bool isAlertmanagerCluster(const ReplicaGroup& group)
{
    return group.kind == deploy::ServerKind::Alertmanager && group.servers.size() > 1;
}

/// Returns the group's gossip port, such as "9094", or the placeholder "PORT" if members use different ports.
std::string gossipPortText(const ReplicaGroup& group)
{
    const auto port = gossipPortOf(*group.servers.front());
    const bool isSamePort = std::ranges::all_of(
        group.servers, [&](const deploy::DeployedServer* member) { return gossipPortOf(*member) == port; });
    return isSamePort ? std::to_string(port) : "PORT";
}

void checkGossipPortUnpublished(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.kind != deploy::ServerKind::Alertmanager ||
            externalGossipAccessOf(view, server) != ExternalGossipAccess::Closed)
            continue;
        const std::string port = std::to_string(gossipPortOf(server)), externalPort = advertisedGossipPort(server);
        report
            .add({&server}, server.flag("cluster.peer")->location,
                formatMessage(I18n::tr("Peers on other machines cannot reach %1, because its gossip port %2 is not "
                                       "published. Each side sends every notification."),
                    asSubject(server.name), port))
            .fix = formatText(I18n::tr("Publish the port for TCP and UDP: %1:%2 and %3:%4/udp."),
            {externalPort, port, externalPort, port});
    }
}

/// Returns an Alertmanager pod in `group` that a peer cannot reach, because a NetworkPolicy blocks the pod's gossip
/// port. Returns nullptr if there is no such pod.
const deploy::DeployedServer* findPodBlockedByPolicy(const DeploymentView& view, const ReplicaGroup& group)
{
    const auto found = std::ranges::find_if(group.servers, [&](const deploy::DeployedServer* member) {
        const deploy::WorkloadResource* resource = view.resourceOf(*member);
        return resource != nullptr && resource->isKubernetes &&
            std::ranges::any_of(group.servers, [&](const deploy::DeployedServer* other) {
                return other != member && !isGossipPortOpen(*other, *member);
            });
    });
    return found == group.servers.end() ? nullptr : *found;
}

/// Returns the gossip socket of `server` if it is bound to a loopback address that `peer` does not share.
std::optional<ServerSocket> findSocketHiddenFrom(
    const deploy::DeployedServer& server, const deploy::DeployedServer& peer)
{
    auto socket = findGossipSocket(server);
    return socket && isLoopback(socket->host) && &server != &peer && !shareMachineNetwork(server, peer) ? socket
                                                                                                        : std::nullopt;
}

void reportGossipOnLoopback(const DeploymentView& view, const std::vector<const deploy::DeployedServer*>& servers,
    const ServerSocket& socket, const std::string& peer, RuleReporter& report)
{
    CheckFinding& finding = report.add(servers, socket.location,
        formatMessage(I18n::tr("%1 listens for gossip only on %2, which %3 cannot reach. Each of them sends every "
                               "notification."),
            asSubject(servers.front()->name), socket.host, asSubject(peer)));
    finding.fix = I18n::tr("Let the server listen on an address that the sender can reach, such as 0.0.0.0.");
    finding.repair = view.files().replace(
        socket.location, "--cluster.listen-address=" + socket.host, "--cluster.listen-address=0.0.0.0");
}

/// Reports each container that gossips only on its own loopback, and has a peer outside the files.
void checkLoopbackGossipToUnknownPeer(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const auto socket = findGossipSocket(server);
        if (!socket || !isLoopback(socket->host) || !hasOwnNetwork(server) || view.deployment().isLab)
            continue;
        for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
            if (peer->known && !isLoopback(parseHostAndPort(peer->value).host) &&
                !view.resolveAddress(server, *peer, deploy::ServerKind::Alertmanager).isKnown)
                reportGossipOnLoopback(view, {&server}, *socket, peer->value, report);
    }
}

/// Reports the members that gossip only on loopback. Such a member can join a peer, but that peer never gets an answer
/// to its probes. Returns true if there is one.
bool checkGossipOnLoopback(const DeploymentView& view, const ReplicaGroup& group, RuleReporter& report)
{
    bool isFound = false;
    const auto check = [&](const deploy::DeployedServer& server, const deploy::DeployedServer& peer) {
        const auto socket = findSocketHiddenFrom(server, peer);
        if (!socket)
            return;
        isFound = true;
        reportGossipOnLoopback(view, {&server, &peer}, *socket, peer.name, report);
    };
    if (view.deployment().isLab || view.deployment().isRunning)
        return false;
    for (const deploy::DeployedServer* member : group.servers)
        for (const deploy::SourceValue* peer : member->flagsNamed("cluster.peer"))
            if (!isLoopback(parseHostAndPort(peer->value).host))
                for (const auto* other :
                    view.resolveAddress(*member, *peer, deploy::ServerKind::Alertmanager).servers) {
                    check(*other, *member);
                    check(*member, *other);
                }
    return isFound;
}

void checkClusterNotConnected(const DeploymentView& view, RuleReporter& report)
{
    checkGossipPortUnpublished(view, report);
    checkLoopbackGossipToUnknownPeer(view, report);
    for (const ReplicaGroup& group : view.groups()) {
        if (!isAlertmanagerCluster(group) ||
            std::ranges::any_of(
                group.servers, [](const deploy::DeployedServer* member) { return isGossipOff(*member); }))
            continue;
        if (checkGossipOnLoopback(view, group, report))
            continue;
        const GossipConnectivity connectivity = analyzeGossipConnectivity(view, group);
        if (!connectivity.isKnown || connectivity.partitions.size() < 2)
            continue;
        const deploy::DeployedServer* a = group.servers.front();
        const deploy::DeployedServer* b = *std::ranges::find_if_not(group.servers,
            [&](const deploy::DeployedServer* member) { return connectivity.partitions.front().contains(member); });
        const FindingMessage message =
            formatMessage(I18n::tr("%1 and %2 are not connected, so each of them sends every notification."),
                asSubject(a->name), asSubject(b->name));
        const std::string fix = formatText(
            I18n::tr(
                "Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:%1 for each of them."),
            {gossipPortText(group)});
        if (const deploy::DeployedServer* closed = findPodBlockedByPolicy(view, group)) {
            const std::string port = std::to_string(gossipPortOf(*closed));
            report
                .add(group.servers, closed->gossipIngressPorts.front().location,
                    formatMessage(I18n::tr("%1 This NetworkPolicy does not let them reach each other on port %2."),
                        message, port))
                .fix = formatText(
                I18n::tr("In the policy, allow port %1 for TCP and UDP between the Alertmanager pods."), {port});
            if (analyzeGossipConnectivity(view, group, true).partitions.size() < 2)
                continue; // the peer flags are correct; only the policy is wrong
        }
        if (connectivity.unreachablePeers.empty()) {
            report
                .add(group.servers,
                    b->flagsNamed("cluster.peer").empty() ? b->location : b->flag("cluster.peer")->location, message)
                .fix = fix;
            continue;
        }
        const UnreachablePeer& unreachable = connectivity.unreachablePeers.front();
        CheckFinding& finding = report.add(group.servers, unreachable.peer->location,
            formatMessage(I18n::tr("%1 %3 finds no peer at %2."), message, asSubject(unreachable.peer->value),
                asSubject(unreachable.member->name)));
        const std::string advice = adviceForObstacle(unreachable.peer->value, unreachable.resolved);
        finding.fix = advice.empty() ? fix : advice;
        if (!unreachable.resolved.servers.empty() &&
            isGossipPortOpen(*unreachable.member, *unreachable.resolved.servers.front())) {
            const auto host = unreachable.peer->value.substr(0, unreachable.peer->value.rfind(':'));
            finding.repair = view.files().replace(unreachable.peer->location, unreachable.peer->value,
                host + ":" + std::to_string(gossipPortOf(*unreachable.resolved.servers.front())));
        }
    }
}

void checkPeerNotResolvable(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        if (group.kind != deploy::ServerKind::Alertmanager)
            continue;
        const GossipConnectivity connectivity = analyzeGossipConnectivity(view, group);
        if (connectivity.partitions.size() > 1)
            continue; // a split cluster is worse, and cluster-not-connected reports it
        for (const UnreachablePeer& unreachable : connectivity.unreachablePeers)
            if (unreachable.resolved.resolvesToNothing())
                report.add(unreachable.peer->location,
                    formatMessage(I18n::tr("%2 cannot find its peer %1, because these files contain no such server."),
                        asSubject(unreachable.peer->value), asSubject(unreachable.member->name)));
    }
}

/// Returns the ports through which peers on other machines reach the server's gossip listener.
std::vector<deploy::PublishedPort> inboundGossipPorts(const DeploymentView& view, const deploy::DeployedServer& server)
{
    if (!server.gossipIngressPorts.empty())
        return server.gossipIngressPorts;
    // Peers connect directly to the pod's address, so the ports of its Service do not matter.
    if (const auto* resource = view.resourceOf(server);
        resource != nullptr && resource->isKubernetes && server.flag("cluster.advertise-address") == nullptr)
        return {};
    const auto peers = server.flagsNamed("cluster.peer");
    const bool hasPeersElsewhere = std::ranges::any_of(peers, [&](const deploy::SourceValue* peer) {
        return view.resolveAddress(server, *peer, deploy::ServerKind::Alertmanager).isOutsideSiteOf(server);
    });
    return hasPeersElsewhere ? publishedGossipPorts(server) : std::vector<deploy::PublishedPort>{};
}

void checkGossipHalfOpen(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.kind != deploy::ServerKind::Alertmanager || isGossipOff(server))
            continue;
        const auto ports = inboundGossipPorts(view, server);
        const bool tcp = std::ranges::any_of(ports, &deploy::PublishedPort::tcp);
        const bool udp = std::ranges::any_of(ports, &deploy::PublishedPort::udp);
        if (tcp == udp || (tcp && server.flag("cluster.tls-config") != nullptr))
            continue;
        report
            .add({&server}, ports.front().location,
                formatMessage(I18n::tr("The gossip port of %1 is open for %2 only. The cluster may look healthy, but "
                                       "notifications arrive twice."),
                    asSubject(server.name), (tcp ? "TCP" : "UDP")))
            .fix = formatText(I18n::tr("Open port %1 for both TCP and UDP. With --cluster.tls-config, TCP is enough."),
            {std::to_string(gossipPortOf(server))});
    }
}

void checkClusterSwitchedOff(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        for (const deploy::DeployedServer* member : group.servers) {
            const bool hasPeers =
                isAlertmanagerCluster(group) || (member->isOperatorManaged && member->flag("cluster.peer") != nullptr);
            if (!hasPeers || !isGossipOff(*member))
                continue;
            const SourceLocation& location = member->flag("cluster.listen-address")->location;
            report
                .add({member}, location,
                    formatMessage(I18n::tr("Gossip is switched off on %1, so notifications arrive twice."),
                        asSubject(member->name)))
                .repair =
                view.files().replace(location, "--cluster.listen-address=", "--cluster.listen-address=0.0.0.0:9094");
        }
    }
}

void checkDuplicatePeerKey(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::IgnoredSetting& ignored : view.deployment().ignoredSettings)
        if (ignored.reason == deploy::IgnoredSetting::Reason::DuplicateMapKey)
            report.add(ignored.key.location,
                formatText(
                    I18n::tr("Only the last %1 takes effect, because a YAML map can contain each key only once."),
                    {ignored.key.value}));
}

} // namespace

const LintRule clusterNotConnected{
    .id = "cluster-not-connected",
    .severity = Severity::Error,
    .description =
        "The Alertmanagers are not all connected with each other, directly or through another one. The flag is "
        "--cluster.peer. A peer counts as missing if its name or port is wrong, if its port is closed, or if it "
        "listens only on loopback. Port 6783 was the default before 0.15. If peers run on other machines, the gossip "
        "port also has to be published.",
    .consequence =
        "Each Alertmanager is a cluster of its own. Every notification arrives once from each of them, at the "
        "same moment.",
    .isMeasured = true,
    .fix = I18n::trNoop(
        "Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:9094 for each of them."),
    .evidence = "AM#2681 PO#2175 PO#2400 https://github.com/grafana/jsonnet-libs/issues/294",
    .requirements = RuleRequirements({needs::alertmanagerCluster, needs::complete(needs::peerFlags),
        needs::complete(needs::alertmanagerNetwork), needs::alertmanager(deploy::ServerAspect::State, "peers")}),
    .check = checkClusterNotConnected,
    .missingLink = MissingLink::Gossip,
};

const LintRule gossipHalfOpen{
    .id = "gossip-half-open",
    .severity = Severity::Error,
    .description =
        "The gossip port is open for only one of TCP and UDP. The rule checks ports for peers on other machines, "
        "and every NetworkPolicy.",
    .consequence =
        "With TCP alone, the status says ready and shows both Alertmanagers, but notifications arrive twice. "
        "Alertmanagers share their notification log over UDP. The only trace is a log line at level debug. A "
        "full exchange over TCP, once a minute, prevents about one duplicate in four. With UDP alone, each "
        "Alertmanager only sees itself, and every notification arrives twice.",
    .isMeasured = true,
    .fix = I18n::trNoop("Open port 9094 for both TCP and UDP. With --cluster.tls-config, TCP is enough."),
    .evidence = "AM#1909 AM#1550 PO#1574 https://github.com/cortexproject/cortex-helm-chart/issues/420 "
                "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::complete(
                                          needs::alertmanager(deploy::ServerAspect::Flags, "cluster.listen-address")),
        needs::complete(needs::alertmanagerNetwork), needs::alertmanager(deploy::ServerAspect::State, "counters udp")}),
    .check = checkGossipHalfOpen,
};

constexpr auto clusterSwitchedOffAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator, I18n::trNoop("In the spec of the %1 resource, set forceEnableClusterMode: true.")},
});

const LintRule clusterSwitchedOff{
    .id = "cluster-switched-off",
    .severity = Severity::Error,
    .description =
        "Gossip is switched off on one of several Alertmanagers, because its --cluster.listen-address is empty. "
        "prometheus-operator does this for replicas: 1.",
    .consequence = "Every notification arrived twice, at the same moment. It made no difference whether one or both "
                   "Alertmanagers were started like this.",
    .isMeasured = true,
    .fix = I18n::trNoop("Remove the empty --cluster.listen-address."),
    .evidence = "HC#1452 PO#3233 PO#3382",
    .requirements = RuleRequirements(
        {needs::alertmanagerCluster, needs::alertmanager(deploy::ServerAspect::Flags, "cluster.listen-address")}),
    .check = checkClusterSwitchedOff,
    .chartAdvice = {.stackAlertmanager = "alertmanagerSpec: {forceEnableClusterMode: true}"},
    .syntaxAdvice = clusterSwitchedOffAdvice,
};

const LintRule duplicatePeerKeyInHelmValues{
    .id = "cluster-peer-once",
    .severity = Severity::Error,
    .description = "Helm values repeat a key in a map of extra flags, for example cluster.peer.",
    .consequence = "A map can contain each key only once, so only the last peer reaches the command line.",
    .fix = I18n::trNoop("Use the chart's own setting for replicas or peers, or a setting that takes a list."),
    .evidence = "HC#193 HC#598 HC#1270",
    .requirements = RuleRequirements(),
    .check = checkDuplicatePeerKey,
};

const LintRule peerNotResolvable{
    .id = "peer-not-resolvable",
    .severity = Severity::Warning,
    .description = "An Alertmanager has a peer that does not exist here, or that only a name server on the monitored "
                   "machines can resolve.",
    .consequence =
        "A missing name does no harm at first. When the peer appears, it joins within 15 s (10 s with 0.33). "
        "But while a name server is down, a restarted 0.25 does not answer for 66 s. 0.33 answers after 1 s.",
    .isMeasured = true,
    .fix = I18n::trNoop("Add the name to /etc/hosts, or use the IP address. In Kubernetes, use a headless Service "
                        "with publishNotReadyAddresses."),
    .evidence = "AM#1449 AM#1661",
    .requirements = RuleRequirements({needs::peerFlags, needs::alertmanagerNetwork}),
    .check = checkPeerNotResolvable,
};

} // namespace halab::lint
