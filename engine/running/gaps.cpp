#include "running/gaps.h"

#include "base/text.h"
#include "base/words.h"
#include "running/signs.h"

#include <algorithm>
#include <array>

namespace halab::running {

namespace running_gaps {

using deploy::Aspect, deploy::Gap;

/// The gap to report if an endpoint cannot be read.
struct Page {
    const char* path;
    Aspect aspect;
    const char* key; ///< The key by which rules look up the gap; see check/needs.cpp.
    const char* text; ///< The message, in which %1 is the reason.
};

constexpr auto pages = std::to_array<Page>({
    {"/api/v1/status/config", Aspect::Configuration, "", Words::marked("The configuration could not be read: %1.")},
    {"/api/v2/status", Aspect::Configuration, "", Words::marked("The configuration could not be read: %1.")},
    {"/api/v1/status/flags", Aspect::Flags, "", Words::marked("The flags could not be read: %1.")},
    {"/api/v1/rules", Aspect::Rules, "", Words::marked("The rules could not be read: %1.")},
    {"/api/v1/status/runtimeinfo", Aspect::State, "start",
        Words::marked("The result of the last reload could not be read: %1.")},
    {"/api/v1/alertmanagers", Aspect::State, "alertmanagers",
        Words::marked("The list of its Alertmanagers could not be read: %1.")},
    {"/api/v1/targets?state=active", Aspect::State, "targets", Words::marked("The targets could not be read: %1.")},
    {"/api/v2/alerts", Aspect::State, "alerts", Words::marked("The alerts could not be read: %1.")},
    {"/api/v2/silences", Aspect::State, "silences", Words::marked("The silences could not be read: %1.")},
    {"/metrics", Aspect::State, "counters", Words::marked("The counters could not be read: %1.")},
});

/// Returns a gap without a location, so that the same gap of several servers can be merged.
Gap unknown(Aspect aspect, std::string text)
{
    return {.why = Gap::Why::Unknown, .aspect = aspect, .text = std::move(text)};
}

Gap unknownState(const char* key, std::string text)
{
    return {.why = Gap::Why::Unknown, .aspect = Aspect::State, .text = std::move(text), .key = key};
}

void addCounters(const AlertmanagerFacts& facts, std::vector<Gap>& out)
{
    const auto countsAttempts = [](const auto& one) { return one.second.attempts.has_value(); };
    if (std::ranges::none_of(facts.notifications, countsAttempts))
        out.push_back(unknownState("attempts",
            Words::tr("The metrics do not count attempts to notify, so a receiver that fails now would not show.")));
    if (!facts.saves)
        out.push_back(unknownState(
            "saves", Words::tr("The metrics do not count failures to save silences and the notification log.")));
    const auto& gossip = facts.gossip;
    const bool isUdpSeen = gossip && (gossip->pings > 0 || gossip->updatesReceived > 0 || mayLackUdp(*gossip));
    if (facts.peers.size() > 1 && !isUdpSeen)
        out.push_back(unknownState("udp",
            Words::tr("The metrics show no gossip over UDP yet. Check that the gossip port is open for UDP, too.")));
}

void addAlertmanager(const SeenServer& seen, const Facts& facts, std::vector<Gap>& out)
{
    out.push_back(unknown(Aspect::Flags,
        Words::tr("Alertmanager does not report its flags. To check them, too, run halab check on your files.")));
    if (!seen.program.empty())
        out.push_back(unknown(Aspect::Replicas,
            filled(
                Words::tr("This Alertmanager is a part of %1, which does not report its replicas."), {seen.program})));
    if (facts.alertmanager->clusterStatus == "settling")
        out.push_back(unknownState("peers", Words::tr("Gossip is still settling, so peers may be missing.")));
    if (!facts.unread.contains("/metrics"))
        addCounters(*facts.alertmanager, out);
}

} // namespace running_gaps

std::vector<deploy::Gap> gapsOfServer(const SeenServer& seen, const Facts& facts)
{
    using namespace running_gaps;
    std::vector<Gap> out;
    for (const Page& page : pages) {
        if (!facts.unread.contains(page.path))
            continue;
        const Answer* answer = seen.answer(page.path);
        out.push_back({.why = answer != nullptr && answer->isCutOff ? Gap::Why::CutOff : Gap::Why::Unreadable,
            .aspect = page.aspect,
            .place = {.file = seen.address.text()},
            .text = filled(Words::tr(page.text), {seen.whyUnread(page.path)}),
            .key = page.key});
    }
    out.push_back(unknown(Aspect::Storage, Words::tr("No server reports whether its data outlives a restart.")));
    if (facts.alertmanager)
        addAlertmanager(seen, facts, out);
    if (facts.prometheus && facts.prometheus->configuration.find("\nscrape_config_files:") != std::string::npos)
        out.push_back(unknown(Aspect::Jobs, Words::tr("Prometheus does not show the jobs of scrape_config_files.")));
    return out;
}

std::vector<deploy::Gap> gapsOfCluster(const Observation& observation, const std::vector<Further>& unasked)
{
    using namespace running_gaps;
    std::vector<Gap> out;
    for (const SeenServer& server : observation.servers)
        if (!server.answered())
            out.push_back({.why = Gap::Why::Unreadable,
                .aspect = Aspect::Other,
                .place = {.file = server.address.text()},
                .text = Words::tr("This server could not be asked, so it was not compared with the others.")});
    for (const Further& one : unasked)
        out.push_back(unknown(Aspect::Other,
            filled(one.isGuessed
                    ? Words::tr("%1, named by %2, was not asked. Its port is a guess. Add --follow to ask it, too.")
                    : Words::tr("%1, named by %2, was not asked. Add --follow to ask it, too."),
                {one.address.text(), one.namedBy})));
    const auto silent = silentAlertmanagers(observation);
    for (const std::string& peer : unasked.empty() ? unknownPeers(observation) : std::vector<std::string>())
        out.push_back(unknown(Aspect::Other,
            silent.empty()
                ? filled(
                      Words::tr("The cluster also has an Alertmanager that gossips at %1. It was not asked. Name its "
                                "web address to check it, too."),
                      {peer})
                : filled(Words::tr("The cluster has an Alertmanager that gossips at %1. It may be one that gave no "
                                   "answer: %2."),
                      {peer, joined(silent)})));
    return out;
}

} // namespace halab::running
