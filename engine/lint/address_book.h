#pragma once

// Resolves addresses across machines, when each machine is described by its own files. A machine is identified by the
// addresses of its published ports, by its servers' listen and advertise addresses, and by its folder name.

#include "deploy/deployment.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

class AddressBook {
public:
    explicit AddressBook(const deploy::Deployment& deployment);

    struct Listener {
        const deploy::DeployedServer* server;
        std::uint16_t port; ///< The server's own port, to which the requested port is forwarded.
    };
    /// Returns the servers that listen at this address. The result is empty if the address could mean several machines.
    std::vector<Listener> resolve(std::string_view host, std::uint16_t port) const;

    /// Returns an identifier for the group of connected sites that `server` belongs to. A site is a scope of host
    /// names, such as a Compose project. Two sites are connected if an address in one site leads to a server in the
    /// other.
    std::string_view siteGroupOf(const deploy::DeployedServer& server) const;

private:
    struct ServerOnMachine {
        const deploy::DeployedServer* server;
        /// A key for the server's machine. It is unique across all sites (scopes of host names, such as Compose
        /// projects).
        std::string machine;
    };

    /// Groups connected sites and stores the result in m_siteGroups. A site is a scope of host names, such as a Compose
    /// project. Two sites are connected if a peer, Alertmanager or scrape address in one leads to a server in the
    /// other.
    void groupConnectedSites(const deploy::Deployment& deployment);

    /// The servers, keyed by each address or name of their machine.
    std::multimap<std::string, ServerOnMachine, std::less<>> m_servers;
    /// Maps each site (a scope of host names, such as a Compose project) to its group of connected sites. Sites are
    /// connected if a server in one has the address of a server in another. A site without an entry is a group of its
    /// own.
    std::map<std::string_view, std::string_view> m_siteGroups;
};

} // namespace halab::lint
