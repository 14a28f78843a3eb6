// The predicate `lint: {rules, except, level, in_use}`: true if the linter has no matching findings for the nodes'
// current files and flags. With `in_use`, the nodes must also have loaded them. It is never true while a node cannot
// load its file.

#include "check/lab_linter.h"
#include "exercise/map_reader.h"
#include "lab/evidence/absence.h"
#include "lab/predicates/in_use.h"
#include "lab/predicates/table.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace lint_predicate_detail {

void complainOfUnknown(const std::vector<std::string>& rules, const yaml::Node& where, Reading& reading)
{
    for (const auto& rule : rules) {
        if (!isLintRule(rule))
            reading.complain(where, "the linter has no rule “" + rule + "”; halab check --explain lists all rules");
    }
}

class Lint final : public Predicate {
public:
    Lint(const yaml::Node& node, Reading& reading)
    {
        using Weight = LintFinding::Weight;
        MapReader fields(node, "a “lint” predicate", reading);
        fields.strings("rules", m_wish.rules);
        fields.strings("except", m_wish.except);
        std::string level = "warning";
        fields.choice("level", level, {"error", "warning", "hint"});
        fields.boolean("in_use", m_inUse);
        fields.finish();
        m_wish.atLeast = level == "error" ? Weight::Error : level == "warning" ? Weight::Warning : Weight::Hint;
        for (const auto* rules : {&m_wish.rules, &m_wish.except})
            complainOfUnknown(*rules, node, reading);
    }

    const LintWish* lintWish() const override { return &m_wish; }

    Finding judge(const Scope& /*scope*/, Evidence& evidence) const override
    {
        const auto* findings = evidence.linted();
        if (!findings)
            return Finding::unknown();
        const bool isFaulty =
            std::ranges::any_of(*findings, [this](const LintFinding& one) { return m_wish.wants(one); });
        if (isFaulty)
            return Finding::no();
        const auto isRefusing = [&](const NodeSpec& node) { return hasRefused(node.name, evidence); };
        // An invalid file hides the findings in it from the moment it is saved, before the node rejects it.
        const bool hasInvalidFile =
            std::ranges::any_of(*findings, [](const LintFinding& one) { return one.rule == LintFinding::unreadable; });
        if (std::ranges::any_of(evidence.exercise().nodes, isRefusing) || (hasInvalidFile && !areRead(evidence)))
            return m_inUse ? Finding::no() : Finding::unknown();
        return m_inUse && !areRead(evidence) ? Finding::no() : Finding::yes(evidence.now());
    }

private:
    /// Returns true if all running nodes have loaded their files and flags. The others will load them when they start.
    static bool areRead(const Evidence& evidence)
    {
        return std::ranges::all_of(evidence.exercise().nodes, [&](const NodeSpec& node) {
            return isAway(evidence.state(node.name)) ||
                (hasReadFlags(node.name, evidence) && hasReadFile(node.name, {}, evidence));
        });
    }

    LintWish m_wish;
    bool m_inUse = false;
};

} // namespace lint_predicate_detail

const PredicateKind lintPredicate{"lint", readPredicate<lint_predicate_detail::Lint>};

} // namespace halab::lab
