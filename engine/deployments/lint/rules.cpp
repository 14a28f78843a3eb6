#include "base/i18n.h"
#include "base/text.h"
#include "lint/rule.h"
#include "lint/rule_table.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <utility>

namespace halab::lint {

std::string_view severityName(Severity severity)
{
    return severity == Severity::Error ? "error" : severity == Severity::Warning ? "warning" : "hint";
}

CheckFinding& RuleReporter::add(const SourceLocation& location, FindingMessage message)
{
    CheckFinding finding{.rule = std::string(m_rule.id),
        .severity = m_rule.severity,
        .location = location,
        .message = std::move(message.text),
        .fix = m_rule.fix.empty() ? std::string() : I18n::tr(m_rule.fix.data()),
        .repair = {},
        .subjects = std::move(message.subjects)};
    std::string statement = finding.message;
    for (const std::string& subject : finding.subjects)
        if (!subject.empty())
            replaceAll(statement, subject, "");
    if (!m_statements.emplace(location, std::move(statement)).second) {
        m_discardedDuplicate = std::move(finding);
        return m_discardedDuplicate;
    }
    m_findings.push_back(std::move(finding));
    return m_findings.back();
}

CheckFinding& RuleReporter::add(
    const std::vector<const deploy::DeployedServer*>& servers, const SourceLocation& location, FindingMessage message)
{
    CheckFinding& finding = add(location, std::move(message));
    for (const deploy::DeployedServer* server : servers)
        finding.servers.push_back(server->name);
    return finding;
}

namespace {

std::vector<LintRule>& ruleRegistry()
{
    static std::vector<LintRule> registered = [] {
        std::vector<LintRule> out;
        out.reserve(builtInRules.size());
        for (const LintRule* rule : builtInRules)
            out.push_back(*rule);
        return out;
    }();
    return registered;
}

} // namespace

std::span<const LintRule> rules() { return ruleRegistry(); }

void registerRules(std::span<const LintRule> extraRules)
{
    auto& registered = ruleRegistry();
    for (const LintRule& rule : extraRules)
        if (findRule(rule.id) == nullptr)
            registered.push_back(rule);
}

const LintRule* findRule(std::string_view id)
{
    const auto registered = rules();
    const auto found = std::ranges::find(registered, id, &LintRule::id);
    return found == registered.end() ? nullptr : &*found;
}

const LintRule& ruleOf(const CheckFinding& finding)
{
    const LintRule* rule = findRule(finding.rule);
    assert(rule != nullptr);
    return *rule;
}

std::vector<std::string> evidenceUrls(const LintRule& rule)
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
            std::ranges::find_if(trackers, [&](const auto& entry) { return word.starts_with(entry.first); });
        if (tracker == trackers.end())
            out.emplace_back(word);
        else
            out.push_back("https://github.com/" + std::string(tracker->second) + "/issues/" +
                std::string(word.substr(tracker->first.size())));
    }
    return out;
}

} // namespace halab::lint
