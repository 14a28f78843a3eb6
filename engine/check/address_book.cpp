#include "check/address_book.h"

#include "check/server_facts.h"
#include "deploy/paths.h"
#include "deploy/sources/folders.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::deploy::lint {

namespace address_book {

/// Returns true if other machines can reach the server only through its published ports.
bool isBehindItsPorts(const Server& server) { return isContainer(server) && !isOnHostNetwork(server); }

/// Returns a key that identifies the server's machine. It includes the site only if necessary, because two containers
/// of one machine can be on separate networks, which are separate sites.
std::string machineKey(const Server& server)
{
    return server.site.starts_with(server.machine) ? server.machine : server.site + "|" + server.machine;
}

/// Returns the addresses and names by which others may refer to the server's machine.
std::set<std::string> addressesOf(const Server& server)
{
    std::set<std::string> out;
    const auto add = [&](const std::string& host) {
        if (isAddress(host) && !isLoopback(host) && host != "0.0.0.0" && host != "::")
            out.insert(host);
    };
    for (const Published& port : server.published)
        add(port.address);
    const auto addFlag = [&](std::string_view name) {
        if (const Text* given = server.flag(name); given != nullptr && given->known)
            add(hostAndPort(given->value).host);
    };
    const bool isBehind = isBehindItsPorts(server);
    const auto isGossip = [&](const Published& port) { return port.port == 0 || port.port == gossipPortOf(server); };
    if (!isBehind || std::ranges::any_of(server.published, isGossip))
        addFlag("cluster.advertise-address");
    if (!isBehind) {
        addFlag("cluster.listen-address");
        addFlag("web.listen-address");
        for (const std::string& name : server.names)
            add(name);
    }
    if (const auto folder = namedFolder(folderOf(server.place.file)); !folder.empty())
        out.emplace(fileNameOf(folder));
    return out;
}

/// Returns the server's own port that `host`:`port` leads to, or 0 if the server is not reachable there.
std::uint16_t portBehind(const Server& server, std::string_view host, std::uint16_t port)
{
    if (!isBehindItsPorts(server)) {
        const bool isIts =
            port == webPortOf(server) || (server.kind == Kind::Alertmanager && port == gossipPortOf(server));
        return isIts ? port : std::uint16_t{0};
    }
    const auto found = std::ranges::find_if(server.published, [&](const Published& one) {
        return one.outside == port && (one.address.empty() || one.address == host || !isAddress(host));
    });
    return found == server.published.end() ? std::uint16_t{0} : found->port;
}

} // namespace address_book

AddressBook::AddressBook(const Deployment& deployment)
{
    const auto isListed = [](const Server& one) { return one.kind != Kind::Other && !one.machine.empty(); };
    std::map<std::string, std::set<std::string>> addresses; // Keyed by machine.
    for (const Server& server : deployment.servers)
        if (isListed(server))
            addresses[address_book::machineKey(server)].merge(address_book::addressesOf(server));
    if (addresses.size() < 2)
        return; // There is no other machine to resolve.
    for (const Server& server : deployment.servers)
        if (isListed(server)) {
            const std::string machine = address_book::machineKey(server);
            for (const std::string& address : addresses[machine])
                m_servers.emplace(address, Listed{.server = &server, .machine = machine});
        }
    joinSites(deployment);
}

std::vector<AddressBook::Entry> AddressBook::at(std::string_view host, std::uint16_t port) const
{
    auto [first, last] = m_servers.equal_range(host);
    if (first == last && !isAddress(host)) // Match "mon1.example.org" to "mon1".
        std::tie(first, last) = m_servers.equal_range(host.substr(0, host.find('.')));
    std::vector<Entry> out;
    const std::string* machine = nullptr;
    for (auto it = first; it != last && port != 0; ++it) {
        const Listed& one = it->second;
        const std::uint16_t inside = address_book::portBehind(*one.server, host, port);
        if (inside == 0)
            continue;
        if (machine != nullptr && *machine != one.machine)
            return {};
        machine = &one.machine;
        out.push_back({.server = one.server, .port = inside});
    }
    return out;
}

std::string_view AddressBook::realmOf(const Server& server) const
{
    const auto found = m_realms.find(server.site);
    return found == m_realms.end() ? std::string_view(server.site) : found->second;
}

void AddressBook::joinSites(const Deployment& deployment)
{
    const auto join = [&](const Server& a, const Server& b) {
        const std::string_view its = realmOf(a), others = realmOf(b);
        if (its == others)
            return;
        m_realms.emplace(a.site, its);
        m_realms.emplace(b.site, others);
        for (auto& [site, realm] : m_realms)
            if (realm == others)
                realm = its;
    };
    for (const Server& server : deployment.servers) {
        if (server.kind == Kind::Other || server.machine.empty())
            continue;
        const auto follow = [&](const Text& address) {
            const auto [host, port] = hostAndPort(address.value);
            if (address.known && !host.empty())
                for (const Entry& found : at(host, port))
                    join(server, *found.server);
        };
        for (const Text* peer : server.flagsNamed("cluster.peer"))
            follow(*peer);
        if (!server.prometheus)
            continue;
        for (const AlertmanagerTargets& told : server.prometheus->alertmanagers)
            std::ranges::for_each(told.targets.fixed, follow);
        for (const ScrapeJob& job : server.prometheus->jobs)
            std::ranges::for_each(job.targets.fixed, follow);
    }
}

} // namespace halab::deploy::lint
