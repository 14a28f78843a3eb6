#pragma once

// Applies the rules of `halab check` to the nodes of a lab, for the lab loader, the checks and the editor.

#include "exercise/lint_finding.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {
struct NodeSpec;
}

namespace halab::lint {

/// Returns the findings about all nodes together, errors first.
std::vector<lab::LintFinding> lintNodes(const std::vector<lab::NodeSpec>& nodes);
bool isLintRule(std::string_view rule);

/// Caches the result of lintNodes() until a file or a flag changes.
class NodeLintCache {
public:
    /// Returns the findings, linting again if the nodes have changed. The cache owns the result, which is never
    /// nullptr.
    const std::vector<lab::LintFinding>* findingsFor(const std::vector<lab::NodeSpec>& nodes);

private:
    struct NodeInputs {
        std::vector<std::string> flags;
        std::map<std::string, std::string> files;
        bool operator==(const NodeInputs&) const = default;
    };

    std::map<std::string, NodeInputs> m_lintedInputs; ///< the inputs that produced m_findings, by node name
    std::vector<lab::LintFinding> m_findings;
};

} // namespace halab::lint
