#include "analysis/cluster/ways.h"

#include "check/outside.h"
#include "check/server_facts.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace ways_detail {

/// Returns true if peers cannot use the address that the server advertises.
bool advertisesInVain(const std::vector<lint::Finding>& findings, const Server& server)
{
    const Text* told = server.flag("cluster.advertise-address");
    return std::ranges::any_of(findings, [&](const lint::Finding& one) {
        return (one.rule == "advertise-address-missing" && one.place == server.place) ||
            (one.rule == "advertised-address-unreachable" && told != nullptr && one.place == told->place &&
                one.severity != lint::Severity::Hint);
    });
}

} // namespace ways_detail

Port portAt(const lint::View& view, const Server& server, const lint::Reach& reach, const std::string& host)
{
    const auto gossip = server.kind == Kind::Alertmanager ? lint::gossipPortOf(server) : std::uint16_t{0};
    const auto leadsToGossip = [&](const Published& one) { return one.outside == reach.port && one.port == gossip; };
    if (gossip != 0 && gossip != lint::webPortOf(server) &&
        (reach.port == gossip || (!reach.isKnown && std::ranges::any_of(server.published, leadsToGossip))))
        return Port::Gossip;
    if (!reach.isKnown || reach.port == 0)
        return Port::Web;
    const bool isRunning = view.deployment().isRunning; // Running servers have already reported what works.
    if (reach.port == lint::webPortOf(server))
        return !isRunning && reach.front == nullptr && view.isClosed(server, host, reach.port) ? Port::Closed
                                                                                               : Port::Web;
    if (reach.front != nullptr || (isRunning && (reach.port == 80 || reach.port == 443)))
        return Port::Web;
    return view.isClosed(server, host, reach.port) ? Port::Closed : Port::Other;
}

std::optional<lab::Blocked> blockedGossip(
    const lint::View& view, const std::vector<lint::Finding>& findings, const Server& from, const Server& to)
{
    if (ways_detail::advertisesInVain(findings, to))
        return lab::Blocked::All;
    const auto outside = lint::fromOutside(view, to);
    if (!from.machine.empty() && from.machine == to.machine &&
        (from.site == to.site || outside == lint::FromOutside::Nobody))
        return std::nullopt;
    if (outside == lint::FromOutside::Closed)
        return lab::Blocked::All;
    const auto ways =
        to.gossipWays.empty() && outside == lint::FromOutside::Published ? lint::publishedGossip(to) : to.gossipWays;
    if (ways.empty())
        return std::nullopt;
    if (std::ranges::none_of(ways, &Published::tcp)) // Joining needs TCP.
        return lab::Blocked::All;
    const bool needsUdp = to.flag("cluster.tls-config") == nullptr;
    return needsUdp && std::ranges::none_of(ways, &Published::udp) ? std::optional(lab::Blocked::Udp) : std::nullopt;
}

bool isHealedInLab(const lint::Finding& finding)
{
    constexpr auto rules = std::to_array<std::string_view>(
        {"shared-data-folder", "advertise-address-is-a-name", "flag-refused", "key-refused", "alert-api-refused"});
    return finding.severity != lint::Severity::Hint && std::ranges::find(rules, finding.rule) != rules.end();
}

} // namespace halab::deploy
