#include "lint/network/machine_addresses.h"

#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::lint {

namespace {

/// Returns the folders that hold the server's file, the innermost first. Each ends with a slash.
std::vector<std::string> listEnclosingFolders(const deploy::DeployedServer& server)
{
    const std::string& file = server.location.file;
    std::vector<std::string> out;
    for (std::size_t size = file.size(); size > 0; --size)
        if (file[size - 1] == '/')
            out.push_back(file.substr(0, size));
    return out;
}

} // namespace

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
    const bool isIsolated = hasOwnNetwork(server);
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
    return out;
}

MachineAddresses::MachineAddresses(const deploy::Deployment& deployment)
{
    std::map<std::string, std::vector<const deploy::DeployedServer*>> serversByMachine;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other && !server.machine.empty())
            serversByMachine[globalMachineKey(server)].push_back(&server);
    for (const auto& [machine, servers] : serversByMachine) {
        std::set<std::string> addresses;
        for (const deploy::DeployedServer* server : servers) {
            addresses.merge(machineAddressesOf(*server));
            for (const std::string& folder : listEnclosingFolders(*server))
                m_machinesByFolder[folder].insert(machine);
            // The folder of an only machine is named after the project.
            if (const auto folder = deploy::stripGenericFolders(folderOf(server->location.file));
                !folder.empty() && serversByMachine.size() > 1)
                addresses.emplace(fileNameOf(folder));
        }
        for (const std::string& address : addresses)
            for (const deploy::DeployedServer* server : servers)
                m_servers.emplace(address, server);
    }
}

std::vector<const deploy::DeployedServer*> MachineAddresses::findServers(
    std::string_view host, const deploy::DeployedServer& from) const
{
    auto [first, last] = m_servers.equal_range(host);
    if (first == last && !isIpLiteral(host)) // Match "mon1.example.org" to "mon1".
        std::tie(first, last) = m_servers.equal_range(host.substr(0, host.find('.')));
    std::vector<const deploy::DeployedServer*> out;
    for (auto it = first; it != last; ++it)
        out.push_back(it->second);
    for (const std::string& folder : out.size() > 1 ? listEnclosingFolders(from) : std::vector<std::string>()) {
        const auto machines = m_machinesByFolder.find(folder);
        const auto isOutside = [&](const deploy::DeployedServer* server) {
            return !server->location.file.starts_with(folder);
        };
        if (machines != m_machinesByFolder.end() && machines->second.size() > 1 && !std::ranges::all_of(out, isOutside))
            std::erase_if(out, isOutside);
    }
    return out;
}

/// The key includes the site only if the machine's name is ambiguous without it. Always including the site would split
/// a machine whose containers are on separate networks.
std::string globalMachineKey(const deploy::DeployedServer& server)
{
    return server.site.starts_with(server.machine) ? server.machine : server.site + "|" + server.machine;
}

} // namespace halab::lint
