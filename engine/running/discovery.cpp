#include "running/discovery.h"

#include "host/address.h"
#include "running/identity.h"

#include <algorithm>
#include <set>

namespace halab::running {

namespace discovery_detail {

using deploy::Kind;

/// Collects discovered servers, skipping addresses that are already observed or collected.
class Found {
public:
    explicit Found(const Observation& observation)
        : m_observation(observation)
    {
    }

    void add(Further further)
    {
        const auto isIt = [&](const auto& one) { return one.address == further.address; };
        if (std::ranges::none_of(m_observation.servers, isIt) && std::ranges::none_of(m_further, isIt))
            m_further.push_back(std::move(further));
    }
    std::vector<Further> take() { return std::move(m_further); }

private:
    const Observation& m_observation;
    std::vector<Further> m_further;
};

std::string memberName(const SeenServer& server)
{
    return server.kind == Kind::Alertmanager ? server.value("/api/v2/status")["cluster"]["name"].text() : std::string();
}

/// Returns the names that the queried Alertmanagers have in their gossip cluster.
std::set<std::string> memberNames(const Observation& observation)
{
    std::set<std::string> out;
    for (const SeenServer& server : observation.servers)
        if (server.kind == Kind::Alertmanager)
            out.insert(memberName(server));
    return out;
}

/// Returns whether every listed peer was queried, and the queried servers can account for all `activeCount`
/// Alertmanagers of a Prometheus.
bool wereAllAsked(const Observation& observation, const std::set<std::string>& known, std::size_t told)
{
    const auto isPeerKnown = [&](const SeenServer& server) {
        const auto peers = server.value("/api/v2/status")["cluster"]["peers"];
        for (std::size_t i = 0; i < peers.size(); ++i)
            if (!known.contains(peers.at(i)["name"].text()))
                return false;
        return true;
    };
    const auto silent = std::ranges::count_if(observation.servers, [](const auto& one) { return !one.answered(); });
    return known.size() + static_cast<std::size_t>(silent) >= told &&
        std::ranges::all_of(observation.servers, isPeerKnown);
}

void addPeers(const SeenServer& server, const std::set<std::string>& known, Found& found)
{
    const auto cluster = server.value("/api/v2/status")["cluster"];
    for (std::size_t i = 0; i < cluster["peers"].size(); ++i) {
        const auto& peer = cluster["peers"].at(i);
        const auto gossip = splitHostPort(peer["address"].text());
        if (known.contains(peer["name"].text()) || !gossip)
            continue;
        Further further{
            .address = server.address, .kind = Kind::Alertmanager, .namedBy = server.name, .isGuessed = true};
        further.address.url.host = gossip->first;
        found.add(std::move(further));
    }
}

} // namespace discovery_detail

Result<Address> alertmanagerAddress(const std::string& url)
{
    auto address = readAddress(url);
    HALAB_TRY(address);
    auto& path = address->url.path;
    for (const std::string_view end : {"/api/v2/alerts", "/api/v1/alerts"})
        if (path.ends_with(end))
            path.erase(path.size() - end.size());
    return address;
}

Observation withoutDoubles(Observation observation)
{
    std::vector<SeenServer> kept; // Servers given by the user come first.
    for (SeenServer& server : observation.servers) {
        const auto first = std::ranges::find_if(kept, [&](const auto& one) { return areOneServer(one, server); });
        if (first != kept.end() && server.namedBy.empty())
            first->alsoAt.push_back(server.address);
        else if (first == kept.end() && (!server.isGuessed || server.answered()))
            kept.push_back(std::move(server));
    }
    observation.servers = std::move(kept);
    nameServers(observation.servers);
    return observation;
}

std::vector<std::string> silentAlertmanagers(const Observation& observation)
{
    constexpr std::uint16_t prometheusPort = 9090;
    std::vector<std::string> out;
    for (const SeenServer& server : observation.servers) {
        const bool mayBe = server.absence == Absence::Down || server.absence == Absence::Refuses;
        if (!server.answered() && mayBe && server.address.url.port != prometheusPort)
            out.push_back(server.name);
    }
    return out;
}

std::vector<std::string> unknownPeers(const Observation& observation)
{
    const auto known = discovery_detail::memberNames(observation);
    std::set<std::string> out;
    for (const SeenServer& server : observation.servers) {
        const auto peers = server.value("/api/v2/status")["cluster"]["peers"];
        for (std::size_t i = 0; i < peers.size(); ++i)
            if (!known.contains(peers.at(i)["name"].text()))
                out.insert(peers.at(i)["address"].text());
    }
    return {out.begin(), out.end()};
}

std::vector<Further> furtherServers(const Observation& observation)
{
    using namespace discovery_detail;
    Found found(observation);
    const auto known = memberNames(observation);
    const bool arePeersNamed = unknownPeers(observation).size() <= silentAlertmanagers(observation).size();
    for (const SeenServer& server : observation.servers) {
        const auto told = server.value("/api/v1/alertmanagers")["activeAlertmanagers"];
        for (std::size_t i = 0; i < told.size() && !wereAllAsked(observation, known, told.size()); ++i)
            if (auto address = alertmanagerAddress(told.at(i)["url"].text()))
                found.add({.address = std::move(*address), .kind = Kind::Alertmanager, .namedBy = server.name});
        if (server.kind == Kind::Alertmanager && !arePeersNamed)
            addPeers(server, known, found);
    }
    return found.take();
}

} // namespace halab::running
