// The predicate `lint: {rules, except, level, in_use}`: true if the linter has no matching findings for the nodes'
// current files and flags. With `in_use`, the nodes must also have loaded them. It is never true while a node cannot
// load its file.

#include "exercise/map_reader.h"
#include "exercise/node_linter.h"
#include "lab/predicates/drill.h"
#include "lab/predicates/in_use.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

void reportUnknownLintRules(const std::vector<std::string>& rules, const yaml::Node& where, Reading& reading)
{
    for (const auto& rule : rules) {
        if (!nodeLinter().hasRule(rule))
            reading.complain(where, "the linter has no rule “" + rule + "”; halab check --explain lists all rules");
    }
}

class LintPredicate final : public Predicate {
public:
    LintPredicate(const yaml::Node& node, Reading& reading)
    {
        using Weight = LintFinding::Severity;
        MapReader fields(node, "a “lint” predicate", reading);
        fields.strings("rules", m_filter.rules);
        fields.strings("except", m_filter.excludedRules);
        std::string level = "warning";
        fields.choice("level", level, {"error", "warning", "hint"});
        fields.boolean("in_use", m_mustBeLoaded);
        fields.finish();
        m_filter.minSeverity = level == "error" ? Weight::Error : level == "warning" ? Weight::Warning : Weight::Hint;
        for (const auto* rules : {&m_filter.rules, &m_filter.excludedRules})
            reportUnknownLintRules(*rules, node, reading);
    }

    const LintFilter* lintFilter() const override { return &m_filter; }

    PredicateResult evaluate(const EvidenceScope& /*scope*/, Evidence& evidence) const override
    {
        const auto* findings = evidence.linted();
        if (!findings)
            return PredicateResult::unknown();
        const bool isFaulty =
            std::ranges::any_of(*findings, [this](const LintFinding& finding) { return m_filter.matches(finding); });
        if (isFaulty)
            return PredicateResult::no();
        const auto hasRejected = [&](const NodeSpec& node) { return hasRejectedConfig(node.name, evidence); };
        // The linter cannot see the findings in an invalid file. This applies as soon as the file is saved, even before
        // the node rejects it.
        const bool hasInvalidFile = std::ranges::any_of(
            *findings, [](const LintFinding& finding) { return finding.rule == LintFinding::unreadableRule; });
        const auto areConfigsLoaded = [&] { return describeUnloadedChange(evidence).empty(); };
        if (std::ranges::any_of(evidence.exercise().nodes, hasRejected) || (hasInvalidFile && !areConfigsLoaded()))
            return m_mustBeLoaded ? PredicateResult::no() : PredicateResult::unknown();
        return m_mustBeLoaded && !areConfigsLoaded() ? PredicateResult::no() : PredicateResult::yes(evidence.now());
    }

private:
    LintFilter m_filter;
    bool m_mustBeLoaded = false;
};

} // namespace

const PredicateKind lintPredicate{"lint", readPredicate<LintPredicate>};

} // namespace halab::lab
