#include "lint/lab_linter.h"

#include "deploy/paths.h"
#include "deploy/sources/lab.h"
#include "lint/linter.h"
#include "lint/rule.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::lint {

namespace {

constexpr char nodeFlagsFile[] = "lab.yaml"; ///< the file in which a lab defines the flags of its nodes

/// Converts lab nodes to linter input. Each node's files go into a directory named after the node. Nodes cannot share a
/// file here, because their copies may have been edited separately.
deploy::DeploymentInput makeInputFromNodes(const std::vector<lab::NodeSpec>& nodes)
{
    deploy::DeploymentInput input;
    input.deployment.isLab = true;
    for (auto node : nodes) {
        node.originalFiles = node.files;
        for (const auto& [path, text] : node.files) {
            node.sources[path] = path.substr(path.starts_with('/') ? 1 : 0);
            input.files[deploy::resolvePath(node.name, node.sources[path])] = text;
        }
        auto server = deploy::makeLabDeployment({node}, node.name).servers.front();
        server.site.clear(); // all nodes share one network
        input.deployment.servers.push_back(std::move(server));
    }
    return input;
}

lab::LintFinding toLabFinding(const CheckFinding& finding, const std::vector<lab::NodeSpec>& nodes)
{
    using Weight = lab::LintFinding::Severity;
    lab::LintFinding out{.rule = isLoaderFinding(finding) ? lab::LintFinding::unreadableRule : finding.rule,
        .severity = finding.severity == Severity::Error ? Weight::Error
            : finding.severity == Severity::Warning     ? Weight::Warning
                                                        : Weight::Hint,
        .message = finding.message,
        .fix = finding.fix};
    for (const auto& node : nodes) {
        const auto path = deploy::relativeToFolder(node.name, finding.location.file);
        if (path.empty())
            continue;
        out.node = node.name;
        for (const auto& [file, text] : node.files) {
            if (path != nodeFlagsFile && file.ends_with(path))
                out.file = file;
        }
        out.line = out.file.empty() ? 0 : finding.location.line;
    }
    return out;
}

} // namespace

std::vector<lab::LintFinding> lintNodes(const std::vector<lab::NodeSpec>& nodes)
{
    std::vector<lab::LintFinding> out;
    const auto findings = checkDeployment(makeInputFromNodes(nodes));
    std::ranges::transform(
        findings, std::back_inserter(out), [&](const CheckFinding& finding) { return toLabFinding(finding, nodes); });
    std::ranges::stable_sort(out, {}, &lab::LintFinding::severity);
    return out;
}

bool isLintRule(std::string_view rule) { return findRule(rule) != nullptr; }

const std::vector<lab::LintFinding>* NodeLintCache::findingsFor(const std::vector<lab::NodeSpec>& nodes)
{
    const bool isUpToDate =
        nodes.size() == m_lintedInputs.size() && std::ranges::all_of(nodes, [&](const lab::NodeSpec& node) {
            const auto cached = m_lintedInputs.find(node.name);
            return cached != m_lintedInputs.end() && cached->second.flags == node.arguments &&
                cached->second.files == node.files;
        });
    if (isUpToDate)
        return &m_findings;
    m_findings = lintNodes(nodes);
    m_lintedInputs.clear();
    for (const auto& node : nodes)
        m_lintedInputs[node.name] = {.flags = node.arguments, .files = node.files};
    return &m_findings;
}

} // namespace halab::lint
