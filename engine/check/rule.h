#pragma once

// A rule of the linter: what it looks for, and all that there is to say about it. Rules ask the model alone, through a
// View, and keep quiet where a fact is not known. What each one has to know stands in needs.cpp.

#include "check/finding.h"
#include "check/view.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

struct Rule;

/// Takes the findings of one rule. Of several at one place the first stays.
class Report {
public:
    Report(const Rule& rule, std::vector<Finding>& findings)
        : m_rule(rule)
        , m_findings(findings)
    {
    }

    /// The fix is the rule's unless another one is given.
    Finding& add(const Place& place, std::string message);
    /// The same, resting on the facts of these servers alone: gaps in those of others leave it certain (needs.h).
    Finding& add(const std::vector<const Server*>& servers, const Place& place, std::string message);

private:
    const Rule& m_rule;
    std::vector<Finding>& m_findings;
    Finding m_repeated; ///< what a place has already, for who goes on writing into it
};

struct Rule {
    std::string_view id;
    Severity severity = Severity::Warning; ///< as a rule; a finding may be milder
    std::string_view found; ///< what the rule looks for
    std::string_view happens; ///< and what comes of it
    bool isMeasured = false; ///< with the real programs; otherwise documentation or source says so
    std::string_view fix;
    std::string_view evidence; ///< "AM#2210 P#9218 https://…", see evidenceOf()
    void (*look)(const View& view, Report& report) = nullptr;
};

/// All rules; those that bite most often first.
std::span<const Rule> rules();
/// Null if there is none of that name.
const Rule* findRule(std::string_view id);
/// Addresses of the threads and pages behind a rule.
std::vector<std::string> evidenceOf(const Rule& rule);

} // namespace halab::deploy::lint
