#include "base/words.h"
#include "check/families.h"
#include "check/further_rules.h"
#include "check/rule.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::lint {

std::string_view severityName(Severity severity)
{
    return severity == Severity::Error ? "error" : severity == Severity::Warning ? "warning" : "hint";
}

Finding& Report::add(const Place& place, std::string message)
{
    Finding finding{.rule = std::string(m_rule.id),
        .severity = m_rule.severity,
        .place = place,
        .message = std::move(message),
        .fix = m_rule.fix.empty() ? std::string() : Words::tr(m_rule.fix.data()),
        .repair = {}};
    const bool isKnown = std::ranges::any_of(m_findings, [&](const Finding& one) {
        return one.place.line == place.line && one.place == place && one.rule == finding.rule;
    });
    if (isKnown) {
        m_repeated = std::move(finding);
        return m_repeated;
    }
    m_findings.push_back(std::move(finding));
    return m_findings.back();
}

Finding& Report::add(const std::vector<const Server*>& servers, const Place& place, std::string message)
{
    Finding& finding = add(place, std::move(message));
    for (const Server* server : servers)
        finding.servers.push_back(server->name);
    return finding;
}

namespace rules_detail {

std::vector<Rule>& table()
{
    static std::vector<Rule> all{
        replicaLabelInAlerts,
        alertsThroughLoadBalancer,
        clusterNotConnected,
        gossipHalfOpen,
        noDeadMansSwitch,
        deadMansSwitchMuted,
        advertiseAddressMissing,
        alertmanagerConfigsDiffer,
        oneMachine,
        oneZone,
        sameNode,
        single,
        repeatBeyondRetention,
        sharedDataFolder,
        alertmanagerNotTold,
        gossipPortAsTarget,
        goneTargetNotDown,
        forgetful,
        drainedTogether,
        budgetBlocksDrains,
        budgetRefused,
        podUnschedulable,
        killedWhileReplaying,
        peerTimeoutTooShort,
        flushBeforeLastInLine,
        sameExternalLabels,
        replicaVariableUnset,
        replicaVariableNotExpanded,
        prometheusServersDiffer,
        nobodyWatches,
        downWithoutAlert,
        flagRefused,
        keyRefused,
        fileRefused,
        alertApiRefused,
        clusterSwitchedOff,
        clusterPeerOnce,
        advertiseAddressIsAName,
        advertisedAddressUnreachable,
        pathPrefixMissing,
        scrapePathWrong,
        clusterWithoutALabel,
        clusterLabelsDiffer,
        peerNamesEqual,
        peerNotResolvable,
        forShorterThanAScrape,
        valueInLabel,
        queriesTakeTurns,
        fileMountedAlone,
        namespaceMatcher,
        chartIgnoresIt,
        labReceiverLeft,
        networkFileSystem,
        openToBeStopped,
        alertmanagerUnknown,
        ruleFileMissing,
        nobodyIsTold,
        teamsWebhooksEnded,
        opsgenieEnds,
    };
    return all;
}

} // namespace rules_detail

std::span<const Rule> rules() { return rules_detail::table(); }

void addRules(std::span<const Rule> more)
{
    auto& all = rules_detail::table();
    for (const Rule& rule : more)
        if (findRule(rule.id) == nullptr)
            all.push_back(rule);
}

const Rule* findRule(std::string_view id)
{
    const auto all = rules();
    const auto found = std::ranges::find(all, id, &Rule::id);
    return found == all.end() ? nullptr : &*found;
}

std::vector<std::string> evidenceOf(const Rule& rule)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 4> trackers{
        {{"AM#", "prometheus/alertmanager"}, {"P#", "prometheus/prometheus"},
            {"PO#", "prometheus-operator/prometheus-operator"}, {"HC#", "prometheus-community/helm-charts"}}};
    std::vector<std::string> out;
    std::string_view rest = rule.evidence;
    while (!rest.empty()) {
        const auto word = rest.substr(0, rest.find(' '));
        rest.remove_prefix(std::min(word.size() + 1, rest.size()));
        const auto* const tracker =
            std::ranges::find_if(trackers, [&](const auto& one) { return word.starts_with(one.first); });
        if (tracker == trackers.end())
            out.emplace_back(word);
        else
            out.push_back("https://github.com/" + std::string(tracker->second) + "/issues/" +
                std::string(word.substr(tracker->first.size())));
    }
    return out;
}

} // namespace halab::deploy::lint
