#include "base/durations.h"
#include "base/words.h"
#include "check/families.h"
#include "running/rules/live_rule.h"

#include <algorithm>
#include <array>

namespace halab::running {

Cluster::Cluster(const Observation& seen, const deploy::Reading& reading)
    : observation(seen)
    , view(reading)
{
    for (const SeenServer& server : seen.servers)
        if (server.answered())
            (server.kind == deploy::Kind::Prometheus ? prometheus : alertmanagers)
                .push_back(
                    {.seen = &server, .facts = factsOf(server), .server = reading.deployment.server(server.name)});
}

std::span<const LiveRule> liveRules()
{
    using namespace deploy::lint;
    static const auto all = std::to_array<LiveRule>({
        {cannotBeAsked, lookForSilentServers},
        {serverNamedTwice, lookForDoubles},
        {clusterNotConnected, lookForMembersApart},
        {gossipHalfOpen, lookForGossipWithoutUdp},
        {alertmanagerNotTold, lookForNotTold},
        {alertmanagerNotReached, lookForUnreached},
        {alertsDropped, lookForDroppedAlerts},
        {notificationsFail, lookForFailedNotifications},
        {receiverFails, lookForFailingReceivers},
        {everythingMuted, lookForEverythingMuted},
        {targetsDiffer, lookForOtherTargets},
        {alertOnOneAlertmanager, lookForLoneAlerts},
        {silencesDiffer, lookForOtherSilences},
        {notificationLogsDiffer, lookForOtherLogs},
        {heartbeatLost, lookForLostHeartbeat},
        {reloadFailed, lookForFailedReloads},
        {ruleFails, lookForFailingRules},
        {cannotSave, lookForFailedSaves},
        {releasesDiffer, lookForOtherReleases},
        {clocksDiffer, lookForOtherClocks},
    });
    return all;
}

Duration resendDelayOf(const PrometheusFacts& facts)
{
    const auto given = facts.flags.find("rules.alert.resend-delay");
    return given == facts.flags.end() ? usualResendDelay : parseDuration(given->second).value_or(usualResendDelay);
}

Duration resendTime(const Cluster& cluster)
{
    Duration out = cluster.prometheus.empty() ? usualResendDelay : Duration{};
    for (const Member& member : cluster.prometheus)
        out = std::max(out, resendDelayOf(*member.facts.prometheus));
    return 2 * out + gossipTime;
}

Time nowOf(const Member& member)
{
    const auto& clock = member.facts.clock;
    return member.seen->answers.begin()->second.asked + (clock ? clock->least : Duration{});
}

bool isFresh(const Member& member, Duration patience)
{
    return member.facts.startedAt && nowOf(member) - *member.facts.startedAt < patience;
}

std::string countText(double count) { return Words::number(count, 0); }

std::string shareText(const Count& count)
{
    return filled(Words::tr("%1 of %2"), {countText(count.failed), countText(std::max(count.all, count.failed))});
}

} // namespace halab::running
