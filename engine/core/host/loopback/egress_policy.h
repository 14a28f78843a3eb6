#pragma once

// Restricts the addresses outside a lab that its hosts may connect or send to.

#include "host/address.h"
#include "host/world.h"

#include <set>

namespace halab::loopback {

/// Decides whether traffic to an address outside the lab is allowed. Each World (a lab's runtime environment) has its
/// own policy. Addresses are checked after name resolution, so their spelling in a configuration does not matter.
class EgressPolicy {
public:
    explicit EgressPolicy(Reach reach)
        : m_reach(reach)
    {
    }

    /// Returns which addresses outside the lab the nodes may always connect to: none, this machine's loopback
    /// addresses, or all.
    Reach reach() const { return m_reach; }
    bool allows(const SocketAddress& to) const;

    /// Called when a datagram arrives from outside. Allows datagrams and connections to the sender from now on, because
    /// gossip uses one port for both.
    void allowRepliesTo(const SocketAddress& from);

private:
    /// The maximum number of outside senders that the lab may reply to. Further senders get no replies.
    static constexpr std::size_t allowedPeersMax = 1024;

    Reach m_reach;
    /// The addresses outside the lab that the lab may reply to, because they have sent it a datagram.
    std::set<SocketAddress> m_allowedPeers;
};

/// Returns whether `address` is a loopback address or belongs to one of this machine's interfaces.
bool isThisMachine(const IpAddress& address);
/// Returns whether `name` is localhost, a subdomain of it, or this machine's host name.
bool isThisMachine(std::string_view name);

} // namespace halab::loopback
