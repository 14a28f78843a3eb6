#pragma once

// Forwards IP packets between the TUN interfaces of a lab's hosts, subject to the faults of each link. Partitions,
// delays and packet loss therefore act on real TCP and UDP.

#include "host/address.h"
#include "host/links.h"
#include "host/loopback/wall_timeline.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace halab::loopback {

class PacketSwitch {
public:
    PacketSwitch(WallTimeline& timeline, const LinkTable& links, Random& random);
    ~PacketSwitch();
    PacketSwitch(const PacketSwitch&) = delete;
    PacketSwitch& operator=(const PacketSwitch&) = delete;

    void attach(const std::string& host, const IpAddress& address, Descriptor tun);
    /// Disconnects `host` from the switch. All further packets to or from its current network interface are dropped.
    void detach(const std::string& host);

private:
    /// A switch port, to which one host's interface is attached.
    struct Port {
        std::string host; ///< The name of the host attached to this switch port. Empty once the host is detached.
        Descriptor tun;
        std::uint64_t watchId = 0;
    };

    void readPackets(const Port& from);
    void forwardPacket(const Port& from, std::string_view packet);

    WallTimeline& m_timeline;
    const LinkTable& m_links;
    Random& m_random;
    /// The switch port of each host, keyed by the host's IPv4 address in network byte order.
    std::map<std::uint32_t, Port> m_ports;
};

} // namespace halab::loopback
