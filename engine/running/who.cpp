#include "running/who.h"

#include <algorithm>

namespace halab::running {

namespace who_detail {

constexpr std::size_t lettersShown = 8; ///< How many characters of an unknown gossip name are shown.

std::string hostOf(const std::string& address)
{
    const auto parts = splitHostPort(address);
    return parts ? parts->first : address;
}

/// Returns whether `host` is a loopback name, which all servers of a machine share.
bool isShared(const std::string& host) { return host == "127.0.0.1" || host == "::1" || host == "localhost"; }

std::string placeOf(const Url& url) { return url.host + ":" + std::to_string(url.portOrDefault()); }

} // namespace who_detail

void Who::learn(const SeenServer& server, const WatchedServer& facts)
{
    using namespace who_detail;
    m_places[placeOf(server.address.url)] = server.name;
    if (facts.start > 0)
        m_starts[server.name] = facts.start;
    for (const auto& [place, start] : facts.prometheus.starts)
        m_scraped[place] = start;
    if (facts.kind != deploy::Kind::Alertmanager)
        return;
    const auto& its = facts.alertmanager;
    for (const auto& [name, address] : its.peers)
        m_addresses[name] = address;
    if (its.ownName.empty())
        return;
    m_members[its.ownName] = server.name;
    if (const auto own = its.peers.find(its.ownName); own != its.peers.end())
        m_hosts[server.name] = hostOf(own->second);
}

std::string Who::peer(const std::string& nameInGossip) const
{
    if (const auto known = m_members.find(nameInGossip); known != m_members.end())
        return known->second;
    const auto address = m_addresses.find(nameInGossip);
    return address == m_addresses.end() ? nameInGossip.substr(0, who_detail::lettersShown) : address->second;
}

std::string Who::at(const std::string& url) const
{
    const auto parsed = parseUrl(url);
    if (!parsed)
        return {};
    if (const auto place = m_places.find(who_detail::placeOf(*parsed)); place != m_places.end())
        return place->second;
    if (auto name = startedAt(who_detail::placeOf(*parsed)); !name.empty())
        return name;
    // Match by gossip host, which is a pod's own address if the user connects through a forwarded port. Servers on one
    // host share it.
    const auto isIt = [&](const auto& one) { return one.second == parsed->host; };
    const auto found = std::ranges::find_if(m_hosts, isIt);
    const bool isSure = !who_detail::isShared(parsed->host) && std::ranges::count_if(m_hosts, isIt) == 1;
    return isSure ? found->first : std::string();
}

/// Returns the watched server with the same process start time as the target that is scraped at `hostPort`. Returns an
/// empty string unless exactly one matches.
std::string Who::startedAt(const std::string& place) const
{
    const auto scraped = m_scraped.find(place);
    if (scraped == m_scraped.end())
        return {};
    const auto isIt = [&](const auto& one) { return one.second == scraped->second; };
    const auto found = std::ranges::find_if(m_starts, isIt);
    return found != m_starts.end() && std::ranges::count_if(m_starts, isIt) == 1 ? found->first : std::string();
}

std::string Who::job(const std::string& name) const
{
    const bool isTaken = std::ranges::any_of(m_places, [&](const auto& one) { return one.second == name; });
    return isTaken ? "job " + name : name;
}

} // namespace halab::running
