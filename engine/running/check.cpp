#include "running/check.h"

#include "check/further_rules.h"
#include "check/linter.h"
#include "running/as_deployment.h"
#include "running/rules/live_rule.h"

#include <algorithm>
#include <tuple>

namespace halab::running {

namespace check_detail {

using deploy::lint::Finding;

/// Removes line numbers and automatic repairs, which only apply to files, and redacts URL passwords.
void forgetLines(std::vector<Finding>& findings)
{
    for (Finding& finding : findings) {
        finding.place = {.file = finding.place.file};
        finding.repair.reset();
        finding.message = withoutPasswords(std::move(finding.message));
        finding.fix = withoutPasswords(std::move(finding.fix));
    }
}

/// Removes findings with the same rule and message. They come from several lines of one page, or from the file and live
/// variants of a rule.
void dropRepeated(std::vector<Finding>& findings)
{
    std::vector<Finding> out;
    for (Finding& finding : findings) {
        const auto isSame = [&](const Finding& one) {
            return one.rule == finding.rule && one.message == finding.message;
        };
        if (std::ranges::none_of(out, isSame))
            out.push_back(std::move(finding));
    }
    findings = std::move(out);
}

} // namespace check_detail

void addLiveRules()
{
    std::vector<deploy::lint::Rule> all;
    for (const LiveRule& rule : liveRules())
        all.push_back(rule.texts);
    deploy::lint::addRules(all);
}

deploy::Reading readingOf(const Observation& observation, const std::vector<Further>& unasked)
{
    deploy::Reading out;
    out.deployment = asDeployment(observation, unasked);
    return out;
}

std::vector<deploy::lint::Finding> check(const Observation& observation, const deploy::Reading& reading)
{
    const Cluster cluster(observation, reading);
    std::vector<deploy::lint::Finding> findings;
    for (const LiveRule& rule : liveRules()) {
        deploy::lint::Report report(rule.texts, findings);
        rule.look(cluster, report);
    }
    std::ranges::move(deploy::lint::check(reading), std::back_inserter(findings));
    check_detail::forgetLines(findings);
    check_detail::dropRepeated(findings);
    std::ranges::stable_sort(findings, {}, &deploy::lint::Finding::severity);
    return findings;
}

} // namespace halab::running
