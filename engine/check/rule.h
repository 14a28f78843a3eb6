#pragma once

// Defines a lint rule: its check function and its documentation. Rules query the deployment only through a
// DeploymentView, and report nothing if a fact is unknown. rule_requirements.cpp lists the facts that each rule depends
// on.

#include "check/deployment_view.h"
#include "check/finding.h"
#include "check/finding_message.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

struct LintRule;

/// Collects the findings of one rule. Keeps only the first finding at each location.
class RuleReporter {
public:
    RuleReporter(const LintRule& rule, std::vector<CheckFinding>& findings)
        : m_rule(rule)
        , m_findings(findings)
    {
    }

    /// Adds a finding with the rule's severity and fix, and returns it so that the caller can override them.
    CheckFinding& add(const SourceLocation& location, FindingMessage message);
    /// Adds a finding that depends only on `servers`. Missing information about other servers does not mark this
    /// finding as uncertain (see rule_requirements.h).
    CheckFinding& add(
        const std::vector<const DeployedServer*>& servers, const SourceLocation& location, FindingMessage message);

private:
    const LintRule& m_rule;
    std::vector<CheckFinding>& m_findings;
    /// A dummy finding that is never reported. add() returns it for a duplicate, so that the caller can still assign to
    /// the result.
    CheckFinding m_discardedDuplicate;
};

struct LintRule {
    std::string_view id;
    /// The default severity of the rule's findings. An individual finding may be less severe.
    Severity severity = Severity::Warning;
    std::string_view description; ///< the problem that the rule detects
    std::string_view consequence; ///< what goes wrong if it is not fixed
    /// True if the effect described in `consequence` was reproduced with real Prometheus or Alertmanager servers. False
    /// if it is known only from their documentation or source code.
    bool isMeasured = false;
    /// The default advice for findings, untranslated.
    std::string_view fix;
    std::string_view evidence; ///< space-separated references, such as "AM#2210 P#9218 https://…"; see evidenceUrls()
    /// The function that checks a deployment and reports this rule's violations. nullptr if the rule is implemented in
    /// another module.
    void (*check)(const DeploymentView& view, RuleReporter& report) = nullptr;
};

/// Returns all rules, those for the most common problems first.
std::span<const LintRule> rules();
/// Returns the rule with this ID, or nullptr.
const LintRule* findRule(std::string_view id);
/// Returns the URLs of the issues and pages that a rule is based on.
std::vector<std::string> evidenceUrls(const LintRule& rule);

} // namespace halab::deploy::lint
