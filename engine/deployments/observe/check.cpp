#include "observe/check.h"

#include "lint/linter.h"
#include "observe/as_deployment.h"
#include "observe/rules/live_rule.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::observe {

namespace {

using lint::CheckFinding;

/// Prepares lint findings about running servers for display. Removes their line numbers and automatic repairs, because
/// both apply only to files. Also redacts passwords in URLs.
void sanitizeLiveFindings(std::vector<CheckFinding>& findings)
{
    for (CheckFinding& finding : findings) {
        finding.location = {.file = finding.location.file};
        finding.repair.reset();
        finding.message = redact::redactUrlPasswords(std::move(finding.message));
        finding.fix = redact::redactUrlPasswords(std::move(finding.fix));
    }
}

/// Keeps only the first of the findings that have the same rule and message. Duplicates arise if a rule reports several
/// lines of one server page, or if it checks both the configuration and the live state.
void removeDuplicateFindings(std::vector<CheckFinding>& findings)
{
    std::vector<CheckFinding> out;
    for (CheckFinding& finding : findings) {
        const auto isSame = [&](const CheckFinding& other) {
            return other.rule == finding.rule && other.message == finding.message;
        };
        if (std::ranges::none_of(out, isSame))
            out.push_back(std::move(finding));
    }
    findings = std::move(out);
}

} // namespace

void registerLiveRules()
{
    std::vector<lint::LintRule> rules;
    for (const LiveRule& rule : liveRules())
        rules.push_back(rule.definition);
    lint::registerRules(rules);
}

deploy::DeploymentInput toDeploymentInput(
    const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried)
{
    deploy::DeploymentInput out;
    out.deployment = asDeployment(observation, unqueried);
    if (auto gap = findTooEarlyGap(LiveCluster(observation, out)))
        out.deployment.gaps.push_back(std::move(*gap));
    return out;
}

std::vector<lint::CheckFinding> checkRunningCluster(
    const ClusterObservation& observation, const deploy::DeploymentInput& input)
{
    const LiveCluster cluster(observation, input);
    std::vector<lint::CheckFinding> findings;
    for (const LiveRule& rule : liveRules()) {
        lint::RuleReporter report(rule.definition, findings);
        rule.evaluate(cluster, report);
    }
    std::ranges::move(lint::checkDeployment(input), std::back_inserter(findings));
    sanitizeLiveFindings(findings);
    removeDuplicateFindings(findings);
    std::ranges::stable_sort(findings, {}, &lint::CheckFinding::severity);
    return findings;
}

} // namespace halab::observe
