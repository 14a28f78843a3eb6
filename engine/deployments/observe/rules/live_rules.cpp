#include "base/durations.h"
#include "base/i18n.h"
#include "lint/rule_table.h"
#include "observe/rules/live_rule.h"

#include <algorithm>
#include <array>

namespace halab::observe {

LiveCluster::LiveCluster(const ClusterObservation& observed, const deploy::DeploymentInput& input)
    : observation(observed)
    , view(input)
{
    for (const ObservedServer& server : observed.servers)
        if (server.isAvailable())
            (server.kind == deploy::ServerKind::Prometheus ? prometheus : alertmanagers)
                .push_back({.observed = &server,
                    .facts = extractFacts(server),
                    .server = input.deployment.server(server.name)});
}

std::span<const LiveRule> liveRules()
{
    using namespace lint;
    static const auto rules = std::to_array<LiveRule>({
        {serverUnavailable, checkUnavailableServers},
        {serverNamedTwice, checkDuplicateServers},
        {clusterNotConnected, checkDisconnectedMembers},
        {gossipHalfOpen, checkGossipWithoutUdp},
        {alertmanagerNotTargeted, checkSendsToAllAlertmanagers},
        {alertmanagerNotReached, checkUnreachableAlertmanagers},
        {alertsDropped, checkDroppedAlerts},
        {notificationsFail, checkFailedNotifications},
        {receiverFails, checkFailingReceivers},
        {everythingMuted, checkEverythingMuted},
        {targetsDiffer, checkTargetMismatch},
        {alertOnOneAlertmanager, checkAlertMismatch},
        {alertmanagerConfigsDiffer, checkConfigurationHashes},
        {silencesDiffer, checkSilenceMismatch},
        {notificationLogsDiffer, checkNotificationLogMismatch},
        {heartbeatLost, checkLostHeartbeat},
        {reloadFailed, checkFailedReloads},
        {ruleFails, checkFailingRules},
        {cannotSave, checkFailedSaves},
        {releasesDiffer, checkReleaseMismatch},
        {clocksDiffer, checkClockSkew},
    });
    return rules;
}

Duration resendDelayOf(const PrometheusFacts& facts)
{
    const auto flag = facts.flags.find("rules.alert.resend-delay");
    return flag == facts.flags.end() ? defaultResendDelay : parseDuration(flag->second).value_or(defaultResendDelay);
}

Duration alertResendWindow(const LiveCluster& cluster)
{
    Duration out = cluster.prometheus.empty() ? defaultResendDelay : Duration{};
    for (const LiveServer& member : cluster.prometheus)
        out = std::max(out, resendDelayOf(*member.facts.prometheus));
    return 2 * out + gossipPropagationTime;
}

Time serverTimeAtPoll(const LiveServer& member)
{
    const auto& clock = member.facts.clockOffset;
    return member.observed->responses.begin()->second.requestedAt + (clock ? clock->minOffset : Duration{});
}

bool startedWithin(const LiveServer& member, Duration period)
{
    return member.facts.startedAt && serverTimeAtPoll(member) - *member.facts.startedAt < period;
}

std::string formatCount(double count) { return I18n::formatNumber(count, 0); }

std::string formatFailureRatio(const AttemptCounts& count)
{
    return formatText(
        I18n::tr("%1 of %2"), {formatCount(count.failed), formatCount(std::max(count.total, count.failed))});
}

} // namespace halab::observe
