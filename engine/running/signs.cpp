#include "running/signs.h"

#include <algorithm>

namespace halab::running {

namespace signs_detail {

constexpr double fewFailures = 3;

} // namespace signs_detail

bool doesFail(const Count& requests)
{
    constexpr double share = 0.05;
    return requests.failed >= signs_detail::fewFailures && requests.failed >= requests.all * share;
}

bool doRequestsFail(const PrometheusFacts& facts, const std::string& alertmanager)
{
    const auto count = facts.requests.find(alertmanager);
    const bool isTold = std::ranges::find(facts.alertmanagers, alertmanager) != facts.alertmanagers.end();
    return isTold && count != facts.requests.end() && doesFail(count->second);
}

Failing failingOf(const AlertmanagerFacts& facts, const std::string& integration)
{
    const auto found = facts.notifications.find(integration);
    if (found == facts.notifications.end() || !found->second.attempts)
        return Failing::No;
    const Notifications& its = found->second;
    if (its.begun - its.failed - *its.delivered() < 1 || its.attempts->failed < signs_detail::fewFailures)
        return Failing::No;
    const bool keepsSomeBack = std::ranges::any_of(integrationsOf(facts.configuration),
        [&](const IntegrationFact& one) { return one.kind == integration && !one.sendsResolved; });
    const bool isWaiting = !keepsSomeBack || *its.delivered() == 0;
    if (isWaiting && doesFail(*its.attempts))
        return Failing::Yes;
    return isWaiting || doesFail(*its.attempts) ? Failing::Perhaps : Failing::No;
}

bool doesIntegrationFail(const AlertmanagerFacts& facts, const std::string& integration)
{
    return failingOf(facts, integration) == Failing::Yes;
}

bool mayLackUdp(const GossipFacts& gossip)
{
    constexpr double fewPings = 5, secondsApart = 3;
    const double uptime = std::chrono::duration<double>(gossip.uptime).count();
    const bool hadManyPings = gossip.pings >= fewPings && gossip.pings * secondsApart >= uptime;
    // Peers rebroadcast updates that are new to them, so about as many are received as were sent.
    return gossip.members > 1 && (hadManyPings || gossip.updatesSent > 2 * gossip.updatesReceived);
}

bool hearsNoUdp(const AlertmanagerFacts& facts)
{
    return facts.gossip && mayLackUdp(*facts.gossip) && facts.gossip->unanswered >= pingPatience;
}

} // namespace halab::running
