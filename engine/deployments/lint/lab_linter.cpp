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

bool isLintRule(std::string_view id) { return findRule(id) != nullptr; }

bool isLessonBreakingRule(std::string_view id)
{
    const auto* rule = findRule(id);
    return rule != nullptr && rule->breaksLessons;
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

void passLinterToLabs()
{
    lab::setNodeLinter({.lint = lintNodes, .hasRule = isLintRule, .breaksLessons = isLessonBreakingRule});
}

} // namespace halab::lint
