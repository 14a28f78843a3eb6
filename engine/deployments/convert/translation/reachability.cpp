#include "convert/translation/reachability.h"

#include "lint/network/external_gossip.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::convert {

namespace {

/// Returns true if the lint `findings` show that the Alertmanager `server` advertises a gossip address that its peers
/// cannot use.
bool advertisesUnusableAddress(const std::vector<lint::CheckFinding>& findings, const deploy::DeployedServer& server)
{
    const deploy::SourceValue* advertised = server.flag("cluster.advertise-address");
    return std::ranges::any_of(findings, [&](const lint::CheckFinding& finding) {
        return (finding.rule == lint::advertiseAddressMissing.id && finding.location == server.location) ||
            (finding.rule == lint::advertisedAddressUnreachable.id && advertised != nullptr &&
                finding.location == advertised->location && finding.severity != lint::Severity::Hint);
    });
}

} // namespace

std::optional<lab::Blocked> blockedGossip(const lint::DeploymentView& view,
    const std::vector<lint::CheckFinding>& findings, const deploy::DeployedServer& from,
    const deploy::DeployedServer& to)
{
    const auto socket = lint::findGossipSocket(to);
    const bool isBoundToOwnLoopback = socket && lint::isLoopback(socket->host) && !view.deployment().isRunning &&
        std::ranges::any_of(findings, [&](const lint::CheckFinding& finding) {
            return finding.rule == lint::clusterNotConnected.id && finding.location == socket->location;
        });
    if (isBoundToOwnLoopback || advertisesUnusableAddress(findings, to))
        return lab::Blocked::All;
    const auto outside = lint::externalGossipAccessOf(view, to);
    if (!from.machine.empty() && from.machine == to.machine &&
        (from.site == to.site || outside == lint::ExternalGossipAccess::NotNeeded))
        return std::nullopt;
    if (outside == lint::ExternalGossipAccess::Closed)
        return lab::Blocked::All;
    const auto gossipPorts = to.gossipIngressPorts.empty() && outside == lint::ExternalGossipAccess::Published
        ? lint::publishedGossipPorts(to)
        : to.gossipIngressPorts;
    if (gossipPorts.empty())
        return std::nullopt;
    if (std::ranges::none_of(gossipPorts, &deploy::PublishedPort::tcp)) // Joining needs TCP.
        return lab::Blocked::All;
    const bool needsUdp = to.flag("cluster.tls-config") == nullptr;
    return needsUdp && std::ranges::none_of(gossipPorts, &deploy::PublishedPort::udp) ? std::optional(lab::Blocked::Udp)
                                                                                      : std::nullopt;
}

} // namespace halab::convert
