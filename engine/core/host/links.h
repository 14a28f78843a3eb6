#pragma once

// Faults of the network: properties of the ordered link between two hosts. Both kinds of
// network ask the same table, at the sending side; no protocol code knows that it exists.

#include "base/time.h"
#include "host/random.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace halab {

/// What a firewall looks at. A port is the one that the program asked for; 0 = not known.
struct Flow {
    bool isUdp = false;
    std::uint16_t fromPort = 0, toPort = 0;
};

struct LinkFaults {
    bool cut = false;               ///< nothing passes; streams stall as if packets were lost
    Duration delay{};               ///< added to every packet
    Duration jitter{};              ///< uniform in [0, jitter] on top
    double loss = 0;                ///< probability that a datagram vanishes; a stream's bytes come 200 ms later instead
    double duplication = 0;         ///< probability that a datagram comes twice
    bool blocksUdp = false;
    std::set<std::uint16_t> blockedPorts{}; ///< what goes to one of them, or comes from it, by TCP or UDP
    std::set<std::uint16_t> blockedTcpPorts{}; ///< connections to one of them; UDP passes

    /// It is cut for this flow.
    bool stops(const Flow& flow) const
    {
        return cut || (blocksUdp && flow.isUdp) || blockedPorts.contains(flow.fromPort) ||
            blockedPorts.contains(flow.toPort) || (!flow.isUdp && blockedTcpPorts.contains(flow.toPort));
    }
    bool operator==(const LinkFaults&) const = default;
    bool isHealthy() const { return *this == LinkFaults{}; }
};

class LinkTable {
public:
    /// Faults of the link from one host to another, by name; healthy unless set.
    const LinkFaults& between(const std::string& from, const std::string& to) const;
    /// The same as it was set, whatever islands the hosts are on.
    const LinkFaults& asSet(const std::string& from, const std::string& to) const;
    void set(const std::string& from, const std::string& to, LinkFaults faults);
    /// By host. Links between hosts on different islands are cut; a host that is on none reaches all.
    void setIslands(std::map<std::string, std::string> islands) { m_islands = std::move(islands); }
    void healAll() { m_links.clear(); }
    const std::map<std::pair<std::string, std::string>, LinkFaults>& all() const { return m_links; }

    /// What happens to one datagram.
    struct Verdict {
        int copies = 1; ///< 0 = lost
        Duration delay{};
    };
    Verdict judgeDatagram(
        const std::string& from, const std::string& to, Random& random, const Flow& flow = {.isUdp = true}) const;

private:
    std::map<std::pair<std::string, std::string>, LinkFaults> m_links;
    std::map<std::string, std::string> m_islands;
};

} // namespace halab
