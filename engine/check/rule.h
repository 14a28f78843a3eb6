#pragma once

// Defines a lint rule: its check function and its documentation. Rules query the deployment only through a
// DeploymentView, and report nothing if a fact is unknown. rule_requirements.cpp lists the facts that each rule depends
// on.

#include "check/finding.h"
#include "check/view.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

struct Rule;

/// Collects the findings of one rule. Keeps only the first finding at each location.
class Report {
public:
    Report(const Rule& rule, std::vector<Finding>& findings)
        : m_rule(rule)
        , m_findings(findings)
    {
    }

    /// Adds a finding with the rule's severity and fix, and returns it so that the caller can override them.
    Finding& add(const Place& place, std::string message);
    /// Adds a finding that is based only on these servers, so that gaps in others do not make it uncertain (see
    /// rule_requirements.h).
    Finding& add(const std::vector<const Server*>& servers, const Place& place, std::string message);

private:
    const Rule& m_rule;
    std::vector<Finding>& m_findings;
    Finding m_repeated; ///< add() returns this for a duplicate, so that the caller can still assign to the result.
};

struct Rule {
    std::string_view id;
    Severity severity = Severity::Warning; ///< the default; an individual finding may be less severe
    std::string_view found; ///< the problem that the rule detects
    std::string_view happens; ///< what goes wrong if it is not fixed
    /// True if the consequence was reproduced with the real programs, false if it comes from their documentation or
    /// source.
    bool isMeasured = false;
    /// The default advice for findings, untranslated.
    std::string_view fix;
    std::string_view evidence; ///< space-separated references, such as "AM#2210 P#9218 https://…"; see evidenceUrls()
    /// Reports the violations of the rule. nullptr if another module checks it.
    void (*look)(const View& view, Report& report) = nullptr;
};

/// Returns all rules, those for the most common problems first.
std::span<const Rule> rules();
/// Returns the rule with this ID, or nullptr.
const Rule* findRule(std::string_view id);
/// Returns the URLs of the issues and pages that a rule is based on.
std::vector<std::string> evidenceOf(const Rule& rule);

} // namespace halab::deploy::lint
