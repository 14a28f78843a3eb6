#pragma once

// The linter as labs see it. It belongs to a higher part of the engine, so each program passes it in when it starts.

#include "exercise/lint_finding.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct NodeSpec;

struct NodeLinter {
    /// Returns the findings about all nodes together, errors first.
    std::vector<LintFinding> (*lint)(const std::vector<NodeSpec>& nodes) = nullptr;
    bool (*hasRule)(std::string_view rule) = nullptr;
    /// Returns true if the rule detects a mistake that would break any lesson.
    bool (*breaksLessons)(std::string_view rule) = nullptr;
};

/// Sets the linter of this process. Call it before the first lab is loaded, and before other threads start.
void setNodeLinter(const NodeLinter& linter);
/// Requires an earlier call of setNodeLinter().
const NodeLinter& nodeLinter();

/// Caches the linter's findings until a file or a flag changes.
class NodeLintCache {
public:
    /// Returns the findings, linting again if the nodes have changed. The cache owns the result, which is never
    /// nullptr.
    const std::vector<LintFinding>* findingsFor(const std::vector<NodeSpec>& nodes);

private:
    struct NodeInputs {
        std::vector<std::string> flags;
        std::map<std::string, std::string> files;
    };

    std::map<std::string, NodeInputs> m_lintedInputs; ///< the inputs that produced m_findings, by node name
    std::vector<LintFinding> m_findings;
};

} // namespace halab::lab
