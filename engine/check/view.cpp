#include "check/view.h"

#include "check/server_facts.h"

#include <algorithm>
#include <set>

namespace halab::deploy::lint {

namespace view_detail {

bool serves(const Server& server, std::uint16_t port)
{
    return port == 0 || port == webPortOf(server) ||
        (server.kind == Kind::Alertmanager && port == gossipPortOf(server));
}

/// Returns the server's own port that is published as `hostPort`, or 0. An empty `address` matches any bind address.
std::uint16_t behindPublished(const Server& server, std::uint16_t outside, std::string_view address)
{
    const auto found = std::ranges::find_if(server.published,
        [&](const Published& one) { return one.outside == outside && (address.empty() || one.address == address); });
    return found == server.published.end() ? std::uint16_t{0} : found->port;
}

/// Returns true if another container may share the server's localhost, as in a pod.
bool mayShareItsNetwork(const Server& server, const Resource* resource)
{
    return (resource != nullptr && resource->isKubernetes) || server.machine.empty() ||
        server.knowsItsAddress == Answer::Unknown;
}

} // namespace view_detail

bool Reach::includes(const Server& server) const { return std::ranges::find(servers, &server) != servers.end(); }

bool Reach::leavesSiteOf(const Server& server) const
{
    return front == nullptr &&
        std::ranges::all_of(servers, [&](const Server* one) { return one->site != server.site; });
}

View::View(const Reading& reading)
    : m_reading(reading)
    , m_addresses(reading.deployment)
{
    for (const Server& server : deployment().servers) {
        m_serversByName.emplace(server.name, &server);
        m_serversBySite.emplace(server.site, &server);
        const std::set<std::string_view> names(server.names.begin(), server.names.end());
        for (const auto name : names)
            m_servers.emplace(Name{server.site, name}, &server);
    }
    for (const Front& front : deployment().fronts)
        for (const std::string& name : front.names)
            m_fronts.emplace(Name{front.site, name}, &front);
    for (const Resource& resource : deployment().resources)
        m_resources.emplace(Name{resource.site, resource.name}, &resource);
    findGroups();
}

const Group& View::groupOf(const Server& server) const { return m_groups[m_groupOf.at(&server)]; }

const Resource* View::resourceOf(const Server& server) const
{
    if (server.resource.empty())
        return nullptr;
    const auto found = m_resources.find(Name{server.site, server.resource});
    return found == m_resources.end() ? nullptr : found->second;
}

const promql::Expr* View::expressionOf(const AlertRule& alert) const
{
    const std::string& text = alert.expression.value;
    const auto known = m_expressions.find(text);
    if (known != m_expressions.end())
        return known->second.get();
    return m_expressions.emplace(text, promql::parseOfAnyRelease(text)).first->second.get();
}

const std::vector<Refusal>& View::refusals() const
{
    if (!m_refusals)
        m_refusals = refusalsIn(deployment());
    return *m_refusals;
}

Reach View::reach(const Server& from, const Text& address, Kind wanted) const
{
    const auto [host, port] = hostAndPort(address.value);
    if (!address.known || host.empty())
        return {.servers = {}, .port = port, .isKnown = false};
    if (isLoopback(host) && (!isContainer(from) || isOnHostNetwork(from)))
        for (const Server& server : deployment().servers)
            if (server.kind == wanted && ownLoopbackOf(server) == host && view_detail::serves(server, port))
                return {.servers = {&server}, .port = port};
    if (isLoopback(host))
        return reachFromHome(from, host, port, wanted);
    if (Reach out = throughFront(from, host, port, wanted); out.front != nullptr)
        return out;

    // A machine's name leads to published ports. Servers that share a name are distinguished by port.
    std::vector<const Server*> named;
    const auto [first, last] = m_servers.equal_range(Name{from.site, host});
    for (auto it = first; it != last; ++it)
        named.push_back(it->second);
    const auto isNear = [&](const Server* server) { return server->machine == from.machine; };
    if (std::ranges::any_of(named, isNear) && !std::ranges::all_of(named, isNear) && !isAddress(host))
        std::erase_if(named, [&](const Server* server) { return !isNear(server); });
    Reach out{.servers = {}, .port = port};
    const auto collect = [&](auto portOf) {
        for (const Server* server : named) {
            const std::uint16_t inside = portOf(*server);
            if (inside == 0 && port != 0)
                continue;
            out.servers.push_back(server);
            out.port = inside;
        }
        return !out.servers.empty();
    };
    if (collect([&](const Server& one) { return view_detail::behindPublished(one, port, host); }) ||
        collect([&](const Server& one) { return view_detail::serves(one, port) ? port : std::uint16_t{0}; }) ||
        collect([&](const Server& one) { return view_detail::behindPublished(one, port, {}); }))
        return out;
    if (named.size() == 1 || std::ranges::any_of(named, [&](const Server* one) { return one->kind == Kind::Other; })) {
        out.servers = named;
        out.port = port;
        return out;
    }
    if (!named.empty())
        return out; // the machine exists, but nothing listens on that port
    for (const auto& [server, inside] : m_addresses.at(host, port)) {
        out.servers.push_back(server);
        out.port = inside;
    }
    if (!out.servers.empty())
        return out;
    out.isKnown = !mayBeSomebody(from.site, host);
    return out;
}

bool View::isNameOfPod(const std::string& site, const std::string& host) const
{
    const auto pod = m_serversByName.find(host);
    const Resource* resource = pod == m_serversByName.end() ? nullptr : resourceOf(*pod->second);
    return resource != nullptr && resource->isKubernetes && pod->second->site == site &&
        std::ranges::any_of(deployment().fronts, [&](const Front& front) {
            return front.site == site && std::ranges::find(front.servers, host) != front.servers.end();
        });
}

bool View::mayBeSomebody(const std::string& site, const std::string& host) const
{
    const auto [known, isNew] = m_mayBeSomebody.try_emplace({site, host}, false);
    if (!isNew)
        return known->second;
    // Docker also generates longer names: "stack_alertmanager", "project-alertmanager-1".
    const auto isLongFor = [&](const std::string& name) {
        return host.ends_with("_" + name) || host.find("-" + name + "-") != std::string::npos ||
            host.find("_" + name + "_") != std::string::npos;
    };
    if (isNameOfPod(site, host))
        return false;
    const auto [first, last] = m_serversBySite.equal_range(site);
    known->second = deployment().mayBeElsewhere(site, host) || std::any_of(first, last, [&](const auto& entry) {
        const Server& one = *entry.second;
        return !one.areNamesKnown || (isContainer(one) && std::ranges::any_of(one.names, isLongFor));
    });
    return known->second;
}

Reach View::reachFromHome(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const
{
    Reach out{.servers = {}, .port = port};
    const bool isAlone = isContainer(from) && !isOnHostNetwork(from);
    if (isAlone || from.machine.empty()) {
        if (from.kind == wanted && view_detail::serves(from, port))
            out.servers.push_back(&from);
        else
            out.isKnown = isAlone && !view_detail::mayShareItsNetwork(from, resourceOf(from));
        return out;
    }
    for (const Server& server : deployment().servers) {
        if (server.machine != from.machine || server.kind != wanted)
            continue;
        const bool isBehindPorts = isContainer(server) && !isOnHostNetwork(server);
        std::uint16_t inside = port;
        if (isBehindPorts)
            inside = std::max(
                view_detail::behindPublished(server, port, host), view_detail::behindPublished(server, port, {}));
        else if (!view_detail::serves(server, port))
            inside = 0;
        if (inside == 0)
            continue;
        out.servers.push_back(&server);
        out.port = inside;
    }
    out.isKnown = !out.servers.empty();
    return out;
}

Reach View::throughFront(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const
{
    Reach out{.servers = {}, .port = port};
    const auto [first, last] = m_fronts.equal_range(Name{from.site, host});
    for (auto it = first; it != last; ++it) {
        const Front& front = *it->second;
        std::vector<const Server*> behind;
        for (const std::string& name : front.servers)
            if (const auto server = m_serversByName.find(name);
                server != m_serversByName.end() && server->second->kind == wanted)
                behind.push_back(server->second);
        if (behind.empty() && out.front != nullptr)
            continue;
        const auto inside = front.ports.find(port);
        out.front = &front;
        out.servers = std::move(behind);
        out.port = inside == front.ports.end() ? port : inside->second;
    }
    return out;
}

bool View::isClosed(const Server& server, const std::string& host, std::uint16_t port) const
{
    const Text* listens = server.flag("web.listen-address");
    if (port == 0 || (listens != nullptr && !listens->known) || server.flagsNamed("web.listen-address").size() > 1)
        return false;
    const std::string own = listens != nullptr ? hostAndPort(listens->value).host : "";
    const Resource* resource = resourceOf(server);
    const bool isAlone = isContainer(server) && !isOnHostNetwork(server) && host == server.name &&
        (resource == nullptr || !resource->isKubernetes);
    if (port != webPortOf(server))
        return isAlone && server.areFlagsKnown;
    if (own.empty() || own == "0.0.0.0" || own == "::")
        return false;
    // A server that is bound to one address does not listen on the other addresses of its machine.
    return isLoopback(host) ? isAddress(own) && (!isLoopback(own) || (ownLoopbackOf(server) == own && host != own))
                            : isAlone && isLoopback(own);
}

bool View::mayMean(const Reach& reach, const Server& server)
{
    const Text* listens = server.flag("web.listen-address");
    const bool mayHaveAnyPort = listens != nullptr && !listens->known;
    return !reach.isKnown &&
        (reach.port == 0 || mayHaveAnyPort || view_detail::serves(server, reach.port) ||
            view_detail::behindPublished(server, reach.port, {}) != 0);
}

} // namespace halab::deploy::lint
