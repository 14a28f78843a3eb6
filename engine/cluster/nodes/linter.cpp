#include "cluster/nodes/linter.h"

#include "exercise/exercise.h"

#include <algorithm>
#include <atomic>
#include <utility>

namespace halab::lab {

namespace linter_detail {

std::atomic<const Linter*> current = nullptr; // the window's thread reads labs, too

} // namespace linter_detail

void useLinter(const Linter& linter) { linter_detail::current = &linter; }

const Linter* linter() { return linter_detail::current; }

const std::vector<LintFinding>* LintedNodes::look(const std::vector<NodeSpec>& nodes)
{
    const auto* const asked = linter();
    if (!asked)
        return nullptr;
    const bool isAsked = nodes.size() == m_asked.size() && std::ranges::all_of(nodes, [&](const NodeSpec& node) {
        const auto known = m_asked.find(node.name);
        return known != m_asked.end() && known->second.flags == node.arguments && known->second.files == node.files;
    });
    if (isAsked)
        return &m_findings;
    m_findings = asked->check(nodes);
    m_asked.clear();
    for (const auto& node : nodes)
        m_asked[node.name] = {.flags = node.arguments, .files = node.files};
    return &m_findings;
}

} // namespace halab::lab
