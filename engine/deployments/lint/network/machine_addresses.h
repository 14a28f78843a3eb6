#pragma once

// Finds the machine that a host name or an address denotes, when each machine is described by its own files. A machine
// is identified by the addresses of its published ports, by its servers' listen and advertise addresses, and by its
// folder name. Used by AddressResolver.

#include "deploy/deployment.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

class MachineAddresses {
public:
    explicit MachineAddresses(const deploy::Deployment& deployment);

    /// Returns the Prometheus servers and Alertmanagers on the machines that `host` may denote for `from`.
    /// Machines in the folder of its own deployment hide those of a copy beside it.
    std::vector<const deploy::DeployedServer*> findServers(
        std::string_view host, const deploy::DeployedServer& from) const;

private:
    /// The servers, keyed by each address or name of their machine.
    std::multimap<std::string, const deploy::DeployedServer*, std::less<>> m_servers;
    /// The machines whose files are in or below each folder.
    std::map<std::string, std::set<std::string>> m_machinesByFolder;
};

/// Returns the IP addresses that the files give the server's machine.
std::set<std::string> machineAddressesOf(const deploy::DeployedServer& server);

/// Returns a key that identifies the server's machine across all sites.
std::string globalMachineKey(const deploy::DeployedServer& server);

} // namespace halab::lint
