#pragma once

// The linter's findings about a lab's nodes, and the filter that a check applies to them.

#include <string>
#include <vector>

namespace halab::lab {

/// Something that the linter has against the nodes.
struct LintFinding {
    enum class Weight { Error, Warning, Hint };

    std::string rule; ///< as `halab check` calls it
    Weight weight = Weight::Warning;
    std::string message, fix;
    std::string node = {}; ///< where it stands
    std::string file = {}; ///< empty: its flags
    int line = 0; ///< from 1; 0 = the whole of it

    /// In the place of a rule, for a file that somebody is writing: the linter knows nothing of what it cannot read.
    static constexpr char unreadable[] = "unreadable";

    bool operator==(const LintFinding&) const = default;
};

/// Which findings somebody wants to hear of.
struct LintWish {
    std::vector<std::string> rules; ///< these alone; empty = all
    std::vector<std::string> except;
    LintFinding::Weight atLeast = LintFinding::Weight::Warning;

    bool wants(const LintFinding& finding) const;
    bool operator==(const LintWish&) const = default;
};

} // namespace halab::lab
