// Keeps a healthy pair from paging twice because of a short group_interval.

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "deploy/setups.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "pairing/steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

std::optional<Duration> peerTimeoutOf(const PairMember& member)
{
    return lint::durationOfFlag(*member.server, "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
}

/// Returns the routes whose group_interval is too short. A heartbeat may come twice, so its routes do not count.
std::vector<deploy::DeployedRoute> findHastyRoutes(const PairDraft& draft, const PairMember& member)
{
    const auto timeout = peerTimeoutOf(member);
    const auto& setup = member->alertmanager;
    if (!timeout || !setup)
        return {};
    const std::size_t size = draft.members(ServerKind::Alertmanager).size();
    std::vector<deploy::DeployedRoute> out;
    for (const deploy::DeployedRoute* route : setup->route.flattened())
        if (exports::lengthenGroupInterval(route->groupInterval, size, *timeout))
            out.push_back(*route);
    const deploy::ServerFile* file = deploy::configurationFile(*member.server);
    const auto& sender = draft.first(ServerKind::Prometheus)->prometheus;
    if (!out.empty() && file != nullptr && file->document.root && sender) {
        const auto heartbeats =
            exports::findHeartbeatRouting(*file->document.root, *sender, exports::chooseHeartbeatName(*sender));
        std::erase_if(out, [&](const deploy::DeployedRoute& route) { return heartbeats.routes.contains(route.path); });
    }
    return out;
}

Status lengthenGroupIntervals(PairDraft& draft, const std::string& reason)
{
    const auto members = draft.members(ServerKind::Alertmanager);
    std::map<YamlPlace, Duration> intervals;
    for (const PairMember& member : members)
        for (const deploy::DeployedRoute& route : findHastyRoutes(draft, member))
            if (const auto place = draft.placeOf(route.groupIntervalLocation);
                place && !place->path.empty() && place->path.back() == "group_interval")
                intervals[*place] =
                    *exports::lengthenGroupInterval(route.groupInterval, members.size(), *peerTimeoutOf(member));
    for (const auto& [place, interval] : intervals) {
        HALAB_TRY(draft.set(place, formatDuration(interval), reason));
        draft.warn(
            I18n::tr("group_interval rises to %1, or a healthy pair would page twice."), {formatDuration(interval)});
    }
    draft.reread();
    return {};
}

/// Returns the route with the shortest group_interval among those for which it is too short.
std::optional<deploy::DeployedRoute> findHastiestRoute(const PairDraft& draft)
{
    std::optional<deploy::DeployedRoute> out;
    for (const PairMember& member : draft.members(ServerKind::Alertmanager))
        for (const deploy::DeployedRoute& route : findHastyRoutes(draft, member))
            if (!out || route.groupInterval < out->groupInterval)
                out = route;
    return out;
}

} // namespace

Status fitGroupIntervals(PairDraft& draft)
{
    const std::size_t size = draft.members(ServerKind::Alertmanager).size();
    const auto route = size > 1 ? findHastiestRoute(draft) : std::nullopt;
    if (!route)
        return {};
    const std::string reason =
                          I18n::tr("The second Alertmanager must wait less than group_interval, or it pages again."),
                      interval = formatDuration(route->groupInterval);
    if (lengthenGroupIntervals(draft, reason) && !findHastiestRoute(draft))
        return {};
    return refuseInput(route->groupIntervalLocation,
        I18n::tr("With a group_interval of %1, a healthy pair pages twice. Set it to 1m, and try again."), {interval});
}

} // namespace halab::pairing
