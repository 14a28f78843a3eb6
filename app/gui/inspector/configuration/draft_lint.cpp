#include "gui/inspector/configuration/draft_lint.h"

#include "cluster/nodes/kinds.h"
#include "deploy/sources/lab.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lint/lab_linter.h"
#include "lint/linter.h"
#include "lint/tried_repairs.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace halab::app {

namespace {

using lint::Severity;

/// Returns a per-node file name for the linter. Nodes may share a lab file but have edited it differently.
std::string lintFileName(const QString& node, const QString& path) { return (node + path).toStdString(); }

/// Returns the errors that would keep the edited node from starting: one for invalid flags, and the first error of each
/// edited file. Files that are unchanged from `original` are not checked.
std::vector<lab::LintFinding> findNodeLoadErrors(const EditedNode& node, const lab::NodeSpec& original)
{
    const auto flag = [&](QStringView name) { return joinFlagValues(node.flags, name); };
    std::vector<lab::LintFinding> out;
    const auto add = [&](const QString& message, const QString& path, int line) {
        out.push_back({.rule = lab::LintFinding::unreadableRule,
            .severity = lab::LintFinding::Severity::Error,
            .message = message.arg(node.name).toStdString(),
            .fix = {},
            .node = original.name,
            .file = path.toStdString(),
            .line = line});
    };
    const auto isInvalid = [](const FlagText& entry) { return !entry.error.isEmpty(); };
    if (std::ranges::any_of(node.flags, isInvalid) ||
        !lab::kindOf(node.kind).validateArguments(flagsToArguments(node.flags)))
        add(QCoreApplication::translate("Linted", "%1 cannot start with these flags. Correct them first."), {}, 0);
    for (const auto& [path, text] : node.files.asKeyValueRange()) {
        const auto before = original.files.find(path.toStdString());
        if (before != original.files.end() && before->second == text.toStdString())
            continue;
        const auto findings = app::validateConfigFile({.kind = node.kind,
            .path = path,
            .isMainConfig = flag(u"config.file") == path,
            .text = text,
            .release = flag(u"like"),
            .features = flag(u"enable-feature")});
        const auto error = std::ranges::find_if(findings, &EditorFinding::isError);
        if (error != findings.end())
            add(QCoreApplication::translate("Linted", "%1 cannot load this file. Correct the error first."), path,
                error->line + 1);
    }
    return out;
}

deploy::DeploymentInput buildLintInput(std::vector<lab::NodeSpec> specs, const QList<EditedNode>& nodes)
{
    deploy::DeploymentInput input;
    std::vector<lab::NodeSpec> merged;
    for (const auto& node : nodes) {
        const auto name = node.name.toStdString();
        const auto known = std::ranges::find(specs, name, &lab::NodeSpec::name);
        auto spec = known == specs.end() ? lab::NodeSpec{} : *known;
        spec.name = name;
        spec.kind = node.kind;
        spec.arguments = flagsToArguments(node.flags);
        spec.originalFiles.clear();
        for (const auto& [path, text] : node.files.asKeyValueRange()) {
            spec.originalFiles[path.toStdString()] = text.toStdString();
            spec.sources[path.toStdString()] = lintFileName(node.name, path);
            input.files[lintFileName(node.name, path)] = text.toStdString();
        }
        merged.push_back(std::move(spec));
    }
    for (auto& spec : specs) // Add the nodes without files, such as receivers and load balancers.
        if (std::ranges::none_of(nodes, [&](const EditedNode& node) { return node.name.toStdString() == spec.name; }))
            merged.push_back(std::move(spec));
    input.deployment = deploy::makeLabDeployment(merged, {});
    return input;
}

/// Converts a 1-based column in code points to a 0-based QString index.
int utf16OffsetOfColumn(const QString& line, int column)
{
    int units = 0;
    for (int i = 1; i < column && units < line.size(); ++i)
        units += line[units].isHighSurrogate() ? 2 : 1;
    return units;
}

EditorFinding toEditorFinding(const lint::CheckFinding& finding, const QStringList& lines)
{
    EditorFinding out;
    out.line = std::clamp(finding.location.line - 1, 0, int(lines.size()) - 1);
    const auto& line = lines[out.line];
    out.column = utf16OffsetOfColumn(line, finding.location.column);
    while (out.column < line.size() && line[out.column].isSpace())
        ++out.column;
    out.length = int(line.section(u'#', 0, 0).trimmed().size() + line.indexOf(line.trimmed())) - out.column;
    if (out.length <= 0)
        out.length = int(line.size()) - out.column;
    out.text = QString::fromStdString(finding.message);
    out.isError = finding.severity == Severity::Error;
    out.isHint = finding.severity == Severity::Hint;
    out.help = QString::fromStdString(finding.fix);
    if (!finding.repair || finding.repair->location.file != finding.location.file)
        return out;
    const auto& edit = *finding.repair;
    const int at = edit.location.line - 1;
    if (at >= 0 && at < lines.size())
        out.repair = EditorRepair{.line = at,
            .column = utf16OffsetOfColumn(lines[at], edit.location.column),
            .before = QString::fromStdString(edit.before),
            .after = QString::fromStdString(edit.after),
            .lineText = lines[at]};
    return out;
}

bool matchesLintFilters(const lint::CheckFinding& finding, const std::vector<lab::LintFilter>& filters)
{
    using Weight = lab::LintFinding::Severity;
    lab::LintFinding labFinding{.rule = finding.rule, .severity = Weight::Warning, .message = {}, .fix = {}};
    if (finding.severity != Severity::Warning)
        labFinding.severity = finding.severity == Severity::Error ? Weight::Error : Weight::Hint;
    return filters.empty() ||
        std::ranges::any_of(filters, [&](const lab::LintFilter& filter) { return filter.matches(labFinding); });
}

} // namespace

FindingsByNodeFile lintEditedNodes(
    const std::string& labFolder, const QList<EditedNode>& nodes, const std::vector<lab::LintFilter>& filters)
{
    const auto machine = makeMachineHost();
    const auto specs = lab::loadNodes(machine->host().disk(), labFolder).value_or(std::vector<lab::NodeSpec>());
    std::map<std::string, NodeFileKey> files;
    std::map<std::string, QStringList> lines;
    for (const auto& node : nodes)
        for (const auto& [path, text] : node.files.asKeyValueRange()) {
            files[lintFileName(node.name, path)] = {node.name, path};
            lines[lintFileName(node.name, path)] = text.split(u'\n');
        }
    FindingsByNodeFile out;
    const auto input = buildLintInput(specs, nodes);
    for (const auto& finding : lint::keepTriedRepairs(input, lint::checkDeployment(input))) {
        const auto file = files.find(finding.location.file);
        if (file != files.end() && !lint::isLoaderFinding(finding) && matchesLintFilters(finding, filters))
            out[file->second] << toEditorFinding(finding, lines[finding.location.file]);
    }
    return out;
}

std::vector<lab::LintFinding> lintForGuide(const std::string& labFolder, const QList<EditedNode>& nodes)
{
    const auto machine = makeMachineHost();
    auto specs = lab::loadNodes(machine->host().disk(), labFolder).value_or(std::vector<lab::NodeSpec>());
    std::vector<lab::LintFinding> out;
    for (auto& spec : specs) {
        const auto edited = std::ranges::find(nodes, QString::fromStdString(spec.name), &EditedNode::name);
        if (edited == nodes.end())
            continue;
        std::ranges::move(findNodeLoadErrors(*edited, spec), std::back_inserter(out));
        spec.arguments = flagsToArguments(edited->flags);
        for (const auto& [path, text] : edited->files.asKeyValueRange())
            spec.files[path.toStdString()] = text.toStdString();
    }
    std::ranges::copy_if(lint::lintNodes(specs), std::back_inserter(out),
        [](const lab::LintFinding& finding) { return finding.rule != lab::LintFinding::unreadableRule; });
    return out;
}

} // namespace halab::app
