#pragma once

// Resolves the additional names and addresses by which users' configurations refer to the hosts of a world.

#include "host/address.h"
#include "host/world.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::kernel {

class HostAliasTable {
public:
    /// Marks a host alias as local to one machine, like a container name. An alias with this suffix resolves only on
    /// the machine where its host runs. A machine name may have extra text after a newline, which only serves to give a
    /// host its own localhost. That text is ignored when such an alias is resolved.
    static constexpr std::string_view machineScopeSuffix = "@machine";

    /// The endpoints that an alias resolves to. Endpoint::host is a host's name, or its former IP address after
    /// releaseAddress(). Endpoint::port is the host's own port, after any port mapping.
    using Endpoints = std::vector<Endpoint>;

    void add(const HostSpec& host); ///< Replaces the aliases that the host had before.
    void setMachine(std::string_view host, const std::string& machine);
    /// Called when `host` moves away from `address`. If an alias of the host is itself an IP address, that alias keeps
    /// pointing to the old address.
    void releaseAddress(std::string_view host, const IpAddress& address);
    /// Resolves the host alias in `endpoint` for a client on `machine`. Returns the matching hosts and ports in the
    /// order in which the aliases were added, or an empty list.
    Endpoints resolve(std::string_view machine, const Endpoint& endpoint) const;
    /// Returns the host that `endpoint` refers to, or an empty string if there is none or more than one. Port 0 matches
    /// any port.
    std::string uniqueHostName(std::string_view machine, const Endpoint& endpoint) const;
    /// Returns whether `endpoint` refers only to hosts that have no TLS certificate.
    bool expectsPlainText(std::string_view machine, const Endpoint& endpoint) const;

    static bool isLocalhost(std::string_view name);
    /// Returns true if `endpoint` is a localhost address by which `host` reaches itself. Port mappings can prevent
    /// this. For example, if `host` publishes its port 9093 as 9094 and another host on the machine has 9093, then
    /// localhost:9093 means the other host.
    bool refersToSelf(std::string_view host, std::string_view machine, const Endpoint& endpoint) const;

private:
    struct Entry {
        std::string host, machine;
        /// The port mapping of a host alias. `port` is the port that a client connects to; 0 matches any port.
        /// `targetPort` is the port on the host that gets the connection; 0 keeps the port that the client requested.
        std::uint16_t port = 0, targetPort = 0;
    };

    /// The registered host aliases, keyed by normalized alias name.
    std::multimap<std::string, Entry, std::less<>> m_entries;
    std::set<std::string, std::less<>> m_plainTextHosts; ///< Hosts without a TLS certificate.
};

} // namespace halab::kernel
