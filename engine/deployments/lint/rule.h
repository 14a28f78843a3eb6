#pragma once

// Defines a lint rule: its check function, its documentation, and all properties that other code needs. Rules query
// the deployment only through a DeploymentView, and report nothing if a fact is unknown.

#include "lint/deployment_view.h"
#include "lint/finding.h"
#include "lint/finding_message.h"
#include "lint/rule_requirements.h"

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

struct LintRule;

/// Collects the findings of one rule. Of those at one location that differ only in their subjects, such as the
/// replicas that share a file, it keeps the first.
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
    /// finding as uncertain (see uncertainty.h).
    CheckFinding& add(const std::vector<const deploy::DeployedServer*>& servers, const SourceLocation& location,
        FindingMessage message);

private:
    const LintRule& m_rule;
    std::vector<CheckFinding>& m_findings;
    std::set<std::pair<SourceLocation, std::string>> m_statements; ///< The messages, without their subjects.
    /// A dummy finding that is never reported. add() returns it for a duplicate, so that the caller can still assign to
    /// the result.
    CheckFinding m_discardedDuplicate;
};

/// The Helm values that fix a rule's finding, below the key of the server. Empty if the chart has none.
struct ChartAdvice {
    std::string_view stackPrometheus = {}, stackAlertmanager = {}; ///< For kube-prometheus-stack.
    std::string_view prometheus = {}, alertmanager = {}; ///< For the charts of these names.
};

/// Advice for a server that is defined in one syntax.
struct SyntaxAdvice {
    deploy::ServerSyntax syntax;
    const char* text; ///< Untranslated. %1 is the name of the program, and %2 its data folder.
    deploy::ServerKind kind = deploy::ServerKind::Other; ///< Other stands for both programs.
};

/// The kind of link that is missing between the subjects of a finding.
enum class MissingLink { None, Alerts, Gossip };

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
    RuleRequirements requirements;
    /// The function that checks a deployment and reports this rule's violations. nullptr if the rule is implemented in
    /// another module.
    void (*check)(const DeploymentView& view, RuleReporter& report) = nullptr;

    bool preventsStart = false; ///< True if an error means that the server exits at once. Such errors are listed first.
    bool isMaskedByLab = false; ///< True if a lab that is made from the deployment does not show the fault.
    bool breaksLessons = false; ///< True if a lab with this fault is invalid, unless it lists the rule as `expected`.
    bool isAboutPlacement = false; ///< True if moving a server to another machine or zone fixes the finding.
    MissingLink missingLink = MissingLink::None;
    ChartAdvice chartAdvice = {};
    std::span<const SyntaxAdvice> syntaxAdvice = {}; ///< The first entry that fits the server replaces `fix`.
    /// If a finding means that alerts are lost without any failure: the untranslated headline of the drill's finding.
    const char* lossHeadline = nullptr;
    /// What a finding may change although no run of a drill can show it. The drill does not judge that.
    deploy::AlertingImpact untriedImpact = deploy::AlertingImpact::None;
};

/// Returns all rules, those for the most common problems first.
std::span<const LintRule> rules();
/// Adds rules that another module checks, so that they are explained, accepted and printed like all others. Skips those
/// that are already registered. The `extraRules` have no `check` function. Call it before the first call to rules().
void registerRules(std::span<const LintRule> extraRules);

/// Returns the rule with this ID, or nullptr.
const LintRule* findRule(std::string_view id);
/// Returns the rule that has reported `finding`.
const LintRule& ruleOf(const CheckFinding& finding);
/// Returns the URLs of the issues and pages that a rule is based on.
std::vector<std::string> evidenceUrls(const LintRule& rule);

} // namespace halab::lint
