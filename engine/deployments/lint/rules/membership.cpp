// Lint rules for how Alertmanager cluster members identify themselves: advertised address, cluster label and peer name.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/network/external_gossip.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>
#include <functional>

namespace halab::lint {

namespace {

constexpr deploy::Version clusterLabelMinVersion{.major = 0, .minor = 26};
constexpr deploy::Version peerNameMinVersion{.major = 0, .minor = 30};

bool runsVersionBefore(const deploy::DeployedServer& server, const deploy::Version& version)
{
    return server.version && *server.version < version;
}

/// Returns true if an address flag names a specific host, or if its value is unknown. Wildcard addresses such as
/// "[::]:9094" and ":9094" name no host. Returns false for nullptr.
bool hasSpecificHost(const deploy::SourceValue* value)
{
    if (value == nullptr)
        return false;
    const auto host = parseHostAndPort(value->value).host;
    return !value->known || (!host.empty() && host != "0.0.0.0" && host != "::");
}

void checkAdvertiseAddressMissing(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups())
        for (const deploy::DeployedServer* member : group.servers) {
            const bool hasPeers = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            if (member->kind != deploy::ServerKind::Alertmanager || !hasPeers)
                continue;
            const ExternalGossipAccess access = externalGossipAccessOf(view, *member);
            const bool detectsOwnAddress =
                member->detectsOwnAddress != deploy::Tristate::No && access != ExternalGossipAccess::Published;
            // A closed port is a worse problem, and cluster-not-connected reports it.
            const bool isClosed = access == ExternalGossipAccess::Closed;
            if (detectsOwnAddress || isClosed || !member->areFlagsKnown || isGossipOff(*member) ||
                hasSpecificHost(member->flag("cluster.advertise-address")) ||
                hasSpecificHost(member->flag("cluster.listen-address")))
                continue;
            const deploy::WorkloadResource* resource = view.resourceOf(*member);
            const bool isInSwarm = member->machine.empty() && (resource == nullptr || !resource->isKubernetes);
            const auto fix = isInSwarm
                ? I18n::tr("In a Swarm, let a shell find the address: set entrypoint: [/bin/sh, -c], and add "
                           "--cluster.advertise-address=$$(hostname -i):%1 to the command.")
                : I18n::tr("Add --cluster.advertise-address=ADDRESS:%1, with an address that the peers can reach. In "
                           "Kubernetes, use $(POD_IP).");
            report
                .add({member}, member->location,
                    formatMessage(
                        I18n::tr(
                            "%1 does not advertise an address that its peers can use, so they lose contact with it."),
                        asSubject(member->name)))
                .fix = formatText(fix, {advertisedGossipPort(*member)});
        }
}

void checkAdvertiseAddressIsHostName(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const deploy::SourceValue* advertised = server.flag("cluster.advertise-address");
        if (server.kind != deploy::ServerKind::Alertmanager || advertised == nullptr || !advertised->known ||
            advertised->value.contains('$'))
            continue;
        const auto [host, port] = parseHostAndPort(advertised->value);
        if (host.empty() || isIpLiteral(host))
            continue;
        CheckFinding& finding = report.add({&server}, advertised->location,
            formatMessage(I18n::tr("%1 is a host name, but Alertmanager needs an IP address here. It will not start."),
                asSubject(advertised->value)));
        const auto address =
            std::ranges::find_if(server.names, [](const std::string& name) { return isIpLiteral(name); });
        if (address != server.names.end())
            finding.repair =
                view.files().replace(advertised->location, "--cluster.advertise-address=" + advertised->value,
                    "--cluster.advertise-address=" + *address + ":" + std::to_string(port));
    }
}

/// Why peers cannot reach an Alertmanager at its --cluster.advertise-address.
enum class AdvertiseAddressProblem { None, WildcardAddress, Loopback, WebPort, NonGossipPort };

/// Returns true if the Alertmanager `member` has a gossip peer that cannot reach it over the loopback interface.
bool hasPeerBeyondLoopback(const DeploymentView& view, const ReplicaGroup& group, const deploy::DeployedServer& member)
{
    const auto sharesLoopback = [&](const deploy::DeployedServer* other) {
        return shareMachineNetwork(member, *other);
    };
    if (view.deployment().isLab)
        return false; // each lab node has its own address, and all run on one machine
    const auto peers = member.flagsNamed("cluster.peer");
    return !std::ranges::all_of(group.servers, sharesLoopback) ||
        std::ranges::any_of(peers, [&](const deploy::SourceValue* peer) {
            const auto host = parseHostAndPort(peer->value).host;
            const bool isOwnAddress = std::ranges::contains(member.names, host);
            return peer->known && isIpLiteral(host) && !isLoopback(host) && !isOwnAddress;
        });
}

/// Returns true if the host port `port` is, or may be, forwarded to the gossip port of the Alertmanager `member`.
bool mayForwardToGossipPort(const deploy::DeployedServer& member, std::uint16_t port)
{
    return std::ranges::any_of(member.publishedPorts, [&](const deploy::PublishedPort& mapping) {
        return (mapping.hostPort == port || mapping.hostPort == 0) &&
            (mapping.port == gossipPortOf(member) || mapping.port == 0);
    });
}

/// Returns true if any server in `group` has the flag --cluster.peer=HOST:PORT, where HOST is `host` and PORT is the
/// gossip port of `member`. Such a flag implies that no port forwarding is in use.
bool isListedAsPeerAtGossipPort(
    const ReplicaGroup& group, const deploy::DeployedServer& member, const std::string& host)
{
    return std::ranges::any_of(group.servers, [&](const deploy::DeployedServer* other) {
        const auto peers = other->flagsNamed("cluster.peer");
        return std::ranges::any_of(peers, [&](const deploy::SourceValue* peer) {
            const auto peerAddress = parseHostAndPort(peer->value);
            return peer->known && peerAddress.host == host && peerAddress.port == gossipPortOf(member);
        });
    });
}

AdvertiseAddressProblem findAdvertiseAddressProblem(const DeploymentView& view, const ReplicaGroup& group,
    const deploy::DeployedServer& member, const deploy::SourceValue& advertised)
{
    // The port of "$(POD_IP):9093" is known even though the host is not.
    const auto colon = advertised.value.rfind(':');
    const auto [host, port] = parseHostAndPort(
        advertised.known ? advertised.value : "x" + advertised.value.substr(std::min(colon, advertised.value.size())));
    if (advertised.known && !isIpLiteral(host))
        return AdvertiseAddressProblem::None; // reported by advertise-address-is-a-name
    if (advertised.known && (host == "0.0.0.0" || host == "::" || isLoopback(host)) &&
        hasPeerBeyondLoopback(view, group, member))
        return isLoopback(host) ? AdvertiseAddressProblem::Loopback : AdvertiseAddressProblem::WildcardAddress;
    if (port == 0 || port == gossipPortOf(member) || !member.areFlagsKnown || mayForwardToGossipPort(member, port))
        return AdvertiseAddressProblem::None;
    if (port == webPortOf(member))
        return AdvertiseAddressProblem::WebPort;
    return advertised.known && isListedAsPeerAtGossipPort(group, member, host) ? AdvertiseAddressProblem::NonGossipPort
                                                                               : AdvertiseAddressProblem::None;
}

void checkAdvertisedAddressUnreachable(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups())
        for (const deploy::DeployedServer* member : group.servers) {
            const bool hasPeers = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            const deploy::SourceValue* advertised = member->flag("cluster.advertise-address");
            if (member->kind != deploy::ServerKind::Alertmanager || !hasPeers || advertised == nullptr ||
                isGossipOff(*member))
                continue;
            const AdvertiseAddressProblem problem = findAdvertiseAddressProblem(view, group, *member, *advertised);
            const std::string port = std::to_string(gossipPortOf(*member));
            if (problem == AdvertiseAddressProblem::None)
                continue;
            const std::string reason = problem == AdvertiseAddressProblem::WildcardAddress
                ? I18n::tr("This is not the address of a machine.")
                : problem == AdvertiseAddressProblem::Loopback ? I18n::tr("Each machine finds only itself there.")
                : problem == AdvertiseAddressProblem::WebPort
                ? formatText(I18n::tr("This is its web port. It gossips on port %1."), {port})
                : formatText(I18n::tr("It gossips on port %1."), {port});
            const std::string ownLoopback = dedicatedLoopbackOf(*member);
            const auto hasDistinctLoopback = [&](const deploy::DeployedServer* other) {
                return other == member ||
                    (!dedicatedLoopbackOf(*other).empty() && dedicatedLoopbackOf(*other) != ownLoopback);
            };
            if (problem == AdvertiseAddressProblem::Loopback &&
                ownLoopback == parseHostAndPort(advertised->value).host && group.servers.size() > 1 &&
                std::ranges::all_of(group.servers, hasDistinctLoopback)) {
                report
                    .add({member}, advertised->location,
                        formatMessage(I18n::tr("%1 advertises %2, which only peers on the same computer can reach."),
                            asSubject(member->name), asSubject(advertised->value)))
                    .severity = Severity::Hint;
                continue;
            }
            CheckFinding& finding = report.add({member}, advertised->location,
                formatMessage(I18n::tr("%1 advertises %2 to its peers, but they cannot reach it there. %3"),
                    asSubject(member->name), asSubject(advertised->value), reason));
            const auto colon = advertised->value.rfind(':');
            if (problem == AdvertiseAddressProblem::WebPort || problem == AdvertiseAddressProblem::NonGossipPort)
                finding.repair =
                    view.files().replace(advertised->location, "--cluster.advertise-address=" + advertised->value,
                        "--cluster.advertise-address=" + advertised->value.substr(0, colon + 1) + port);
        }
}

void checkClusterWithoutLabel(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups())
        for (const deploy::DeployedServer* member : group.servers) {
            const deploy::WorkloadResource* resource = view.resourceOf(*member);
            if (member->kind != deploy::ServerKind::Alertmanager || group.servers.size() < 2 || resource == nullptr ||
                !resource->isKubernetes || !member->areFlagsKnown || isGossipOff(*member))
                continue;
            const bool hasLabel =
                member->flag("cluster.label") != nullptr || runsVersionBefore(*member, clusterLabelMinVersion);
            constexpr Duration defaultReconnectTimeout = std::chrono::hours{6};
            const bool hasShortReconnectTimeout =
                durationOfFlag(*member, "cluster.reconnect-timeout", defaultReconnectTimeout).value_or(Duration{}) <
                defaultReconnectTimeout;
            if (hasLabel && hasShortReconnectTimeout)
                continue;
            const std::string reason = hasLabel ? I18n::tr("This cluster tries to reconnect to lost pods for six "
                                                           "hours, and another pod may get their IP address.")
                                                : I18n::tr("This cluster has no label that keeps others out.");
            CheckFinding& finding = report.add(resource->location,
                formatText(I18n::tr("Another team's Alertmanager may join this cluster by accident. %1"), {reason}));
            if (hasLabel)
                finding.fix = I18n::tr("Add --cluster.reconnect-timeout=5m.");
        }
}

/// Calls `checkPair` for each pair of Alertmanagers within a cluster, if the flags of both are known. When the callback
/// returns true, the cluster's remaining pairs are skipped.
void forEachMemberPair(const DeploymentView& view,
    const std::function<bool(const deploy::DeployedServer& a, const deploy::DeployedServer& b)>& checkPair)
{
    const auto findIn = [&](const std::vector<const deploy::DeployedServer*>& members) {
        for (std::size_t i = 1; i < members.size(); ++i)
            for (std::size_t k = 0; k < i; ++k)
                if (members[k]->areFlagsKnown && members[i]->areFlagsKnown && checkPair(*members[k], *members[i]))
                    return;
    };
    for (const ReplicaGroup& group : view.groups())
        if (group.kind == deploy::ServerKind::Alertmanager)
            findIn(group.servers);
}

void checkClusterLabelsDiffer(const DeploymentView& view, RuleReporter& report)
{
    forEachMemberPair(view, [&](const deploy::DeployedServer& first, const deploy::DeployedServer& other) {
        const deploy::SourceValue* firstFlag = first.flag("cluster.label");
        const deploy::SourceValue* otherFlag = other.flag("cluster.label");
        const auto valueOf = [](const deploy::SourceValue* label) {
            return label == nullptr ? std::string() : label->value;
        };
        const bool areKnown = (firstFlag == nullptr || firstFlag->known) && (otherFlag == nullptr || otherFlag->known);
        const deploy::SourceValue* reportedFlag = otherFlag != nullptr ? otherFlag : firstFlag;
        if (!areKnown || reportedFlag == nullptr || valueOf(firstFlag) == valueOf(otherFlag))
            return false;
        CheckFinding& finding = report.add({&first, &other}, reportedFlag->location,
            formatMessage(
                I18n::tr("%1 and %2 have different cluster labels, so they ignore each other and notifications "
                         "arrive twice."),
                asSubject(first.name), asSubject(other.name)));
        if (otherFlag != nullptr && firstFlag != nullptr)
            finding.repair = view.files().replace(
                otherFlag->location, "--cluster.label=" + otherFlag->value, "--cluster.label=" + firstFlag->value);
        return true;
    });
}

void checkPeerNamesEqual(const DeploymentView& view, RuleReporter& report)
{
    forEachMemberPair(view, [&](const deploy::DeployedServer& first, const deploy::DeployedServer& other) {
        const deploy::SourceValue* firstFlag = first.flag("cluster.peer-name");
        const deploy::SourceValue* otherFlag = other.flag("cluster.peer-name");
        if (firstFlag == nullptr || otherFlag == nullptr || !firstFlag->known || !otherFlag->known ||
            firstFlag->value.empty() || firstFlag->value != otherFlag->value ||
            runsVersionBefore(first, peerNameMinVersion) || runsVersionBefore(other, peerNameMinVersion))
            return false;
        report.add({&first, &other}, otherFlag->location,
            formatMessage(
                I18n::tr(
                    "%1 and %2 have the same peer name %3, so they do not connect and notifications arrive twice."),
                asSubject(first.name), asSubject(other.name), asSubject(firstFlag->value)));
        return true;
    });
}

} // namespace

const LintRule advertiseAddressMissing{
    .id = "advertise-address-missing",
    .severity = Severity::Error,
    .description =
        "An Alertmanager does not advertise an address that its peers can use. Neither "
        "--cluster.advertise-address nor --cluster.listen-address contains an IP address. Alertmanager cannot "
        "find the right one itself behind a published port, on two networks, or without a private IP address.",
    .consequence = "The peers get an internal address and lose each other every few seconds. Or Alertmanager does not "
                   "start, with the error \"no private IP found\".",
    .fix = I18n::trNoop("Add --cluster.advertise-address=ADDRESS:9094, with an address that the peers can reach. In "
                        "Kubernetes, use $(POD_IP)."),
    .evidence = "AM#1434 AM#1484 AM#2284 AM#2384 HC#2880 https://github.com/jmb12686/raspi-docker-stacks/pull/6",
    .requirements = RuleRequirements({needs::complete(needs::advertiseFlags), needs::alertmanagerNetwork}),
    .check = checkAdvertiseAddressMissing,
};

const LintRule advertiseAddressIsAName{
    .id = "advertise-address-is-a-name",
    .severity = Severity::Error,
    .description = "The advertised cluster address is a host name. --cluster.advertise-address needs an IP address.",
    .consequence =
        "0.25 and 0.33 end with exit code 1 and \"Failed to parse advertise address\". (The documentation only "
        "mentions a warning.)",
    .isMeasured = true,
    .fix = I18n::trNoop("Use the IP address."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::alertmanager(deploy::ServerAspect::Flags, "cluster.advertise-address")}),
    .check = checkAdvertiseAddressIsHostName,
    .preventsStart = true,
    .isMaskedByLab = true,
    .lossHeadline = I18n::trNoop("A server does not start. The other results assume that it does."),
};

const LintRule advertisedAddressUnreachable{
    .id = "advertised-address-unreachable",
    .severity = Severity::Error,
    .description =
        "An Alertmanager advertises an address that its peers cannot reach: 0.0.0.0, a loopback address, its web "
        "port, or another port at which nothing listens for gossip.",
    .consequence = "With the web port, the cluster kept breaking apart and coming together again, and 3 or 4 of 14 "
                   "notifications arrived twice.",
    .isMeasured = true,
    .fix = I18n::trNoop("Advertise the IP address of the machine or pod, and the port of --cluster.listen-address. "
                        "The default is 9094."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::advertiseFlags, needs::alertmanagerNetwork}),
    .check = checkAdvertisedAddressUnreachable,
};

const LintRule clusterWithoutALabel{
    .id = "cluster-without-a-label",
    .severity = Severity::Warning,
    .description =
        "Alertmanagers in Kubernetes have no cluster label, or try to reconnect to lost peers for the default six "
        "hours. The flags are --cluster.label (0.26 and later) and --cluster.reconnect-timeout. "
        "prometheus-operator sets both.",
    .consequence = "A pod of another cluster gets the IP address of a deleted pod, and the two clusters become one.",
    .fix = I18n::trNoop("Add --cluster.label=NAMESPACE/NAME and --cluster.reconnect-timeout=5m."),
    .evidence = "AM#2250 AM#2295 https://github.com/hashicorp/memberlist/issues/241",
    .requirements = RuleRequirements({needs::alertmanager(deploy::ServerAspect::Flags, "cluster.reconnect-timeout")}),
    .check = checkClusterWithoutLabel,
};

const LintRule clusterLabelsDiffer{
    .id = "cluster-labels-differ",
    .severity = Severity::Error,
    .description =
        "Alertmanagers of one cluster have different cluster labels, or only some of them have one. The 0.25 in "
        "Debian 12 does not know --cluster.label.",
    .consequence = "Each Alertmanager only saw itself, and every notification arrived twice.",
    .isMeasured = true,
    .fix = I18n::trNoop(
        "Give all Alertmanagers of the cluster the same --cluster.label, and change it on all of them at once."),
    .evidence = "https://github.com/prometheus/alertmanager/releases/tag/v0.26.0",
    .requirements = RuleRequirements({needs::alertmanagerCluster,
        needs::complete(needs::alertmanager(deploy::ServerAspect::Flags, "cluster.label"))}),
    .check = checkClusterLabelsDiffer,
};

const LintRule peerNamesEqual{
    .id = "peer-names-equal",
    .severity = Severity::Error,
    .description = "Two Alertmanagers of a cluster have the same peer name. --cluster.peer-name exists since 0.30.",
    .consequence = "Each Alertmanager only saw itself, and every notification arrived twice.",
    .isMeasured = true,
    .fix = I18n::trNoop("Use the name of the pod or machine, or remove --cluster.peer-name."),
    .evidence = "AM#4636",
    .requirements = RuleRequirements(
        {needs::alertmanagerCluster, needs::alertmanager(deploy::ServerAspect::Flags, "cluster.peer-name")}),
    .check = checkPeerNamesEqual,
};

} // namespace halab::lint
