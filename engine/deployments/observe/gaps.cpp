#include "observe/gaps.h"

#include "base/i18n.h"
#include "base/text.h"
#include "observe/connection_health.h"

#include <algorithm>
#include <array>

namespace halab::observe {

namespace {

using deploy::ServerAspect, deploy::Gap;

/// Describes which information is missing if an API endpoint cannot be read. It is reported as a deploy::Gap.
struct EndpointGap {
    const char* path;
    ServerAspect aspect;
    /// Names the missing information, such as "targets". Lint rules list the names that they depend on; see
    /// LintRule::requirements.
    const char* key;
    const char* text; ///< The message to report if the API endpoint could not be read. %1 is replaced by the reason.
};

constexpr auto endpointGaps = std::to_array<EndpointGap>({
    {"/api/v1/status/config", ServerAspect::Configuration, "",
        I18n::trNoop("The configuration could not be read: %1.")},
    {"/api/v2/status", ServerAspect::Configuration, "", I18n::trNoop("The configuration could not be read: %1.")},
    {"/api/v1/status/flags", ServerAspect::Flags, "", I18n::trNoop("The flags could not be read: %1.")},
    {"/api/v1/rules", ServerAspect::Rules, "", I18n::trNoop("The rules could not be read: %1.")},
    {"/api/v1/status/runtimeinfo", ServerAspect::State, "start",
        I18n::trNoop("The result of the last reload could not be read: %1.")},
    {"/api/v1/alertmanagers", ServerAspect::State, "alertmanagers",
        I18n::trNoop("The list of its Alertmanagers could not be read: %1.")},
    {"/api/v1/targets?state=active", ServerAspect::State, "targets",
        I18n::trNoop("The targets could not be read: %1.")},
    {"/api/v2/alerts", ServerAspect::State, "alerts", I18n::trNoop("The alerts could not be read: %1.")},
    {"/api/v2/silences", ServerAspect::State, "silences", I18n::trNoop("The silences could not be read: %1.")},
    {"/metrics", ServerAspect::State, "counters", I18n::trNoop("The counters could not be read: %1.")},
});

/// Returns a record saying that information about `aspect` is unknown. It has no location, so that identical records of
/// several servers can be merged.
Gap makeUnknownGap(ServerAspect aspect, std::string text)
{
    return {.reason = Gap::Reason::Unknown, .aspect = aspect, .text = std::move(text)};
}

Gap makeUnknownStateGap(const char* key, std::string text)
{
    return {.reason = Gap::Reason::Unknown, .aspect = ServerAspect::State, .text = std::move(text), .key = key};
}

void addCounterGaps(const AlertmanagerFacts& facts, std::vector<Gap>& out)
{
    const auto countsAttempts = [](const auto& entry) { return entry.second.attempts.has_value(); };
    if (std::ranges::none_of(facts.notifications, countsAttempts))
        out.push_back(makeUnknownStateGap("attempts",
            I18n::tr("The metrics do not count attempts to notify, so a receiver that fails now would not show.")));
    if (!facts.saves)
        out.push_back(makeUnknownStateGap(
            "saves", I18n::tr("The metrics do not count failures to save silences and the notification log.")));
    const auto& gossip = facts.gossip;
    const bool isUdpSeen =
        gossip && (gossip->pings > 0 || gossip->updatesReceived > 0 || isUdpCheckConclusive(*gossip));
    if (facts.peers.size() > 1 && !isUdpSeen)
        out.push_back(makeUnknownStateGap("udp",
            I18n::tr("The metrics show no gossip over UDP yet. Check that the gossip port is open for UDP, too.")));
}

void addAlertmanagerGaps(const ObservedServer& observed, const ServerFacts& facts, std::vector<Gap>& out)
{
    out.push_back(makeUnknownGap(ServerAspect::Flags,
        I18n::tr("Alertmanager does not report its flags. To check them, too, run halab check on your files.")));
    if (!observed.compatibleProgram.empty())
        out.push_back(makeUnknownGap(ServerAspect::Replicas,
            formatText(I18n::tr("This Alertmanager is a part of %1, which does not report its replicas."),
                {observed.compatibleProgram})));
    if (facts.alertmanager->clusterStatus == "settling")
        out.push_back(makeUnknownStateGap("peers", I18n::tr("Gossip is still settling, so peers may be missing.")));
    if (!facts.unreadPaths.contains("/metrics"))
        addCounterGaps(*facts.alertmanager, out);
}

} // namespace

std::vector<deploy::Gap> gapsOfServer(const ObservedServer& observed, const ServerFacts& facts)
{
    std::vector<Gap> out;
    for (const EndpointGap& endpoint : endpointGaps) {
        if (!facts.unreadPaths.contains(endpoint.path))
            continue;
        const ServerResponse* response = observed.findResponse(endpoint.path);
        out.push_back(
            {.reason = response != nullptr && response->isTooLarge ? Gap::Reason::Truncated : Gap::Reason::Unreadable,
                .aspect = endpoint.aspect,
                .location = {.file = observed.address.text()},
                .text = formatText(I18n::tr(endpoint.text), {observed.describeReadFailure(endpoint.path)}),
                .key = endpoint.key});
    }
    out.push_back(
        makeUnknownGap(ServerAspect::Storage, I18n::tr("No server reports whether its data outlives a restart.")));
    if (facts.alertmanager)
        addAlertmanagerGaps(observed, facts, out);
    if (facts.prometheus && facts.prometheus->configuration.contains("\nscrape_config_files:"))
        out.push_back(
            makeUnknownGap(ServerAspect::Jobs, I18n::tr("Prometheus does not show the jobs of scrape_config_files.")));
    return out;
}

std::vector<deploy::Gap> gapsOfCluster(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried)
{
    std::vector<Gap> out;
    for (const ObservedServer& server : observation.servers)
        if (!server.isAvailable())
            out.push_back({.reason = Gap::Reason::Unreadable,
                .aspect = ServerAspect::Other,
                .location = {.file = server.address.text()},
                .text = I18n::tr("This server could not be asked, so it was not compared with the others.")});
    for (const DiscoveredServer& discovered : unqueried)
        out.push_back(makeUnknownGap(ServerAspect::Other,
            formatText(discovered.isAddressGuessed
                    ? I18n::tr("%1, named by %2, was not asked. Its port is a guess. Add --follow to ask it, too.")
                    : I18n::tr("%1, named by %2, was not asked. Add --follow to ask it, too."),
                {discovered.address.text(), discovered.discoveredBy})));
    const auto unavailable = unavailableAlertmanagers(observation);
    for (const std::string& peer : unqueried.empty() ? unqueriedPeerAddresses(observation) : std::vector<std::string>())
        out.push_back(makeUnknownGap(ServerAspect::Other,
            unavailable.empty()
                ? formatText(
                      I18n::tr("The cluster also has an Alertmanager that gossips at %1. It was not asked. Name its "
                               "web address to check it, too."),
                      {peer})
                : formatText(I18n::tr("The cluster has an Alertmanager that gossips at %1. It may be one that gave no "
                                      "answer: %2."),
                      {peer, joined(unavailable)})));
    return out;
}

} // namespace halab::observe
