#include "lint/linter.h"

#include "deploy/secrets.h"
#include "lint/advice.h"
#include "lint/rule_table.h"
#include "lint/uncertainty.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::lint {

namespace {

bool isSuppressedByComment(const DeploymentView& view, const CheckFinding& finding)
{
    const int line = std::max(finding.location.line, 1);
    const auto isSuppressedAt = [&](int at) {
        return lineSuppressesRule(view.files().lineAt({.file = finding.location.file, .line = at}), finding.rule);
    };
    return isSuppressedAt(line) || isSuppressedAt(line - 1);
}

/// Redacts secrets in the findings, because they end up in CI logs. An automatic repair that contains a secret is
/// dropped instead, because a redacted repair would no longer match the file.
void redactFindings(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings)
{
    const auto secrets = findings.empty() ? redact::SecretSet() : deploy::findSecrets(deployment);
    const auto hasSecret = [&](const std::string& text) { return redact::redactMessage(text, secrets) != text; };
    for (CheckFinding& finding : findings) {
        finding.message = redact::redactMessage(finding.message, secrets);
        finding.fix = redact::redactMessage(finding.fix, secrets);
        if (finding.repair && (hasSecret(finding.repair->before) || hasSecret(finding.repair->after)))
            finding.repair.reset();
    }
}

} // namespace

bool isLoaderFinding(const CheckFinding& finding)
{
    return finding.rule == configKeyRejected.id || finding.rule == fileRejected.id;
}

bool lineSuppressesRule(std::string_view line, std::string_view rule)
{
    constexpr std::string_view marker = "halab: allow ";
    constexpr std::string_view separators = " \t,";
    const auto at = line.find(marker);
    if (at == std::string_view::npos)
        return false;
    line.remove_prefix(at + marker.size());
    while (!line.empty()) {
        line.remove_prefix(std::min(line.find_first_not_of(separators), line.size()));
        const auto name = line.substr(0, line.find_first_of(separators));
        if (name == rule)
            return true;
        line.remove_prefix(name.size());
    }
    return false;
}

std::vector<CheckFinding> checkDeployment(const deploy::DeploymentInput& input)
{
    const DeploymentView view(input);
    std::vector<CheckFinding> findings;
    for (const LintRule& rule : rules()) {
        RuleReporter report(rule, findings);
        if (rule.check != nullptr) // otherwise another module checks this rule
            rule.check(view, report);
    }
    std::erase_if(findings, [&](const CheckFinding& finding) { return isSuppressedByComment(view, finding); });
    markUncertainFindings(input.deployment, findings);
    tailorAdvice(input.deployment, findings);
    redactFindings(input.deployment, findings);
    std::ranges::stable_sort(findings, {}, &CheckFinding::location);
    std::ranges::stable_partition(findings, [](const CheckFinding& finding) {
        return finding.severity == Severity::Error && ruleOf(finding).preventsStart;
    });
    return findings;
}

} // namespace halab::lint
