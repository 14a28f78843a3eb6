#include "verdict/doubts.h"

#include "base/i18n.h"
#include "drill/summary.h"
#include "explain/cause_catalog.h"
#include "lint/files/unchecked_settings.h"
#include "lint/network/service_addresses.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace halab::verdict {

namespace {

using deploy::AlertingImpact, drill::DrillDoubt, drill::DrillFinding;

/// Returns true if `halab check` reports `cause` for the same servers, and without relying on a guess.
bool isConfirmedByCheck(
    const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings, const RootCause& cause)
{
    const auto isAboutCause = [&](const lint::CheckFinding& finding) {
        const auto namesServer = [&](const std::string& node) {
            const auto server = input.serverNameByNode.find(node);
            return server != input.serverNameByNode.end() && std::ranges::contains(finding.servers, server->second);
        };
        return finding.servers.empty() || std::ranges::any_of(cause.explanation.subjects, namesServer) ||
            std::ranges::contains(cause.locations, finding.location, &QuotedLocation::location);
    };
    return std::ranges::any_of(checkFindings, [&](const lint::CheckFinding& finding) {
        const bool hasRule = finding.rule == explain::canonicalCauseName(cause.keyword) ||
            std::ranges::contains(cause.checkRules, std::string_view(finding.rule));
        return hasRule && !finding.restsOnGuess && isAboutCause(finding);
    });
}

bool involvesInventedNode(const DrillInput& input, const DrillFinding& finding)
{
    return std::ranges::any_of(input.cluster.nodes, [&](const lab::NodeSpec& node) {
        const auto fails = [&](const drill::DrillFailure& failure) {
            return std::ranges::contains(failure.names, node.name);
        };
        return node.isInvented && (finding.sender == node.name || std::ranges::any_of(finding.run.failures, fails));
    });
}

bool areRoutesInDoubt(const deploy::Deployment& deployment)
{
    return std::ranges::any_of(deployment.serversOfKind(deploy::ServerKind::Alertmanager), [](const auto* server) {
        return !server->alertmanager || std::ranges::any_of(server->gaps, [](const deploy::Gap& gap) {
            return gap.aspect == deploy::ServerAspect::Configuration || gap.aspect == deploy::ServerAspect::All;
        });
    });
}

/// Adds a doubt for each error of `halab check` that would otherwise stand beside a passed drill.
void addUnshownErrors(
    const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings, drill::DrillReport& report)
{
    if (!std::ranges::all_of(report.findings, &DrillFinding::isUnavoidable))
        return;
    const bool hasEnded = report.isComplete || report.isEndedEarly;
    for (const lint::CheckFinding& finding : checkFindings)
        if (finding.severity == lint::Severity::Error && (hasEnded || lint::ruleOf(finding).isMaskedByLab) &&
            !(input.isAcceptedInCheck && input.isAcceptedInCheck(finding)))
            report.doubts.push_back(
                {.text = formatText(I18n::tr("halab check reports an error that the simulation does not show: %1 [%2]"),
                     {finding.message, finding.rule}),
                    .promises = promisesAffectedBy(AlertingImpact::Delivery),
                    .location = finding.location});
}

/// Adds what `halab check` knows and the runs cannot show: doubts, and delays that are longer than a run.
void addUntriedFindings(
    const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings, drill::DrillReport& report)
{
    for (const lint::CheckFinding& finding : checkFindings) {
        const lint::LintRule& rule = lint::ruleOf(finding);
        const bool isDelay = rule.id == lint::longGroupWait.id;
        if ((!isDelay && rule.untriedImpact == AlertingImpact::None) ||
            (input.isAcceptedInCheck && input.isAcceptedInCheck(finding)))
            continue;
        const std::string text = finding.message + " [" + finding.rule + "]";
        if (isDelay)
            report.caveats.push_back(finding.location.file + ":" + std::to_string(finding.location.line) + ": " + text);
        else
            report.doubts.push_back(
                {.text = text, .promises = promisesAffectedBy(rule.untriedImpact), .location = finding.location});
    }
}

/// Sorts the doubts by their reach, and keeps one of each text.
void rankDoubts(std::vector<DrillDoubt>& doubts)
{
    std::ranges::stable_sort(doubts, {},
        [](const DrillDoubt& doubt) { return std::tuple(-std::ssize(doubt.promises), doubt.missingInput.empty()); });
    std::set<std::string> seen;
    std::erase_if(doubts, [&](const DrillDoubt& doubt) { return !seen.insert(doubt.text).second; });
}

/// Removes the findings for which `isWithheld` is true, with their causes and cells.
void removeFindings(const std::vector<bool>& isWithheld, DeploymentDrillResult& result)
{
    std::map<std::size_t, std::size_t> newIndexes;
    std::vector<DrillFinding> kept;
    for (std::size_t i = 0; i < isWithheld.size(); ++i)
        if (!isWithheld[i]) {
            newIndexes[i] = kept.size();
            kept.push_back(std::move(result.report.findings[i]));
        }
    result.report.findings = std::move(kept);
    for (RootCause& cause : result.causes) {
        std::erase_if(cause.findingIndices, [&](std::size_t index) { return isWithheld[index]; });
        for (std::size_t& index : cause.findingIndices)
            index = newIndexes.at(index);
    }
    std::erase_if(result.causes, [](const RootCause& cause) { return cause.findingIndices.empty(); });
    for (drill::DrillRow& row : result.report.rows)
        for (drill::DrillCell& cell : row.cells)
            if (cell.findingIndex && isWithheld[*cell.findingIndex])
                cell = {.verdict = drill::DrillCell::Verdict::NotEvaluated,
                    .losesAllAlerts = cell.losesAllAlerts,
                    .doubtedVerdict = cell.verdict};
            else if (cell.findingIndex)
                cell.findingIndex = newIndexes.at(*cell.findingIndex);
}

} // namespace

std::vector<drill::DrillPromise> promisesAffectedBy(AlertingImpact impact)
{
    using enum drill::DrillPromise;
    switch (impact) {
    case AlertingImpact::None:
        return {};
    case AlertingImpact::Detection:
        return {Noticed};
    case AlertingImpact::Timing:
        return {InTime, Once, Truthful};
    case AlertingImpact::Clustering:
        return {InTime, Once, Silenced};
    case AlertingImpact::Delivery:
        break;
    }
    return {drill::promises.begin(), drill::promises.end()};
}

std::vector<DrillDoubt> findDoubts(const deploy::Deployment& deployment, const std::vector<Error>& brokenFiles)
{
    std::vector<DrillDoubt> out;
    out.reserve(brokenFiles.size());
    for (const Error& error : brokenFiles)
        out.push_back({.text = formatText(I18n::tr("This file could not be read: %1."), {error.message}),
            .promises = promisesAffectedBy(AlertingImpact::Delivery),
            .location = {.file = error.file, .line = error.line},
            .missingInput = formatText(I18n::tr("a valid %1"), {error.file})});
    for (const auto& [gap, servers] : deploy::gapsOf(deployment)) {
        auto impact = impactOf(gap, deploy::ServerKind::Other);
        for (const std::string& name : servers)
            impact = std::max(impact, impactOf(gap, deployment.server(name)->kind));
        if (impact != AlertingImpact::None)
            out.push_back({.text = gap.text,
                .promises = promisesAffectedBy(impact),
                .location = gap.location,
                .missingInput = gap.missingInput});
    }
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.prometheus && !lint::externalLabelsOf(server))
            out.push_back({.text = I18n::tr("The value of an external label is not known."),
                .promises = {drill::DrillPromise::Once},
                .location = server.prometheus->location});
    for (const deploy::Gap& gap : lint::findUncheckedSettings(deployment))
        if (gap.impact == AlertingImpact::Delivery)
            out.push_back(
                {.text = gap.text, .promises = promisesAffectedBy(AlertingImpact::Delivery), .location = gap.location});
    const lint::AddressResolver addresses(deployment);
    for (const deploy::DeployedServer& server : deployment.servers)
        for (const deploy::Gap& gap : lint::findUnconfirmedPorts(addresses, server))
            if (const auto impact = impactOf(gap, server.kind); impact != AlertingImpact::None)
                out.push_back({.text = gap.text, .promises = promisesAffectedBy(impact), .location = gap.location});
    for (const deploy::DeployedServer& server : deployment.servers)
        if (lint::isUnreplicatedShard(deployment, server))
            out.push_back({.text = I18n::tr("Each shard has only one Prometheus, and HA Lab does not divide the "
                                            "targets among shards."),
                .promises = promisesAffectedBy(AlertingImpact::Delivery),
                .location = server.location});
    return out;
}

DrillDoubt makeMockRulesDoubt(const deploy::Deployment& deployment)
{
    const bool hasChartRules = std::ranges::contains(deployment.gaps, "defaultRules", &deploy::Gap::key);
    return {.text = I18n::tr("No alerting rule was read that the drill can fire. It uses a mock alert for each route."),
        .promises = promisesAffectedBy(AlertingImpact::Delivery),
        .missingInput = hasChartRules ? I18n::tr("the rules of the chart, which --render reads")
                                      : I18n::tr("a file with your alerting rules")};
}

void applyDoubts(
    const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings, DeploymentDrillResult& result)
{
    drill::DrillReport& report = result.report;
    if (report.rows.empty())
        return;
    report.doubts.append_range(input.doubts);
    addUnshownErrors(input, checkFindings, report);
    addUntriedFindings(input, checkFindings, report);
    if (report.doubts.empty())
        return;
    rankDoubts(report.doubts);
    const auto isInDoubt = [&](drill::DrillPromise promise) {
        return std::ranges::any_of(
            report.doubts, [&](const DrillDoubt& doubt) { return std::ranges::contains(doubt.promises, promise); });
    };
    std::vector<bool> isWithheld(report.findings.size());
    for (std::size_t i = 0; i < isWithheld.size(); ++i) {
        const DrillFinding& finding = report.findings[i];
        const RootCause* cause = result.causeOf(i);
        const bool isCertain = cause != nullptr && !involvesInventedNode(input, finding) &&
            (isConfirmedByCheck(input, checkFindings, *cause) ||
                (cause->isInConfiguration && !areRoutesInDoubt(input.checkedDeployment())));
        isWithheld[i] = isInDoubt(finding.promise) && !isCertain;
        report.withheldCount += isWithheld[i] && !finding.isUnavoidable() ? 1 : 0;
    }
    removeFindings(isWithheld, result);
    for (drill::DrillRow& row : report.rows)
        for (const drill::DrillPromise promise : drill::promises)
            if (drill::DrillCell& cell = row.cells.at(indexOf(promise));
                cell.verdict == drill::DrillCell::Verdict::Kept && isInDoubt(promise))
                cell = {.verdict = drill::DrillCell::Verdict::NotEvaluated, .doubtedVerdict = cell.verdict};
    drill::summarizeReport(report);
}

} // namespace halab::verdict
