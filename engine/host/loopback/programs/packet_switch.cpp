#include "host/loopback/programs/packet_switch.h"

#include <array>
#include <cstring>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

constexpr std::size_t packetBytesMax = 65536;
constexpr int packetsInARow = 64; ///< Keeps other sockets from starving.
constexpr std::size_t receiverAt = 16;
constexpr std::size_t headerBytes = 20;

bool isIpV4(std::string_view packet) { return packet.size() >= headerBytes && (packet[0] & 0xf0) == 0x40; }

/// Returns the protocol and ports of a packet. Only the first fragment of a TCP or UDP packet has ports.
Flow flowIn(std::string_view packet)
{
    constexpr std::size_t fragmentAt = 6, protocolAt = 9;
    constexpr unsigned tcp = 6, udp = 17;
    const auto byte = [&](std::size_t at) { return static_cast<unsigned>(static_cast<unsigned char>(packet[at])); };
    const auto number = [&](std::size_t at) { return static_cast<std::uint16_t>(byte(at) << 8U | byte(at + 1)); };
    const std::size_t ports = (byte(0) & 0x0fU) * 4;
    const bool isUdp = byte(protocolAt) == udp;
    if ((!isUdp && byte(protocolAt) != tcp) || (number(fragmentAt) & 0x1fffU) != 0 || packet.size() < ports + 4)
        return {.isUdp = isUdp};
    return {.isUdp = isUdp, .fromPort = number(ports), .toPort = number(ports + 2)};
}

/// Delivers a packet. As on a real network, it is dropped if the interface's queue is full.
void put(const Descriptor& card, std::string_view packet) { (void)!::write(card.get(), packet.data(), packet.size()); }

} // namespace

PacketSwitch::PacketSwitch(WallTimeline& timeline, const LinkTable& links, Random& random)
    : m_timeline(timeline)
    , m_links(links)
    , m_random(random)
{
}

PacketSwitch::~PacketSwitch()
{
    for (const auto& [address, port] : m_ports)
        m_timeline.reactor().unwatch(port.watch);
}

void PacketSwitch::plug(const std::string& host, const IpAddress& address, Descriptor card)
{
    std::uint32_t key = 0;
    std::memcpy(&key, address.bytes().data(), sizeof key);
    auto& port = m_ports[key];
    port = {.host = host, .card = std::move(card)};
    port.watch = m_timeline.reactor().watch(port.card.get(), EPOLLIN, [this, &port](std::uint32_t) { take(port); });
}

void PacketSwitch::unplug(const std::string& host)
{
    for (auto& [address, port] : m_ports)
        if (port.host == host)
            port.host.clear();
}

void PacketSwitch::take(const Port& from)
{
    static thread_local std::array<char, packetBytesMax> buffer;
    for (int i = 0; i < packetsInARow; ++i) {
        const auto got = ::read(from.card.get(), buffer.data(), buffer.size());
        if (got <= 0)
            return;
        pass(from, {buffer.data(), static_cast<std::size_t>(got)});
    }
}

void PacketSwitch::pass(const Port& from, std::string_view packet)
{
    if (!isIpV4(packet))
        return;
    std::uint32_t receiver = 0;
    std::memcpy(&receiver, packet.data() + receiverAt, sizeof receiver);
    const auto to = m_ports.find(receiver);
    if (to == m_ports.end() || to->second.host.empty() || from.host.empty())
        return; // not between two attached hosts
    const auto verdict = m_links.judgeDatagram(from.host, to->second.host, m_random, flowIn(packet));
    for (int copy = 0; copy < verdict.copies; ++copy) {
        if (verdict.delay == Duration::zero())
            put(to->second.card, packet);
        else
            m_timeline.at(m_timeline.elapsed() + verdict.delay,
                [&card = to->second.card, bytes = std::string(packet)] { put(card, bytes); });
    }
}

} // namespace halab::loopback
