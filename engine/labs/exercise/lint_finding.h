#pragma once

// The linter's findings about a lab's nodes, and the filter that a check applies to them.

#include <string>
#include <vector>

namespace halab::lab {

/// A problem that the linter found in the nodes' configuration.
struct LintFinding {
    enum class Severity { Error, Warning, Hint };

    std::string rule; ///< The rule name, as in `halab check`.
    Severity severity = Severity::Warning;
    std::string message, fix;
    std::string node = {}; ///< The node whose configuration has the problem.
    std::string file = {}; ///< The file that has the problem. Empty if the problem is in the node's flags.
    int line = 0; ///< The 1-based line number of the problem, or 0 if the problem concerns the entire file.

    /// The value of `rule` for a file that cannot be parsed. This can happen while the file is being edited.
    static constexpr char unreadableRule[] = "unreadable";

    bool operator==(const LintFinding&) const = default;
};

/// Selects lint findings by rule and severity.
struct LintFilter {
    std::vector<std::string> rules; ///< The rules to include. Empty means all.
    std::vector<std::string> excludedRules;
    LintFinding::Severity minSeverity = LintFinding::Severity::Warning;

    bool matches(const LintFinding& finding) const;
    bool operator==(const LintFilter&) const = default;
};

} // namespace halab::lab
