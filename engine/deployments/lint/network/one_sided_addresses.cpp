#include "lint/network/one_sided_addresses.h"

#include "base/text.h"
#include "base/url.h"
#include "deploy/setups.h"
#include "deploy/sources/compose/project.h"
#include "deploy/sources/systemd/unit_files.h"
#include "host/address.h"
#include "lint/network/machine_addresses.h"
#include "lint/network/service_addresses.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"
#include "settings/static_targets.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lint {

namespace {

using deploy::DeployedServer;

/// Returns the replica of `server` that has the same configuration file on another machine, or nullptr.
const DeployedServer* findRemoteReplica(const DeploymentView& view, const DeployedServer& server)
{
    const deploy::ServerFile* own = deploy::configurationFile(server);
    if (own == nullptr || server.machine.empty())
        return nullptr;
    for (const DeployedServer* other : view.groupOf(server).servers)
        if (const deploy::ServerFile* file = deploy::configurationFile(*other); file != nullptr &&
            file->document.location == own->document.location && !other->machine.empty() &&
            globalMachineKey(*other) != globalMachineKey(server))
            return other;
    return nullptr;
}

/// Returns the addresses that `server` connects to without a proxy, other than those of Alertmanagers and peers.
std::vector<deploy::SourceValue> listServiceAddresses(const DeployedServer& server)
{
    std::vector<deploy::SourceValue> out;
    if (server.alertmanager)
        for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers)
            for (const deploy::DeployedIntegration& integration : receiver.integrations)
                if (const auto url = parseUrl(integration.url.value);
                    url && integration.url.known && !integration.usesProxy)
                    out.push_back({.value = Endpoint{.host = url->host, .port = url->portOrDefault()}.toString(),
                        .location = integration.url.location});
    if (!server.prometheus)
        return out;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
        if (job.canonicalSettings.contains("proxy_url"))
            continue;
        for (const deploy::LocatedTarget& target : deploy::locateStaticTargets(job))
            out.push_back({.value = target.target.scrapedAddress, .location = target.location});
        if (job.exporterAddress && job.staticGroups.empty())
            out.push_back({.value = *job.exporterAddress, .location = job.name.location});
        if (!job.metricsPath.empty()) // otherwise, relabelling may change the address
            for (const std::string& address : job.targets.fileSdTargets)
                out.push_back({.value = address, .location = job.name.location});
    }
    return out;
}

/// Compares what an address reaches from two replicas on different machines.
class ReachComparison {
public:
    ReachComparison(const DeploymentView& view, const DeployedServer& server, const DeployedServer& replica)
        : m_view(view)
        , m_server(server)
        , m_replica(replica)
        , m_isSecond(isMarkedAsSecond(view.input(), server))
        , m_isReplicaSecond(isMarkedAsSecond(view.input(), replica))
    {
        if (m_isSecond && m_server.syntax != deploy::ServerSyntax::Compose)
            findOtherUnits();
    }

    /// Returns why only the replica reaches `address`, or std::nullopt if the files do not show that.
    std::optional<OneSidedAddress::Reason> findObstacle(const deploy::SourceValue& address) const
    {
        const auto [host, writtenPort] = parseHostAndPort(address.value);
        const std::uint16_t port = writtenPort == 0 ? 80 : writtenPort;
        if (!meansOwnMachine(m_replica, host))
            return findContainerObstacle(address, host, port);
        if (m_isSecond && !m_isReplicaSecond && meansOwnMachine(m_server, host) && !mayListenAt(port))
            return OneSidedAddress::Reason::OwnMachine;
        return std::nullopt;
    }

private:
    static bool meansOwnMachine(const DeployedServer& server, const std::string& host)
    {
        constexpr std::string_view dockerGateway = "172.17.0.1";
        if (!hasOwnNetwork(server))
            return isLoopback(host) || host == "0.0.0.0";
        const auto entry = server.addressByName.find(host);
        if (entry != server.addressByName.end())
            return entry->second == dockerGateway;
        return host == dockerGateway || host == "host.docker.internal";
    }

    /// Reads the units and /etc/default files on the server's machine that start no Prometheus or Alertmanager.
    void findOtherUnits()
    {
        const std::string& own = m_server.location.file;
        const std::string folder = own.substr(0, own.rfind("etc/") + 4);
        std::map<std::string, std::string> textsByUnit;
        const auto unitOf = [](std::string_view path) {
            const auto file = fileNameOf(path.substr(0, path.find(".service")));
            return std::string(file);
        };
        for (const auto& [name, text] : m_view.input().files)
            if (name.starts_with(folder + "default/") || name.starts_with(folder + "systemd/"))
                textsByUnit[unitOf(name)] += text;
        for (const DeployedServer& server : m_view.deployment().servers)
            if (server.kind != deploy::ServerKind::Other)
                textsByUnit.erase(unitOf(server.location.file));
        for (auto& [unit, text] : textsByUnit)
            m_otherUnits.push_back(std::move(text));
    }

    /// Returns true if the files start a program on the server's machine that may have this port.
    bool mayListenAt(std::uint16_t port) const
    {
        const auto mayHavePort = [&](const DeployedServer& other) {
            if (globalMachineKey(other) != globalMachineKey(m_server))
                return false;
            if (hasOwnNetwork(other))
                return std::ranges::contains(other.publishedPorts, port, &deploy::PublishedPort::hostPort);
            return other.kind == deploy::ServerKind::Other ||
                std::ranges::any_of(listSockets(other),
                    [&](const ServerSocket& socket) { return socket.port == port || !socket.isPortKnown; });
        };
        const auto mayStartListener = [&](const std::string& unit) {
            return !unit.contains("listen-address") || unit.contains(":" + std::to_string(port));
        };
        return std::ranges::any_of(m_view.deployment().servers, mayHavePort) ||
            std::ranges::any_of(m_otherUnits, mayStartListener);
    }

    std::optional<OneSidedAddress::Reason> findContainerObstacle(
        const deploy::SourceValue& address, const std::string& host, std::uint16_t port) const
    {
        const ResolvedAddress reached = resolveForAnyKind(m_view.addresses(), m_replica, address);
        const auto isNeighbour = [&](const DeployedServer* service) {
            return service->machine == m_replica.machine && hasOwnNetwork(*service) &&
                !service->machineNames.contains(host);
        };
        if (reached.reach == AddressReach::Nothing || reached.servers.empty() || isIpLiteral(host) ||
            m_replica.extraHostNames.contains(host) || !std::ranges::all_of(reached.servers, isNeighbour))
            return std::nullopt;
        if (!m_server.extraHostNames.contains(host)) {
            const ResolvedAddress own = resolveForAnyKind(m_view.addresses(), m_server, address);
            const bool areNamesKnown = own.isKnown || m_isSecond || m_isReplicaSecond;
            if (own.servers.empty() && own.frontend == nullptr && areNamesKnown && !host.contains('.'))
                return OneSidedAddress::Reason::NameUnknown;
            return std::nullopt;
        }
        const auto entry = m_server.addressByName.find(host);
        if (entry == m_server.addressByName.end() || !machineAddressesOf(m_replica).contains(entry->second))
            return std::nullopt;
        const auto mayForward = [&](const deploy::PublishedPort& mapping) {
            return (mapping.hostPort == port || mapping.port == 0) && mapping.tcp &&
                (!isIpLiteral(mapping.address) || mapping.address == "0.0.0.0" || mapping.address == entry->second);
        };
        const auto mayBePublished = [&](const DeployedServer* service) {
            return service->mayHaveSidecars || std::ranges::any_of(service->publishedPorts, mayForward);
        };
        if (std::ranges::any_of(reached.servers, mayBePublished))
            return std::nullopt;
        return OneSidedAddress::Reason::PortNotPublished;
    }

    const DeploymentView& m_view;
    const DeployedServer& m_server;
    const DeployedServer& m_replica;
    bool m_isSecond, m_isReplicaSecond;
    std::vector<std::string> m_otherUnits; ///< The texts of the other programs' units on the server's machine.
};

} // namespace

std::vector<OneSidedAddress> findOneSidedAddresses(const DeploymentView& view, const DeployedServer& server)
{
    if (server.kind == deploy::ServerKind::Other || view.deployment().isLab || view.deployment().isRunning)
        return {};
    const DeployedServer* replica = findRemoteReplica(view, server);
    if (replica == nullptr)
        return {};
    const ReachComparison comparison(view, server, *replica);
    std::vector<OneSidedAddress> out;
    for (const deploy::SourceValue& address : listServiceAddresses(server))
        if (const auto reason = comparison.findObstacle(address))
            out.push_back({.reason = *reason, .address = address, .reaching = replica, .failing = &server});
    return out;
}

bool isMarkedAsSecond(const deploy::DeploymentInput& input, const deploy::DeployedServer& server)
{
    const auto file = input.files.find(server.location.file);
    const std::string mark = server.syntax == deploy::ServerSyntax::Compose
        ? std::string(deploy::compose::otherMachineKey) + ":"
        : std::string(deploy::systemd::configurationFolderComment);
    return file != input.files.end() && (file->second.starts_with(mark) || file->second.contains("\n" + mark));
}

} // namespace halab::lint
