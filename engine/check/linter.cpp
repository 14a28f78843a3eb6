#include "check/linter.h"

#include "check/families.h"
#include "check/needs.h"
#include "deploy/secrets.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace linter {

bool isAllowed(const View& view, const Finding& finding)
{
    const int line = std::max(finding.place.line, 1);
    const auto allowsAt = [&](int at) {
        return allows(view.files().lineAt({.file = finding.place.file, .line = at}), finding.rule);
    };
    return allowsAt(line) || allowsAt(line - 1);
}

/// Findings end up in the logs of pipelines. A repair that contains a secret is dropped, since it must match the file.
void redactFindings(const Deployment& deployment, std::vector<Finding>& findings)
{
    const auto secrets = findings.empty() ? redact::SecretSet() : findSecrets(deployment);
    const auto hasSecret = [&](const std::string& text) { return redact::redactMessage(text, secrets) != text; };
    for (Finding& finding : findings) {
        finding.message = redact::redactMessage(finding.message, secrets);
        finding.fix = redact::redactMessage(finding.fix, secrets);
        if (finding.repair && (hasSecret(finding.repair->before) || hasSecret(finding.repair->after)))
            finding.repair.reset();
    }
}

} // namespace linter

bool isOfLoader(const Finding& finding) { return finding.rule == keyRefused.id || finding.rule == fileRefused.id; }

bool allows(std::string_view line, std::string_view rule)
{
    constexpr std::string_view words = "halab: allow ";
    constexpr std::string_view blanks = " \t,";
    const auto at = line.find(words);
    if (at == std::string_view::npos)
        return false;
    line.remove_prefix(at + words.size());
    while (!line.empty()) {
        line.remove_prefix(std::min(line.find_first_not_of(blanks), line.size()));
        const auto name = line.substr(0, line.find_first_of(blanks));
        if (name == rule)
            return true;
        line.remove_prefix(name.size());
    }
    return false;
}

std::vector<Finding> check(const Reading& reading)
{
    const View view(reading);
    std::vector<Finding> findings;
    for (const Rule& rule : rules()) {
        Report report(rule, findings);
        if (rule.look != nullptr) // otherwise another module checks this rule
            rule.look(view, report);
    }
    std::erase_if(findings, [&](const Finding& finding) { return linter::isAllowed(view, finding); });
    weigh(reading.deployment, findings);
    linter::redactFindings(reading.deployment, findings);
    std::ranges::stable_sort(findings, {}, &Finding::place);
    std::ranges::stable_partition(findings, [](const Finding& finding) {
        return finding.severity == Severity::Error &&
            (isOfLoader(finding) || finding.rule == flagRefused.id || finding.rule == advertiseAddressIsAName.id);
    });
    return findings;
}

} // namespace halab::deploy::lint
