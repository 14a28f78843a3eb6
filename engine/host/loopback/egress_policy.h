#pragma once

// Restricts the addresses outside a lab that its hosts may connect or send to.

#include "host/address.h"
#include "host/world.h"

#include <set>

namespace halab::loopback {

/// Decides whether traffic to an address outside the lab is allowed. Each world has its own policy. Addresses are
/// checked after name resolution, so their spelling in a configuration does not matter.
class EgressPolicy {
public:
    explicit EgressPolicy(Reach reach)
        : m_reach(reach)
    {
    }

    /// Returns the range of outside addresses that is always allowed.
    Reach reach() const { return m_reach; }
    bool allows(const SocketAddress& to) const;

    /// Called when a datagram arrives from outside. Allows datagrams and connections to the sender from now on, because
    /// gossip uses one port for both.
    void allowRepliesTo(const SocketAddress& from);

private:
    /// The maximum number of outside senders that the lab may reply to. Further senders get no replies.
    static constexpr std::size_t allowedPeersMax = 1024;

    Reach m_reach;
    /// Outside addresses that have sent a datagram to the lab.
    std::set<SocketAddress> m_allowedPeers;
};

/// Returns whether `address` is a loopback address or belongs to one of this machine's interfaces.
bool isThisMachine(const IpAddress& address);
/// Returns whether `name` is localhost, a subdomain of it, or this machine's host name.
bool isThisMachine(std::string_view name);

} // namespace halab::loopback
