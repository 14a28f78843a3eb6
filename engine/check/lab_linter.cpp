#include "check/lab_linter.h"

#include "check/linter.h"
#include "check/rule.h"
#include "deploy/paths.h"
#include "deploy/sources/lab.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace lab_linter_detail {

constexpr char flagsOfNode[] = "lab.yaml"; ///< the file in which a lab defines the flags of its nodes

/// Converts lab nodes to linter input. Each node gets a directory of its own name, because nodes that started with the
/// same file may have been edited separately.
Reading readNodes(const std::vector<lab::NodeSpec>& nodes)
{
    Reading reading;
    reading.deployment.isLab = true;
    for (auto node : nodes) {
        node.originalFiles = node.files;
        for (const auto& [path, text] : node.files) {
            node.sources[path] = path.substr(path.starts_with('/') ? 1 : 0);
            reading.files[pathFrom(node.name, node.sources[path])] = text;
        }
        auto one = deploymentOf({node}, node.name).servers.front();
        one.site.clear(); // all nodes share one network
        reading.deployment.servers.push_back(std::move(one));
    }
    return reading;
}

lab::LintFinding told(const lint::Finding& finding, const std::vector<lab::NodeSpec>& nodes)
{
    using Weight = lab::LintFinding::Weight;
    lab::LintFinding out{.rule = lint::isOfLoader(finding) ? lab::LintFinding::unreadable : finding.rule,
        .weight = finding.severity == lint::Severity::Error ? Weight::Error
            : finding.severity == lint::Severity::Warning   ? Weight::Warning
                                                            : Weight::Hint,
        .message = finding.message,
        .fix = finding.fix};
    for (const auto& node : nodes) {
        const auto path = below(node.name, finding.place.file);
        if (path.empty())
            continue;
        out.node = node.name;
        for (const auto& [file, text] : node.files) {
            if (path != flagsOfNode && file.ends_with(path))
                out.file = file;
        }
        out.line = out.file.empty() ? 0 : finding.place.line;
    }
    return out;
}

} // namespace lab_linter_detail

} // namespace halab::deploy

namespace halab::lab {

std::vector<LintFinding> lintNodes(const std::vector<NodeSpec>& nodes)
{
    std::vector<LintFinding> out;
    const auto findings = deploy::lint::check(deploy::lab_linter_detail::readNodes(nodes));
    std::ranges::transform(findings, std::back_inserter(out),
        [&](const deploy::lint::Finding& finding) { return deploy::lab_linter_detail::told(finding, nodes); });
    std::ranges::stable_sort(out, {}, &LintFinding::weight);
    return out;
}

bool isLintRule(std::string_view rule) { return deploy::lint::findRule(rule) != nullptr; }

const std::vector<LintFinding>* LintedNodes::look(const std::vector<NodeSpec>& nodes)
{
    const bool isAsked = nodes.size() == m_asked.size() && std::ranges::all_of(nodes, [&](const NodeSpec& node) {
        const auto known = m_asked.find(node.name);
        return known != m_asked.end() && known->second.flags == node.arguments && known->second.files == node.files;
    });
    if (isAsked)
        return &m_findings;
    m_findings = lintNodes(nodes);
    m_asked.clear();
    for (const auto& node : nodes)
        m_asked[node.name] = {.flags = node.arguments, .files = node.files};
    return &m_findings;
}

} // namespace halab::lab
