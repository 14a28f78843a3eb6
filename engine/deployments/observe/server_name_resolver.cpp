#include "observe/server_name_resolver.h"

#include <algorithm>

namespace halab::observe {

namespace {

constexpr std::size_t shortGossipNameLength = 8; ///< How many characters of an unknown gossip name are shown.

std::string stripPort(const std::string& address)
{
    const auto parts = splitHostPort(address);
    return parts ? parts->first : address;
}

/// Returns whether `host` is a loopback name, which all servers of a machine share.
bool isLoopbackHost(const std::string& host) { return host == "127.0.0.1" || host == "::1" || host == "localhost"; }

std::string hostPortKey(const Url& url) { return url.host + ":" + std::to_string(url.portOrDefault()); }

} // namespace

void ServerNameResolver::update(const ObservedServer& server, const WatchedServer& facts)
{
    m_serverByHostPort[hostPortKey(server.address.url)] = server.name;
    if (facts.processStartSeconds > 0)
        m_startTimeByServer[server.name] = facts.processStartSeconds;
    for (const auto& [hostPort, start] : facts.prometheus.scrapedStartTimes)
        m_scrapedStartTimeByHostPort[hostPort] = start;
    if (facts.kind != deploy::ServerKind::Alertmanager)
        return;
    const auto& state = facts.alertmanager;
    for (const auto& [name, address] : state.peers)
        m_addressByGossipName[name] = address;
    if (state.gossipName.empty())
        return;
    m_serverByGossipName[state.gossipName] = server.name;
    if (const auto own = state.peers.find(state.gossipName); own != state.peers.end())
        m_gossipHostByServer[server.name] = stripPort(own->second);
}

std::string ServerNameResolver::peerDisplayName(const std::string& gossipName) const
{
    if (const auto known = m_serverByGossipName.find(gossipName); known != m_serverByGossipName.end())
        return known->second;
    const auto address = m_addressByGossipName.find(gossipName);
    return address == m_addressByGossipName.end() ? gossipName.substr(0, shortGossipNameLength) : address->second;
}

std::string ServerNameResolver::serverAtUrl(const std::string& url) const
{
    const auto parsed = parseUrl(url);
    if (!parsed)
        return {};
    if (const auto exactMatch = m_serverByHostPort.find(hostPortKey(*parsed)); exactMatch != m_serverByHostPort.end())
        return exactMatch->second;
    if (auto name = findServerByStartTime(hostPortKey(*parsed)); !name.empty())
        return name;
    // Match by gossip host, which is a pod's own address if the user connects through a forwarded port. Servers on one
    // host share it.
    const auto hasSameHost = [&](const auto& entry) { return entry.second == parsed->host; };
    const auto found = std::ranges::find_if(m_gossipHostByServer, hasSameHost);
    const bool isUnambiguous =
        !isLoopbackHost(parsed->host) && std::ranges::count_if(m_gossipHostByServer, hasSameHost) == 1;
    return isUnambiguous ? found->first : std::string();
}

/// Returns the watched server with the same process start time as the target that is scraped at `hostPort`. Returns an
/// empty string unless exactly one matches.
std::string ServerNameResolver::findServerByStartTime(const std::string& hostPort) const
{
    const auto scraped = m_scrapedStartTimeByHostPort.find(hostPort);
    if (scraped == m_scrapedStartTimeByHostPort.end())
        return {};
    const auto hasSameStartTime = [&](const auto& entry) { return entry.second == scraped->second; };
    const auto found = std::ranges::find_if(m_startTimeByServer, hasSameStartTime);
    return found != m_startTimeByServer.end() && std::ranges::count_if(m_startTimeByServer, hasSameStartTime) == 1
        ? found->first
        : std::string();
}

std::string ServerNameResolver::jobNodeName(const std::string& name) const
{
    const bool isTaken =
        std::ranges::any_of(m_serverByHostPort, [&](const auto& entry) { return entry.second == name; });
    return isTaken ? "job " + name : name;
}

} // namespace halab::observe
