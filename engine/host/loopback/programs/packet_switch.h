#pragma once

// What connects the hosts of a lab that have network cards of their own: takes each IP packet out of one and puts it
// into another, as the link between them lets it. So cuts, delays and losses meet real TCP and UDP.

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

    void plug(const std::string& host, const IpAddress& address, Descriptor card);
    /// Nothing passes its card any more.
    void unplug(const std::string& host);

private:
    struct Port {
        std::string host; ///< empty = unplugged
        Descriptor card;
        std::uint64_t watch = 0;
    };

    void take(const Port& from);
    void pass(const Port& from, std::string_view packet);

    WallTimeline& m_timeline;
    const LinkTable& m_links;
    Random& m_random;
    std::map<std::uint32_t, Port> m_ports; ///< by address, in network order
};

} // namespace halab::loopback
