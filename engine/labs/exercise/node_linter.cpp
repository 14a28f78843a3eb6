#include "exercise/node_linter.h"

#include "exercise/exercise.h"

#include <algorithm>
#include <cassert>

namespace halab::lab {

namespace {

NodeLinter& processLinter()
{
    static NodeLinter linter;
    return linter;
}

} // namespace

void setNodeLinter(const NodeLinter& linter) { processLinter() = linter; }

const NodeLinter& nodeLinter()
{
    assert(processLinter().lint != nullptr);
    return processLinter();
}

const std::vector<LintFinding>* NodeLintCache::findingsFor(const std::vector<NodeSpec>& nodes)
{
    const bool isUpToDate =
        nodes.size() == m_lintedInputs.size() && std::ranges::all_of(nodes, [&](const NodeSpec& node) {
            const auto cached = m_lintedInputs.find(node.name);
            return cached != m_lintedInputs.end() && cached->second.flags == node.arguments &&
                cached->second.files == node.files;
        });
    if (isUpToDate)
        return &m_findings;
    m_findings = nodeLinter().lint(nodes);
    m_lintedInputs.clear();
    for (const auto& node : nodes)
        m_lintedInputs[node.name] = {.flags = node.arguments, .files = node.files};
    return &m_findings;
}

} // namespace halab::lab
