// The parts of ComposePlatform that connect two machines.

#include "base/edit/yaml_nodes.h"
#include "deploy/paths.h"
#include "lint/sockets.h"
#include "pairing/compose/compose_platform.h"
#include "pairing/compose/compose_sibling.h"

#include <algorithm>

namespace halab::pairing {

namespace {

constexpr char dockerHostName[] = "host.docker.internal", dockerGateway[] = "172.17.0.1";

} // namespace

Status ComposePlatform::declareOnSecondMachine(const Service& service, const yaml::Node& definition)
{
    draft().result().originalsOfCopies.try_emplace(m_secondFile, service.location.file);
    if (!draft().exists(m_secondFile))
        draft().write(m_secondFile,
            "# The second half of the pair. Start it only on this machine:\n" +
                std::string(deploy::compose::otherMachineKey) + ": " +
                yaml::quoteScalar(draft().options().machines.back()) + "\nservices:\n",
            describeSibling());
    for (const std::string& network : listReferences(definition, "networks", {}))
        HALAB_TRY(draft().set({.file = m_secondFile, .path = {"networks", network}}, "{}", describeSibling()));
    for (const auto& [key, declared] : {std::pair("configs", &m_topLevel.configs), {"secrets", &m_topLevel.secrets}})
        for (const std::string& name : listReferences(definition, key, "source")) {
            const std::string file = declared->contains(name) ? yaml::memberText(declared->at(name).node, "file") : "";
            if (file.empty())
                return refuseToCopy(service.name, key + (": " + name));
            HALAB_TRY(draft().set(
                {.file = m_secondFile, .path = {key, name, "file"}}, yaml::quoteScalar(file), describeSibling()));
        }
    return {};
}

Result<std::uint16_t> ComposePlatform::publish(
    const deploy::DeployedServer& server, const std::string& address, std::uint16_t port, bool isUdp)
{
    const auto isAtAddress = [&](const deploy::PublishedPort& other) {
        return (other.address.empty() || other.address == address) && (isUdp ? other.udp : other.tcp);
    };
    const auto takesPort = [&](const deploy::PublishedPort& other) {
        return isAtAddress(other) && other.hostPort == port;
    };
    const YamlPlace service = placeOf(server);
    const std::pair purpose(service.path.back(), port);
    for (const auto& [key, value] : m_published)
        if (value == purpose && key.isUdp == isUdp)
            return key.number;
    const bool isTaken = m_published.contains({address, port, isUdp}) ||
        std::ranges::any_of(draft().input().deployment.servers, [&](const deploy::DeployedServer& other) {
            return other.machine == server.machine && std::ranges::any_of(other.publishedPorts, takesPort);
        });
    std::uint16_t hostPort = 0;
    for (const deploy::PublishedPort& own : server.publishedPorts)
        if (isTaken && isAtAddress(own) && own.port == port && hostPort != port)
            hostPort = own.hostPort;
    if (hostPort != 0)
        return hostPort;
    if (!server.needsPublishedPorts && server.mayHaveSidecars) // it has the network of another container
        return refuseToChange(service.file);
    const auto isInternal = [&](const std::string& network) {
        return m_topLevel.networks.contains(network) &&
            yaml::memberText(m_topLevel.networks.at(network).node, "internal") == "true";
    };
    if (!server.dockerNetworks.empty() && service.file != m_secondFile &&
        std::ranges::all_of(server.dockerNetworks, isInternal))
        return refuse(I18n::tr("The second machine must reach %1, but Docker publishes no port of an internal network. "
                               "Give that service a second network."),
            {purpose.first});
    hostPort = isTaken ? draft().claimPort(port) : port;
    m_published[{address, hostPort, isUdp}] = purpose;
    HALAB_TRY(draft().append(service / "ports", formatPortItem(address, hostPort, port, isUdp),
        I18n::tr("The other machine must reach it. This opens a port to your network.")));
    return hostPort;
}

Status ComposePlatform::addHostsEntry(const PairMember& member, const std::string& host, const std::string& address)
{
    return m_hostsEntries.emplace(member->baseName(), host).second
        ? editEntry(placeOf(*member.server) / "extra_hosts", host, ':', address,
              I18n::tr("This name leads to the other machine."))
        : Status();
}

Result<std::string> ComposePlatform::shareAddress(const PairMember& first, const std::string& address)
{
    const PairMember sibling = draft().members(first->kind).back();
    const lint::HostAndPort wanted = lint::parseHostAndPort(address);
    const std::uint16_t port = wanted.port == 0 ? 80 : wanted.port;
    const std::string& host = wanted.host;
    if (lint::isLoopback(host) || host == first.machineAddress)
        return PairPlatform::shareAddress(first, address);
    const auto resolved = draft().resolve(first, address);
    const auto isSecondServer = [&](const PairMember& member) {
        return member.isOnSecondMachine && (member->baseName() == host || resolved.includes(*member.server));
    };
    if (std::ranges::any_of(draft().members(), isSecondServer))
        return address;
    const auto service = std::ranges::find(m_services, first->baseName(), &Service::name);
    if (service == m_services.end())
        return refuseToChange(first->location.file);
    const auto& ownHosts = service->extraHosts;
    const bool isOwnMachine =
        host == dockerHostName || host == dockerGateway || std::ranges::any_of(ownHosts, [&](const auto& entry) {
            return entry.first == host && (entry.second == "host-gateway" || entry.second == dockerGateway);
        });
    Result<std::uint16_t> hostPort = port;
    if (!isOwnMachine) {
        const bool isShortName = host.find_first_of(".:") == std::string::npos && !first->addressByName.contains(host);
        if (resolved.servers.size() > 1 ||
            (!resolved.isKnown && isShortName && lint::hasOwnNetwork(*first.server) && !first->needsPublishedPorts))
            return refuse(
                I18n::tr("HA Lab cannot give a second machine a way to %1. It is not a single service of these files."),
                {address});
        if (resolved.servers.empty() && isShortName)
            draft().warn(
                I18n::tr("No service is called %1. Make sure that both machines reach the same there."), {host});
        if (resolved.servers.empty() || resolved.reach == lint::AddressReach::Nothing)
            return address;
        hostPort = publish(*resolved.servers.front(), first.machineAddress, port);
        HALAB_TRY(hostPort);
    }
    std::string shared = sharePort(*hostPort);
    if (*hostPort != port || lint::isIpLiteral(host)) {
        m_redirected.insert(address);
        return shared;
    }
    HALAB_TRY(addHostsEntry(sibling, host, first.machineAddress));
    return address;
}

Status ComposePlatform::connectMachines()
{
    for (const PairMember& member : draft().members()) {
        const bool hasSibling = draft().members(member->kind).size() > 1;
        if (!lint::hasOwnNetwork(*member.server) || member.machineAddress.empty() || !hasSibling)
            continue;
        std::vector<std::pair<std::uint16_t, bool>> ports{{lint::webPortOf(*member.server), false}};
        if (const auto gossip = lint::findGossipSocket(*member.server))
            ports.insert(ports.end(), {{gossip->port, false}, {gossip->port, true}});
        for (const auto& [port, isUdp] : ports) {
            const auto hostPort = publish(*member.server, member.machineAddress, port, isUdp);
            HALAB_TRY(hostPort);
            if (*hostPort != port)
                return refuse(I18n::tr("%1 needs port %2 of its machine, which another service has."),
                    {member->baseName(), std::to_string(port)});
        }
        for (const PairMember& scraper : draft().members(ServerKind::Prometheus))
            if (draft().hasSecondMachine() && scraper.isOnSecondMachine != member.isOnSecondMachine)
                HALAB_TRY(addHostsEntry(scraper, member->baseName(), member.machineAddress));
    }
    return {};
}

} // namespace halab::pairing
