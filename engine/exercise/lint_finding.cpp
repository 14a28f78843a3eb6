#include "exercise/lint_finding.h"

#include <algorithm>

namespace halab::lab {

bool LintWish::wants(const LintFinding& finding) const
{
    if (finding.rule == LintFinding::unreadable)
        return false; // The node reports its own load errors.
    const auto isNamed = [&](const std::vector<std::string>& names) {
        return std::ranges::find(names, finding.rule) != names.end();
    };
    return finding.weight <= atLeast && (rules.empty() || isNamed(rules)) && !isNamed(except);
}

} // namespace halab::lab
