#include "cluster/nodes/live_addresses.h"

#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "host/address.h"
#include "host/host.h"
#include "host/network.h"
#include "host/world.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

namespace {

/// Finds the nodes behind the addresses of a running lab.
class LiveAddressTable {
public:
    LiveAddressTable(const std::vector<NodeSpec>& nodes, World& world)
        : m_nodes(nodes)
        , m_names(nodes)
        , m_world(world)
        , m_ports(world.ports())
    {
    }

    /// Replaces each "host:port" in `text`, which is a file or a flag of `from`.
    void replaceIn(std::string& text, const NodeSpec& from) const
    {
        constexpr const char* hostCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
        for (auto colon = text.find(':', 1); colon != std::string::npos; colon = text.find(':', colon + 1)) {
            std::uint16_t port = 0;
            const auto [end, error] = std::from_chars(text.data() + colon + 1, text.data() + text.size(), port);
            if (error != std::errc{})
                continue;
            const auto start = text.find_last_not_of(hostCharacters, colon - 1) + 1;
            const auto target = find(from, {.host = text.substr(start, colon - start), .port = port});
            if (!target)
                continue;
            text.replace(start, static_cast<std::size_t>(end - text.data()) - start, target->toString());
            colon = start + target->host.size();
        }
    }

private:
    std::optional<Endpoint> find(const NodeSpec& from, const Endpoint& address) const
    {
        if (!m_names.resolve(from, address).empty())
            return std::nullopt; // a name of a node, or the localhost of `from`
        if (kernel::HostAliasTable::isLocalhost(address.host))
            return findPublished(address.port);
        const auto ip = IpAddress::parse(address.host);
        auto* host = ip ? m_world.host(from.name) : nullptr;
        if (host == nullptr)
            return std::nullopt;
        if (const auto listening = std::ranges::find(m_ports, SocketAddress{*ip, address.port}, &PortInfo::actual);
            listening != m_ports.end())
            return Endpoint{.host = listening->host, .port = listening->port};
        const auto name = host->network().nameOf({*ip, 0});
        if (!std::ranges::contains(m_nodes, name, &NodeSpec::name))
            return std::nullopt;
        return Endpoint{.host = name, .port = address.port};
    }

    std::optional<Endpoint> findPublished(std::uint16_t port) const
    {
        if (port == 0 || m_world.kind() == "simulated")
            return std::nullopt;
        if (const auto listening = std::ranges::find(m_ports, port, &PortInfo::published); listening != m_ports.end())
            return Endpoint{.host = listening->host, .port = listening->port};
        for (const auto& node : m_nodes) // a node that is down gets its port back when it starts
            for (const auto& [own, published] : node.publish)
                if (published == port && !std::ranges::contains(m_ports, node.name, &PortInfo::host))
                    return Endpoint{.host = node.name, .port = own};
        return std::nullopt;
    }

    const std::vector<NodeSpec>& m_nodes;
    NodeNameResolver m_names;
    World& m_world;
    std::vector<PortInfo> m_ports;
};

} // namespace

Exercise withNamesForLiveAddresses(Exercise exercise, World& world)
{
    const LiveAddressTable addresses(exercise.nodes, world);
    for (NodeSpec& node : exercise.nodes) {
        const auto targetFlag = "--" + std::string(kindOf(node.kind).targetFlag) + "=";
        for (auto& [path, text] : node.files)
            addresses.replaceIn(text, node);
        for (auto& argument : node.arguments)
            if (argument.starts_with("--cluster.peer=") || argument.starts_with(targetFlag))
                addresses.replaceIn(argument, node);
    }
    return exercise;
}

} // namespace halab::lab
