#include "gui/inspector/configuration/linted.h"

#include "check/lab_linter.h"
#include "check/linter.h"
#include "cluster/nodes/kinds.h"
#include "deploy/sources/lab.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace halab::app {

namespace {

using deploy::lint::Severity;

/// Returns a per-node file name for the linter. Nodes may share a lab file but have edited it differently.
std::string fileName(const QString& node, const QString& path) { return (node + path).toStdString(); }

/// Returns the first load error of each file that differs from the lab's, and an error if the node's flags are invalid.
std::vector<lab::LintFinding> unreadableFiles(const WrittenNode& node, const lab::NodeSpec& given)
{
    const auto flag = [&](QStringView name) {
        QStringList values;
        for (const auto& one : node.flags)
            if (one.name == name)
                values << one.value;
        return values.join(u',');
    };
    std::vector<lab::LintFinding> out;
    const auto add = [&](const QString& message, const QString& path, int line) {
        out.push_back({.rule = lab::LintFinding::unreadable,
            .weight = lab::LintFinding::Weight::Error,
            .message = message.arg(node.name).toStdString(),
            .fix = {},
            .node = given.name,
            .file = path.toStdString(),
            .line = line});
    };
    const auto isRefused = [](const FlagText& one) { return !one.refusal.isEmpty(); };
    if (std::ranges::any_of(node.flags, isRefused) || !lab::kindOf(node.kind).check(argumentsOf(node.flags)))
        add(QCoreApplication::translate("Linted", "%1 cannot start with these flags. Correct them first."), {}, 0);
    for (const auto& [path, text] : node.files.asKeyValueRange()) {
        const auto before = given.files.find(path.toStdString());
        if (before != given.files.end() && before->second == text.toStdString())
            continue;
        const auto findings = app::findingsOf({.kind = node.kind,
            .path = path,
            .isMain = flag(u"config.file") == path,
            .text = text,
            .like = flag(u"like"),
            .features = flag(u"enable-feature")});
        const auto error = std::ranges::find_if(findings, &Finding::isError);
        if (error != findings.end())
            add(QCoreApplication::translate("Linted", "%1 cannot load this file. Correct the error first."), path,
                error->line + 1);
    }
    return out;
}

deploy::Reading readNodes(std::vector<lab::NodeSpec> specs, const QList<WrittenNode>& nodes)
{
    deploy::Reading reading;
    std::vector<lab::NodeSpec> all;
    for (const auto& node : nodes) {
        const auto name = node.name.toStdString();
        const auto known = std::ranges::find(specs, name, &lab::NodeSpec::name);
        auto spec = known == specs.end() ? lab::NodeSpec{} : *known;
        spec.name = name;
        spec.kind = node.kind;
        spec.arguments = argumentsOf(node.flags);
        spec.originalFiles.clear();
        for (const auto& [path, text] : node.files.asKeyValueRange()) {
            spec.originalFiles[path.toStdString()] = text.toStdString();
            spec.sources[path.toStdString()] = fileName(node.name, path);
            reading.files[fileName(node.name, path)] = text.toStdString();
        }
        all.push_back(std::move(spec));
    }
    for (auto& spec : specs) // Add the nodes without files, such as receivers and load balancers.
        if (std::ranges::none_of(nodes, [&](const WrittenNode& node) { return node.name.toStdString() == spec.name; }))
            all.push_back(std::move(spec));
    reading.deployment = deploy::deploymentOf(all, {});
    return reading;
}

/// Converts a 1-based column in code points to a 0-based QString index.
int unitsBefore(const QString& line, int characters)
{
    int units = 0;
    for (int i = 1; i < characters && units < line.size(); ++i)
        units += line[units].isHighSurrogate() ? 2 : 1;
    return units;
}

Finding shownFinding(const deploy::lint::Finding& finding, const QStringList& lines)
{
    Finding out;
    out.line = std::clamp(finding.place.line - 1, 0, int(lines.size()) - 1);
    const auto& line = lines[out.line];
    out.column = unitsBefore(line, finding.place.column);
    while (out.column < line.size() && line[out.column].isSpace())
        ++out.column;
    out.length = int(line.section(u'#', 0, 0).trimmed().size() + line.indexOf(line.trimmed())) - out.column;
    if (out.length <= 0)
        out.length = int(line.size()) - out.column;
    out.text = QString::fromStdString(finding.message);
    out.isError = finding.severity == Severity::Error;
    out.isHint = finding.severity == Severity::Hint;
    out.help = QString::fromStdString(finding.fix);
    if (!finding.repair || finding.repair->place.file != finding.place.file)
        return out;
    const auto& edit = *finding.repair;
    const int at = edit.place.line - 1;
    if (at >= 0 && at < lines.size())
        out.repair = Repair{.line = at,
            .column = unitsBefore(lines[at], edit.place.column),
            .before = QString::fromStdString(edit.before),
            .after = QString::fromStdString(edit.after),
            .lineText = lines[at]};
    return out;
}

bool isWished(const deploy::lint::Finding& finding, const std::vector<lab::LintWish>& wishes)
{
    using Weight = lab::LintFinding::Weight;
    lab::LintFinding told{.rule = finding.rule, .weight = Weight::Warning, .message = {}, .fix = {}};
    if (finding.severity != Severity::Warning)
        told.weight = finding.severity == Severity::Error ? Weight::Error : Weight::Hint;
    return wishes.empty() || std::ranges::any_of(wishes, [&](const lab::LintWish& wish) { return wish.wants(told); });
}

} // namespace

LintedFiles lint(
    const std::string& labFolder, const QList<WrittenNode>& nodes, const std::vector<lab::LintWish>& wishes)
{
    const auto machine = makeMachineHost();
    const auto specs = lab::loadNodes(machine->host().disk(), labFolder).value_or(std::vector<lab::NodeSpec>());
    std::map<std::string, WrittenFile> files;
    std::map<std::string, QStringList> lines;
    for (const auto& node : nodes)
        for (const auto& [path, text] : node.files.asKeyValueRange()) {
            files[fileName(node.name, path)] = {node.name, path};
            lines[fileName(node.name, path)] = text.split(u'\n');
        }
    LintedFiles out;
    for (const auto& finding : deploy::lint::check(readNodes(specs, nodes))) {
        const auto file = files.find(finding.place.file);
        if (file != files.end() && !deploy::lint::isOfLoader(finding) && isWished(finding, wishes))
            out[file->second] << shownFinding(finding, lines[finding.place.file]);
    }
    return out;
}

std::vector<lab::LintFinding> lintForGuide(const std::string& labFolder, const QList<WrittenNode>& nodes)
{
    const auto machine = makeMachineHost();
    auto specs = lab::loadNodes(machine->host().disk(), labFolder).value_or(std::vector<lab::NodeSpec>());
    std::vector<lab::LintFinding> out;
    for (auto& spec : specs) {
        const auto written = std::ranges::find(nodes, QString::fromStdString(spec.name), &WrittenNode::name);
        if (written == nodes.end())
            continue;
        std::ranges::move(unreadableFiles(*written, spec), std::back_inserter(out));
        spec.arguments = argumentsOf(written->flags);
        for (const auto& [path, text] : written->files.asKeyValueRange())
            spec.files[path.toStdString()] = text.toStdString();
    }
    std::ranges::copy_if(lab::lintNodes(specs), std::back_inserter(out),
        [](const lab::LintFinding& finding) { return finding.rule != lab::LintFinding::unreadable; });
    return out;
}

} // namespace halab::app
