#include "host/loopback/fabric.h"

#include "base/ascii.h"
#include "host/loopback/connection.h"
#include "host/loopback/socket_calls.h"

#include <algorithm>
#include <cerrno>

namespace halab::loopback {

namespace {

constexpr char onlyItself[] = "this lab may only reach its own nodes";

} // namespace

SocketWatcher::SocketWatcher(Fabric& fabric, Place& place) : m_fabric(fabric), m_place(place)
{
    m_place.watchers.insert(this);
}

SocketWatcher::~SocketWatcher()
{
    off();
    m_place.watchers.erase(this);
}

void SocketWatcher::want(std::uint32_t events)
{
    m_wanted = true;
    m_events = events;
    rewatch();
}

void SocketWatcher::off()
{
    m_wanted = false;
    rewatch();
}

void SocketWatcher::rewatch()
{
    const bool watched = m_wanted && m_fd && !m_place.gate->isPaused();
    auto& reactor = m_fabric.reactor();
    if (!watched)
        reactor.unwatch(std::exchange(m_watch, 0));
    else if (m_watch != 0)
        reactor.change(m_watch, m_events);
    else
        m_watch = reactor.watch(m_fd.get(), m_events, [this](std::uint32_t events) {
            // What waited during a pause comes first; the descriptor stays ready until then.
            if (!m_place.gate->isClosed())
                ready(events);
        });
}

Fabric::Fabric(WallTimeline& timeline, Trace& trace, LinkTable& links, Random& random)
    : m_timeline(timeline), m_trace(trace), m_links(links), m_random(random)
{
}

Fabric::~Fabric() = default;

void Fabric::add(Place& place)
{
    m_byName[place.name] = &place;
    if (!place.own.isUnspecified())
        m_byAddress[place.own] = &place;
}

void Fabric::renumbered(Place& place, const IpAddress& old)
{
    aliases.releaseAddress(place.name, old);
    m_byAddress.erase(old);
    m_left.insert(old);
    add(place);
}

Flow Fabric::flowOf(const SocketAddress& from, const SocketAddress& to, bool datagram) const
{
    const auto wanted = [&](const SocketAddress& address) {
        const auto found = m_byAddress.find(address.ip);
        if (found != m_byAddress.end())
            for (const auto& [asked, real] : datagram ? found->second->movedUdp : found->second->movedTcp)
                if (real == address.port)
                    return asked;
        return address.port;
    };
    return {.isUdp = datagram, .fromPort = wanted(from), .toPort = wanted(to)};
}

void Fabric::hostChanged(Place& place)
{
    for (auto* watcher : std::vector(place.watchers.begin(), place.watchers.end()))
        if (place.watchers.contains(watcher))
            watcher->hostChanged();
}

void Fabric::clear(Place& place)
{
    for (auto* watcher : std::vector(place.watchers.begin(), place.watchers.end()))
        if (place.watchers.contains(watcher))
            watcher->powerOff();
}

void Fabric::linksChanged()
{
    for (const auto& [id, connection] : std::map(m_connections))
        connection->linkChanged();
    for (const auto& [id, attempt] : std::exchange(dialsThatWait, {}))
        attempt();
}

void Fabric::closeAll()
{
    dialsThatWait.clear();
    m_connections.clear();
}

Place* Fabric::find(const std::string& name) const
{
    const auto found = m_byName.find(name);
    return found == m_byName.end() ? nullptr : found->second;
}

bool Fabric::hasNode(std::string_view name) const
{
    return std::any_of(m_byName.begin(), m_byName.end(), [name](const auto& known) { return equalIgnoringCase(known.first, name); });
}

Place* Fabric::placeOf(const SocketAddress& address) const
{
    const auto found = m_byAddress.find(address.ip);
    if (found != m_byAddress.end())
        return found->second;
    for (const auto& [key, info] : m_ports)
        if (info.published != 0 && info.published == address.port && address.ip == IpAddress::v4(127, 0, 0, 1))
            return find(info.host);
    return nullptr;
}

std::string Fabric::nameOf(const SocketAddress& address) const
{
    const auto* place = placeOf(address);
    return place ? place->name : address.toString();
}

std::string Fabric::hostAt(const Place& own, const Endpoint& place) const
{
    auto host = aliases.uniqueHostName(own.machine, place);
    if (!host.empty() || place.host != "localhost" || own.isMachine || m_ports.contains({own.name, place.port}))
        return host;
    const auto* published = placeOf({IpAddress::v4(127, 0, 0, 1), place.port});
    return published && !published->isMachine ? published->name : host;
}

SocketAddress Fabric::actual(SocketAddress to, bool datagram) const
{
    const auto found = m_byAddress.find(to.ip);
    if (found == m_byAddress.end())
        return to;
    const auto& moved = datagram ? found->second->movedUdp : found->second->movedTcp;
    if (const auto real = moved.find(to.port); real != moved.end())
        to.port = real->second;
    return to;
}

bool Fabric::isListening(const SocketAddress& address) const
{
    const auto own = m_byAddress.find(address.ip);
    if (own != m_byAddress.end()) {
        const auto& name = own->second->name;
        for (auto port = m_ports.lower_bound({name, 0}); port != m_ports.end() && port->first.first == name; ++port)
            if (port->second.actual == address)
                return true;
        return false;
    }
    const bool isPublic = address.ip == IpAddress::v4(127, 0, 0, 1);
    return isPublic && std::any_of(m_ports.begin(), m_ports.end(), [&](const auto& port) {
        return port.second.actual == address || (port.second.published != 0 && port.second.published == address.port);
    });
}

Status Fabric::mayReach(const Place& from, const SocketAddress& to, bool datagram) const
{
    if (from.isMachine || from.isApart() || (datagram ? datagramsAt.contains(to) : isListening(to)) || border.allows(to))
        return {};
    if (m_byAddress.contains(to.ip))
        return fail(ErrorKind::Network, errnoText(ECONNREFUSED));
    return fail(ErrorKind::Network, onlyItself);
}

Result<std::vector<SocketAddress>> Fabric::lookup(const Place& own, const Endpoint& place) const
{
    if (!own.isMachine && m_ports.contains({own.name, place.port}) && aliases.refersToSelf(own.name, own.machine, place))
        return std::vector{actual({own.own, place.port}, false)};
    if (const auto known = own.isMachine ? kernel::HostAliasTable::Endpoints{} : aliases.resolve(own.machine, place);
        !known.empty()) {
        std::vector<SocketAddress> out;
        for (const Endpoint& one : known) {
            const auto* host = find(one.host);
            out.push_back(actual({host ? host->own : *IpAddress::parse(one.host), one.port}, false));
        }
        return out;
    }
    if (const auto address = IpAddress::parse(place.host))
        return std::vector{actual({*address, place.port}, false)};
    if (const auto* found = find(place.host); found && !found->isMachine)
        return std::vector{actual({found->own, place.port}, false)};
    if (place.host == "localhost") // what does not listen in a container may listen on the machine
        return std::vector{SocketAddress{IpAddress::v4(127, 0, 0, 1), place.port}};
    const bool isConfined = !own.isMachine && border.reach() == Reach::Lab;
    return fail(ErrorKind::NotFound, "lookup " + place.host + ": no such host" + (isConfined ? std::string(": ") + onlyItself : ""));
}

std::vector<Endpoint> Fabric::servicesAt(const Place& own, const std::string& name) const
{
    auto hosts = aliases.resolve(own.machine, {.host = name});
    if (hosts.empty())
        hosts.push_back({.host = name});
    std::vector<Endpoint> out;
    for (const Endpoint& host : hosts)
        if (const auto first = m_ports.lower_bound({host.host, 0}); first != m_ports.end() && first->first.first == host.host)
            out.push_back({.host = host.host, .port = first->first.second});
    return out;
}

std::shared_ptr<SocketConnection> Fabric::connect(
    Place& place, Descriptor fd, std::shared_ptr<CauseLane> in, std::shared_ptr<CauseLane> out)
{
    const auto id = m_nextConnection++;
    auto connection
        = std::make_shared<SocketConnection>(*this, place, id, std::move(fd), std::move(in), std::move(out));
    m_connections[id] = connection;
    return connection;
}

void Fabric::forget(std::uint64_t connection)
{
    m_timeline.soon([this, connection] { m_connections.erase(connection); });
}

} // namespace halab::loopback
