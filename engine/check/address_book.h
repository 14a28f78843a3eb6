#pragma once

// Resolves addresses across machines, when each machine is described by its own files. A machine is identified by the
// addresses of its published ports, by its servers' listen and advertise addresses, and by its folder name.

#include "deploy/deployment.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

class AddressBook {
public:
    explicit AddressBook(const Deployment& deployment);

    struct Listener {
        const DeployedServer* server;
        std::uint16_t port; ///< The server's own port, to which the requested port is forwarded.
    };
    /// Returns the servers that listen at this address. The result is empty if the address could mean several machines.
    std::vector<Listener> resolve(std::string_view host, std::uint16_t port) const;

    /// Returns an identifier for the group of connected sites that `server` belongs to. Two sites are connected if one
    /// refers to a machine of the other.
    std::string_view siteGroupOf(const DeployedServer& server) const;

private:
    struct ServerOnMachine {
        const DeployedServer* server;
        std::string machine; ///< Identifies the machine across all sites.
    };

    /// Fills m_siteGroups from the peer, Alertmanager and target addresses that lead to other sites.
    void groupConnectedSites(const Deployment& deployment);

    /// The servers, keyed by each address or name of their machine.
    std::multimap<std::string, ServerOnMachine, std::less<>> m_servers;
    /// The group of each site. A site without an entry is a group of its own.
    std::map<std::string_view, std::string_view> m_siteGroups;
};

} // namespace halab::deploy::lint
