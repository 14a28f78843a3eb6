#include "lint/uncertainty.h"

#include "base/i18n.h"

#include <algorithm>
#include <utility>

namespace halab::lint {

namespace {

bool wordListContains(std::string_view words, const std::string& word)
{
    return (" " + std::string(words) + " ").contains(" " + word + " ");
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

void markUncertainFindings(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings)
{
    std::vector<std::pair<const deploy::DeployedServer*, deploy::Gap>> gaps; // without a server for the deployment
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            for (deploy::Gap& gap : deploy::gapsOf(deployment, server))
                gaps.emplace_back(&server, std::move(gap));
    for (const deploy::Gap& gap : deployment.gaps)
        gaps.emplace_back(nullptr, gap);
    std::erase_if(gaps, [](const auto& entry) { return entry.second.aspect == deploy::ServerAspect::Other; });
    for (CheckFinding& finding : findings) {
        const LintRule& rule = ruleOf(finding);
        for (const auto& [server, gap] : gaps) {
            const auto kind = server == nullptr ? deploy::ServerKind::Other : server->kind;
            const bool isRelated =
                server == nullptr || finding.servers.empty() || std::ranges::contains(finding.servers, server->name);
            if (!isRelated || !makesUncertain(rule, kind, gap, finding.aspect))
                continue;
            finding.restsOnGuess = finding.restsOnGuess || impactOf(gap, kind) != deploy::AlertingImpact::None;
            if (finding.severity != Severity::Error)
                continue;
            finding.severity = Severity::Warning;
            finding.isUncertainError = true;
            finding.message += (finding.message.ends_with('.') ? " " : ". ") +
                formatText(I18n::tr("This is not certain: %1"), {deploy::formatGapLine({.gap = gap, .servers = {}})});
        }
    }
}

} // namespace halab::lint
