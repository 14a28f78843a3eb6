#include "host/loopback/egress_policy.h"

#include "base/letters.h"
#include "host/loopback/interfaces.h"

#include <algorithm>
#include <unistd.h>

namespace halab::loopback {

namespace {

/// Replaces any IP address of this machine with the loopback address. A program that listens on all interfaces may send
/// from any of their addresses.
SocketAddress canonicalPeerAddress(const SocketAddress& address)
{
    if (!isThisMachine(address.ip))
        return address;
    static const auto loopbackV6 = *IpAddress::fromBytes(std::string(15, '\0') + '\1');
    return {address.ip.isV4() ? IpAddress::v4(127, 0, 0, 1) : loopbackV6, address.port};
}

} // namespace

bool EgressPolicy::allows(const SocketAddress& to) const
{
    if (m_reach == Reach::All || (m_reach == Reach::Loopback && to.ip.isLoopback()))
        return true;
    return !m_allowedPeers.empty() && m_allowedPeers.contains(canonicalPeerAddress(to));
}

void EgressPolicy::allowRepliesTo(const SocketAddress& from)
{
    if (m_reach != Reach::All && m_allowedPeers.size() < allowedPeersMax)
        m_allowedPeers.insert(canonicalPeerAddress(from));
}

bool isThisMachine(const IpAddress& address)
{
    if (address.isLoopback())
        return true;
    const auto interfaces = machineInterfaces();
    return std::ranges::any_of(interfaces, [&](const InterfaceAddress& entry) { return entry.address == address; });
}

bool isThisMachine(std::string_view name)
{
    if (name == "localhost" || name.ends_with(".localhost"))
        return true;
    char text[256] = {};
    if (::gethostname(text, sizeof text - 1) != 0 || text[0] == '\0')
        return false;
    const auto hostName = lowerCase(text);
    return name == hostName || name == hostName.substr(0, hostName.find('.'));
}

} // namespace halab::loopback
