#include "lint/uncertainty.h"

#include "base/i18n.h"

#include <algorithm>
#include <map>

namespace halab::deploy::lint {

namespace {

bool wordListContains(std::string_view words, const std::string& word)
{
    return (" " + std::string(words) + " ").find(" " + word + " ") != std::string::npos;
}

/// Returns true if `test` is true for a requirement of `rule` that `gap` leaves unmet.
template <class Test> bool anyUnmetRequirement(const LintRule& rule, ServerKind kind, const Gap& gap, Test test)
{
    return std::ranges::any_of(rule.requirements.all(), [&](const RuleRequirement& requirement) {
        return (requirement.kind == kind || requirement.kind == ServerKind::Other || kind == ServerKind::Other) &&
            (requirement.aspect == gap.aspect || gap.aspect == ServerAspect::All) &&
            (gap.key.empty() || wordListContains(requirement.keys, gap.key)) && test(requirement);
    });
}

/// Returns true if an error reported by `rule` may be wrong because of `gap`, a piece of missing or assumed
/// information. If the rule compares several parts of a server's setup, `findingAspect` is the part that the error is
/// about.
bool makesUncertain(const LintRule& rule, ServerKind kind, const Gap& gap, std::optional<ServerAspect> findingAspect)
{
    return anyUnmetRequirement(rule, kind, gap, [&](const RuleRequirement& requirement) {
        if (requirement.keys == "loader") // the validator already tries every possible release
            return false;
        return gap.reason == Gap::Reason::Assumed || gap.aspect == ServerAspect::All ||
            (requirement.mustBeComplete && requirement.aspect == findingAspect.value_or(requirement.aspect));
    });
}

} // namespace

bool isRuleAffectedByGap(const LintRule& rule, ServerKind kind, const Gap& gap)
{
    return anyUnmetRequirement(rule, kind, gap, [](const RuleRequirement&) { return true; });
}

void downgradeUncertainErrors(const Deployment& deployment, std::vector<CheckFinding>& findings)
{
    std::map<const DeployedServer*, std::vector<Gap>> gaps;
    for (const DeployedServer& server : deployment.servers)
        if (server.kind != ServerKind::Other)
            gaps[&server] = gapsOf(deployment, server);
    const auto findUncertainGap = [&](const CheckFinding& finding, const LintRule& rule) -> const Gap* {
        const auto affectsFinding = [&](ServerKind kind, const Gap& gap) {
            return makesUncertain(rule, kind, gap, finding.aspect);
        };
        for (const auto& [server, serverGaps] : gaps)
            if (finding.servers.empty() || std::ranges::find(finding.servers, server->name) != finding.servers.end())
                for (const Gap& gap : serverGaps)
                    if (affectsFinding(server->kind, gap))
                        return &gap;
        const auto found = std::ranges::find_if(
            deployment.gaps, [&](const Gap& gap) { return affectsFinding(ServerKind::Other, gap); });
        return found == deployment.gaps.end() ? nullptr : &*found;
    };
    for (CheckFinding& finding : findings) {
        const Gap* uncertainGap =
            finding.severity == Severity::Error ? findUncertainGap(finding, ruleOf(finding)) : nullptr;
        if (uncertainGap == nullptr)
            continue;
        finding.severity = Severity::Warning;
        finding.message += " " +
            formatText(I18n::tr("This is not certain: %1"), {formatGapLine({.gap = *uncertainGap, .servers = {}})});
    }
}

} // namespace halab::deploy::lint
