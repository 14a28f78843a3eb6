#include "host/loopback/programs/packet_switch.h"

#include <array>
#include <cstring>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

constexpr std::size_t packetBytesMax = 65536;
/// The maximum number of packets to read per wakeup of the event loop, so that other sockets do not starve.
constexpr int packetsPerWakeupMax = 64;
constexpr std::size_t ipv4DestinationOffset = 16;
constexpr std::size_t ipv4HeaderBytes = 20;

bool isIpV4(std::string_view packet) { return packet.size() >= ipv4HeaderBytes && (packet[0] & 0xf0) == 0x40; }

/// Returns the protocol and ports of a packet. Only the first fragment of a TCP or UDP packet has ports.
Flow parseFlow(std::string_view packet)
{
    constexpr std::size_t fragmentFieldOffset = 6, protocolOffset = 9;
    constexpr unsigned tcp = 6, udp = 17;
    const auto byte = [&](std::size_t at) { return static_cast<unsigned>(static_cast<unsigned char>(packet[at])); };
    const auto uint16At = [&](std::size_t at) { return static_cast<std::uint16_t>(byte(at) << 8U | byte(at + 1)); };
    const std::size_t portsOffset = (byte(0) & 0x0fU) * 4;
    const bool isUdp = byte(protocolOffset) == udp;
    if ((!isUdp && byte(protocolOffset) != tcp) || (uint16At(fragmentFieldOffset) & 0x1fffU) != 0 ||
        packet.size() < portsOffset + 4)
        return {.isUdp = isUdp};
    return {.isUdp = isUdp, .fromPort = uint16At(portsOffset), .toPort = uint16At(portsOffset + 2)};
}

/// Delivers a packet. As on a real network, it is dropped if the interface's queue is full.
void writePacket(const Descriptor& tun, std::string_view packet)
{
    (void)!::write(tun.get(), packet.data(), packet.size());
}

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
        m_timeline.reactor().unwatch(port.watchId);
}

void PacketSwitch::attach(const std::string& host, const IpAddress& address, Descriptor tun)
{
    std::uint32_t key = 0;
    std::memcpy(&key, address.bytes().data(), sizeof key);
    auto& port = m_ports[key];
    port = {.host = host, .tun = std::move(tun)};
    port.watchId =
        m_timeline.reactor().watch(port.tun.get(), EPOLLIN, [this, &port](std::uint32_t) { readPackets(port); });
}

void PacketSwitch::detach(const std::string& host)
{
    for (auto& [address, port] : m_ports)
        if (port.host == host)
            port.host.clear();
}

void PacketSwitch::readPackets(const Port& from)
{
    static thread_local std::array<char, packetBytesMax> buffer;
    for (int i = 0; i < packetsPerWakeupMax; ++i) {
        const auto bytesRead = ::read(from.tun.get(), buffer.data(), buffer.size());
        if (bytesRead <= 0)
            return;
        forwardPacket(from, {buffer.data(), static_cast<std::size_t>(bytesRead)});
    }
}

void PacketSwitch::forwardPacket(const Port& from, std::string_view packet)
{
    if (!isIpV4(packet))
        return;
    std::uint32_t destination = 0;
    std::memcpy(&destination, packet.data() + ipv4DestinationOffset, sizeof destination);
    const auto to = m_ports.find(destination);
    if (to == m_ports.end() || to->second.host.empty() || from.host.empty())
        return; // not between two attached hosts
    const auto verdict = m_links.judgeDatagram(from.host, to->second.host, m_random, parseFlow(packet));
    for (int copy = 0; copy < verdict.copies; ++copy) {
        if (verdict.delay == Duration::zero())
            writePacket(to->second.tun, packet);
        else
            m_timeline.at(m_timeline.elapsed() + verdict.delay,
                [&tun = to->second.tun, bytes = std::string(packet)] { writePacket(tun, bytes); });
    }
}

} // namespace halab::loopback
