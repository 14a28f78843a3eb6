#pragma once

// What the linter of deployments says about the nodes of a lab. Its rules stand above the lab, for which a lab is one
// way of many to write a deployment down; so here is a place for a linter, and engine/deploy fills it
// (check/lab_linter.h). A program without one has nothing to say.

#include "exercise/lint_finding.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct NodeSpec;

struct Linter {
    /// What is wrong with all of the nodes together, errors first.
    std::vector<LintFinding> (*check)(const std::vector<NodeSpec>& nodes) = nullptr;
    /// Whether it has a rule of this name.
    bool (*knows)(std::string_view rule) = nullptr;
};

/// From now on labs ask this one, which has to stay.
void useLinter(const Linter& linter);
/// Null where nobody has brought one.
const Linter* linter();

/// Asks again where a file or a flag has changed.
class LintedNodes {
public:
    /// Null where there is no linter.
    const std::vector<LintFinding>* look(const std::vector<NodeSpec>& nodes);

private:
    struct Written {
        std::vector<std::string> flags;
        std::map<std::string, std::string> files;
        bool operator==(const Written&) const = default;
    };

    std::map<std::string, Written> m_asked; ///< by node
    std::vector<LintFinding> m_findings;
};

} // namespace halab::lab
