#include "lint/address_book.h"

#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::lint {

namespace {

/// Returns true if other machines can reach the server only through its published ports.
bool isIsolatedContainer(const deploy::DeployedServer& server)
{
    return isContainer(server) && !isOnHostNetwork(server);
}

/// Returns a key that identifies the server's machine across all sites. A site is a scope in which host names resolve.
/// The key includes the site only if the machine's name is ambiguous without it. Always including the site would split
/// a machine whose containers are on separate networks.
std::string globalMachineKey(const deploy::DeployedServer& server)
{
    return server.site.starts_with(server.machine) ? server.machine : server.site + "|" + server.machine;
}

/// Returns the addresses and names by which others may refer to the server's machine.
std::set<std::string> machineAddressesOf(const deploy::DeployedServer& server)
{
    std::set<std::string> out;
    const auto add = [&](const std::string& host) {
        if (isIpLiteral(host) && !isLoopback(host) && host != "0.0.0.0" && host != "::")
            out.insert(host);
    };
    for (const deploy::PublishedPort& port : server.publishedPorts)
        add(port.address);
    const auto addFlag = [&](std::string_view name) {
        if (const deploy::SourceValue* flagValue = server.flag(name); flagValue != nullptr && flagValue->known)
            add(parseHostAndPort(flagValue->value).host);
    };
    const bool isIsolated = isIsolatedContainer(server);
    const auto isGossip = [&](const deploy::PublishedPort& port) {
        return port.port == 0 || port.port == gossipPortOf(server);
    };
    if (!isIsolated || std::ranges::any_of(server.publishedPorts, isGossip))
        addFlag("cluster.advertise-address");
    if (!isIsolated) {
        addFlag("cluster.listen-address");
        addFlag("web.listen-address");
        for (const std::string& name : server.names)
            add(name);
    }
    if (const auto folder = deploy::stripGenericFolders(folderOf(server.location.file)); !folder.empty())
        out.emplace(fileNameOf(folder));
    return out;
}

/// Translates the external address `host`:`port` to the port on which `server` listens, following a container's
/// published ports. Returns 0 if the address does not reach the server.
std::uint16_t internalPortFor(const deploy::DeployedServer& server, std::string_view host, std::uint16_t port)
{
    if (!isIsolatedContainer(server)) {
        const bool isOwnPort = port == webPortOf(server) ||
            (server.kind == deploy::ServerKind::Alertmanager && port == gossipPortOf(server));
        return isOwnPort ? port : std::uint16_t{0};
    }
    const auto found = std::ranges::find_if(server.publishedPorts, [&](const deploy::PublishedPort& published) {
        return published.hostPort == port &&
            (published.address.empty() || published.address == host || !isIpLiteral(host));
    });
    return found == server.publishedPorts.end() ? std::uint16_t{0} : found->port;
}

} // namespace

AddressBook::AddressBook(const deploy::Deployment& deployment)
{
    const auto isListed = [](const deploy::DeployedServer& server) {
        return server.kind != deploy::ServerKind::Other && !server.machine.empty();
    };
    std::map<std::string, std::set<std::string>> addresses; // Keyed by machine.
    for (const deploy::DeployedServer& server : deployment.servers)
        if (isListed(server))
            addresses[globalMachineKey(server)].merge(machineAddressesOf(server));
    if (addresses.size() < 2)
        return; // There is no other machine to resolve.
    for (const deploy::DeployedServer& server : deployment.servers)
        if (isListed(server)) {
            const std::string machine = globalMachineKey(server);
            for (const std::string& address : addresses[machine])
                m_servers.emplace(address, ServerOnMachine{.server = &server, .machine = machine});
        }
    groupConnectedSites(deployment);
}

std::vector<AddressBook::Listener> AddressBook::resolve(std::string_view host, std::uint16_t port) const
{
    auto [first, last] = m_servers.equal_range(host);
    if (first == last && !isIpLiteral(host)) // Match "mon1.example.org" to "mon1".
        std::tie(first, last) = m_servers.equal_range(host.substr(0, host.find('.')));
    std::vector<Listener> out;
    const std::string* machine = nullptr;
    for (auto it = first; it != last && port != 0; ++it) {
        const ServerOnMachine& candidate = it->second;
        const std::uint16_t internalPort = internalPortFor(*candidate.server, host, port);
        if (internalPort == 0)
            continue;
        if (machine != nullptr && *machine != candidate.machine)
            return {};
        machine = &candidate.machine;
        out.push_back({.server = candidate.server, .port = internalPort});
    }
    return out;
}

std::string_view AddressBook::siteGroupOf(const deploy::DeployedServer& server) const
{
    const auto found = m_siteGroups.find(server.site);
    return found == m_siteGroups.end() ? std::string_view(server.site) : found->second;
}

void AddressBook::groupConnectedSites(const deploy::Deployment& deployment)
{
    const auto join = [&](const deploy::DeployedServer& a, const deploy::DeployedServer& b) {
        const std::string_view groupOfA = siteGroupOf(a), groupOfB = siteGroupOf(b);
        if (groupOfA == groupOfB)
            return;
        m_siteGroups.emplace(a.site, groupOfA);
        m_siteGroups.emplace(b.site, groupOfB);
        for (auto& [site, group] : m_siteGroups)
            if (group == groupOfB)
                group = groupOfA;
    };
    for (const deploy::DeployedServer& server : deployment.servers) {
        if (server.kind == deploy::ServerKind::Other || server.machine.empty())
            continue;
        const auto follow = [&](const deploy::SourceValue& address) {
            const auto [host, port] = parseHostAndPort(address.value);
            if (address.known && !host.empty())
                for (const Listener& found : resolve(host, port))
                    join(server, *found.server);
        };
        for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
            follow(*peer);
        if (!server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
            std::ranges::for_each(entry.targets.staticTargets, follow);
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            std::ranges::for_each(job.targets.staticTargets, follow);
    }
}

} // namespace halab::lint
