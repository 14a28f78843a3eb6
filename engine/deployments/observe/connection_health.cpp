#include "observe/connection_health.h"

#include <algorithm>

namespace halab::observe {

namespace {

constexpr double minSignificantFailures = 3;

} // namespace

bool hasSignificantFailures(const AttemptCounts& requests)
{
    constexpr double minFailureRatio = 0.05;
    return requests.failed >= minSignificantFailures && requests.failed >= requests.total * minFailureRatio;
}

bool failsToSendAlertsTo(const PrometheusFacts& facts, const std::string& alertmanager)
{
    const auto count = facts.requests.find(alertmanager);
    const bool isActive = std::ranges::contains(facts.alertmanagers, alertmanager);
    return isActive && count != facts.requests.end() && hasSignificantFailures(count->second);
}

IntegrationHealth assessIntegration(const AlertmanagerFacts& facts, const std::string& integration)
{
    const auto found = facts.notifications.find(integration);
    if (found == facts.notifications.end() || !found->second.attempts)
        return IntegrationHealth::Healthy;
    const NotificationCounters& counters = found->second;
    if (counters.started - counters.failed - *counters.delivered() < 1 ||
        counters.attempts->failed < minSignificantFailures)
        return IntegrationHealth::Healthy;
    const bool suppressesResolved = std::ranges::any_of(parseIntegrations(facts.configuration),
        [&](const IntegrationFact& configured) { return configured.kind == integration && !configured.sendsResolved; });
    const bool isWaiting = !suppressesResolved || *counters.delivered() == 0;
    if (isWaiting && hasSignificantFailures(*counters.attempts))
        return IntegrationHealth::Failing;
    return isWaiting || hasSignificantFailures(*counters.attempts) ? IntegrationHealth::PossiblyFailing
                                                                   : IntegrationHealth::Healthy;
}

bool isIntegrationFailing(const AlertmanagerFacts& facts, const std::string& integration)
{
    return assessIntegration(facts, integration) == IntegrationHealth::Failing;
}

bool isUdpCheckConclusive(const GossipFacts& gossip)
{
    constexpr double minPings = 5, maxSecondsPerPing = 3;
    const double uptime = std::chrono::duration<double>(gossip.uptime).count();
    const bool hadManyPings = gossip.pings >= minPings && gossip.pings * maxSecondsPerPing >= uptime;
    // Peers rebroadcast updates that are new to them, so about as many are received as were sent.
    return gossip.members > 1 && (hadManyPings || gossip.updatesSent > 2 * gossip.updatesReceived);
}

bool isUdpGossipBlocked(const AlertmanagerFacts& facts)
{
    return facts.gossip && isUdpCheckConclusive(*facts.gossip) && facts.gossip->udpUnansweredFor >= udpPingTimeout;
}

} // namespace halab::observe
