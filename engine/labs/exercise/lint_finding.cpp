#include "exercise/lint_finding.h"

#include <algorithm>

namespace halab::lab {

bool LintFilter::matches(const LintFinding& finding) const
{
    if (finding.rule == LintFinding::unreadableRule)
        return false; // The node reports its own load errors.
    const auto isNamed = [&](const std::vector<std::string>& names) {
        return std::ranges::contains(names, finding.rule);
    };
    return finding.severity <= minSeverity && (rules.empty() || isNamed(rules)) && !isNamed(excludedRules);
}

} // namespace halab::lab
