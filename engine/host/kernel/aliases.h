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
    /// Suffix of an alias that resolves only on its host's machine, like a container name. For such an alias, machine
    /// names are compared only up to their first newline. Text after the newline serves only to give a host its own
    /// localhost.
    static constexpr std::string_view machineScopeSuffix = "@machine";

    /// The endpoints that an alias resolves to. In each, `host` is a host's name or an IP address that the host has
    /// released, and `port` is the port on the host itself.
    using Endpoints = std::vector<Endpoint>;

    void add(const HostSpec& host);
    void setMachine(std::string_view host, const std::string& machine);
    /// Called when `host` moves away from `address`. Its aliases that are IP addresses keep pointing to the old
    /// address.
    void releaseAddress(std::string_view host, const IpAddress& address);
    /// Returns the hosts that `endpoint` refers to when used on `machine`, in insertion order. Empty if there are none.
    Endpoints resolve(std::string_view machine, const Endpoint& endpoint) const;
    /// Returns the host that `endpoint` refers to, or an empty string if there is none or more than one. Port 0 matches
    /// any port.
    std::string uniqueHostName(std::string_view machine, const Endpoint& endpoint) const;
    /// Returns whether `endpoint` refers only to hosts that have no TLS certificate.
    bool expectsPlainText(std::string_view machine, const Endpoint& endpoint) const;

    static bool isLocalhost(std::string_view name);
    /// Returns whether `endpoint` is a localhost address by which `host` reaches itself. Returns false if `host` has
    /// this port mapped to a different one on its machine, and `endpoint` leads to another host there.
    bool refersToSelf(std::string_view host, std::string_view machine, const Endpoint& endpoint) const;

private:
    struct Entry {
        std::string host, machine;
        /// The alias's port (0 for any), and the host's port that it maps to (0 for the same).
        std::uint16_t port = 0, targetPort = 0;
    };

    /// By normalized alias name.
    std::multimap<std::string, Entry, std::less<>> m_entries;
    std::set<std::string, std::less<>> m_plainTextHosts; ///< Hosts without a TLS certificate.
};

} // namespace halab::kernel
