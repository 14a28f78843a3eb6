#include "lint/uncertainty.h"

#include "base/i18n.h"

#include <algorithm>
#include <map>

namespace halab::lint {

namespace {

bool wordListContains(std::string_view words, const std::string& word)
{
    return (" " + std::string(words) + " ").find(" " + word + " ") != std::string::npos;
}

/// Returns true if `test` is true for a requirement of `rule` that `gap` leaves unmet.
template <class Test>
bool anyUnmetRequirement(const LintRule& rule, deploy::ServerKind kind, const deploy::Gap& gap, Test test)
{
    return std::ranges::any_of(rule.requirements.all(), [&](const RuleRequirement& requirement) {
        return (requirement.kind == kind || requirement.kind == deploy::ServerKind::Other ||
                   kind == deploy::ServerKind::Other) &&
            (requirement.aspect == gap.aspect || gap.aspect == deploy::ServerAspect::All) &&
            (gap.key.empty() || wordListContains(requirement.keys, gap.key)) && test(requirement);
    });
}

/// Returns true if an error reported by `rule` may be wrong because of `gap`, a piece of missing or assumed
/// information. If the rule compares several parts of a server's setup, `findingAspect` is the part that the error is
/// about.
bool makesUncertain(const LintRule& rule, deploy::ServerKind kind, const deploy::Gap& gap,
    std::optional<deploy::ServerAspect> findingAspect)
{
    return anyUnmetRequirement(rule, kind, gap, [&](const RuleRequirement& requirement) {
        if (requirement.keys == "loader") // the validator already tries every possible release
            return false;
        return gap.reason == deploy::Gap::Reason::Assumed || gap.aspect == deploy::ServerAspect::All ||
            (requirement.mustBeComplete && requirement.aspect == findingAspect.value_or(requirement.aspect));
    });
}

} // namespace

bool isRuleAffectedByGap(const LintRule& rule, deploy::ServerKind kind, const deploy::Gap& gap)
{
    return anyUnmetRequirement(rule, kind, gap, [](const RuleRequirement&) { return true; });
}

void downgradeUncertainErrors(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings)
{
    std::map<const deploy::DeployedServer*, std::vector<deploy::Gap>> gaps;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            gaps[&server] = deploy::gapsOf(deployment, server);
    const auto findUncertainGap = [&](const CheckFinding& finding, const LintRule& rule) -> const deploy::Gap* {
        const auto affectsFinding = [&](deploy::ServerKind kind, const deploy::Gap& gap) {
            return makesUncertain(rule, kind, gap, finding.aspect);
        };
        for (const auto& [server, serverGaps] : gaps)
            if (finding.servers.empty() || std::ranges::find(finding.servers, server->name) != finding.servers.end())
                for (const deploy::Gap& gap : serverGaps)
                    if (affectsFinding(server->kind, gap))
                        return &gap;
        const auto found = std::ranges::find_if(
            deployment.gaps, [&](const deploy::Gap& gap) { return affectsFinding(deploy::ServerKind::Other, gap); });
        return found == deployment.gaps.end() ? nullptr : &*found;
    };
    for (CheckFinding& finding : findings) {
        const deploy::Gap* uncertainGap =
            finding.severity == Severity::Error ? findUncertainGap(finding, ruleOf(finding)) : nullptr;
        if (uncertainGap == nullptr)
            continue;
        finding.severity = Severity::Warning;
        finding.message += " " +
            formatText(
                I18n::tr("This is not certain: %1"), {deploy::formatGapLine({.gap = *uncertainGap, .servers = {}})});
    }
}

} // namespace halab::lint
