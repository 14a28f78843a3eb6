#include "lab/demo/file_excerpts.h"

#include "alertmanager/options.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/ordinary_forms.h"
#include "base/text.h"
#include "exercise/intervals.h"
#include "redact/redactor.h"

#include <algorithm>

namespace halab::lab {

namespace {

using ExcerptLineKind = SceneLine::Kind;

/// Returns the redacted lines of a node's file or flags, except comments and empty lines.
std::vector<std::string> readShownLines(const NodeSpec& node, const std::string& path)
{
    redact::Redactor redactor;
    std::vector<std::string> lines;
    if (const auto file = node.files.find(path); file != node.files.end())
        lines = splitAt(redactor.redactFile(path, file->second), '\n');
    if (path == FileSelection::flags) {
        for (const auto& argument : node.arguments)
            lines.push_back(redactor.redactArgument(node.name, argument));
        std::ranges::sort(lines); // an edit moves its flag
    }
    std::erase_if(lines, [](const std::string& line) {
        const auto start = line.find_first_not_of(" \t\r");
        return start == std::string::npos || line[start] == '#';
    });
    return lines;
}

std::vector<SceneLine> markChangedLines(const std::vector<std::string>& lines, const std::vector<std::string>& before)
{
    std::vector<SceneLine> out;
    const auto add = [&](ExcerptLineKind kind, const std::vector<std::string>& source, int from, int to) {
        for (int i = from; i < to; ++i)
            out.push_back({kind, source[std::size_t(i)]});
    };
    int next = 0;
    for (const auto& hunk : edit::findHunks(lines, before)) {
        add(ExcerptLineKind::Context, lines, next, hunk.from);
        add(ExcerptLineKind::Removed, before, hunk.originalFrom, hunk.originalTo);
        add(ExcerptLineKind::Added, lines, hunk.from, hunk.to);
        next = hunk.to;
    }
    return out;
}

std::vector<SceneLine> markNamedLines(const std::vector<std::string>& lines, const std::vector<std::string>& parts)
{
    std::vector<SceneLine> out;
    for (const auto& line : lines) {
        const auto isInLine = [&](const std::string& part) { return line.contains(part); };
        out.push_back(
            {std::ranges::any_of(parts, isInLine) ? ExcerptLineKind::Marked : ExcerptLineKind::Context, line});
    }
    return out;
}

/// Removes the context, except for the lines under which a remaining line is nested.
std::vector<SceneLine> keepParentLines(std::vector<SceneLine> lines)
{
    std::vector<SceneLine> out;
    std::size_t childDepth = 0;
    std::ranges::reverse(lines);
    for (const auto& line : lines) {
        const auto indent = std::min(line.text.find_first_not_of(' '), line.text.size());
        const auto depth = indent + (line.text.substr(indent).starts_with("- ") ? 1 : 0); // a list need not be indented
        if (line.kind == ExcerptLineKind::Context && depth >= childDepth)
            continue;
        out.push_back(line);
        childDepth = depth;
    }
    std::ranges::reverse(out);
    return out;
}

std::vector<std::string> findSelectedPaths(const NodeSpec& node, const FileSelection& selection)
{
    if (!selection.nodes.empty() && !std::ranges::contains(selection.nodes, node.name))
        return {};
    std::vector<std::string> paths{FileSelection::flags};
    for (const auto& [path, text] : node.files)
        paths.push_back(path);
    std::erase_if(paths, [&](const std::string& path) { return !path.ends_with(selection.name); });
    return paths;
}

/// Returns a comment with the real default, if `line` sets an interval to another value.
std::string commentOnInterval(const std::string& line)
{
    const AlertingIntervals intervals;
    const alertmanager::Options options(alertmanager::newestRelease());
    const std::map<std::string, Duration> defaults{{"scrape_interval: ", intervals.scrape},
        {"evaluation_interval: ", intervals.evaluation}, {"group_wait: ", intervals.groupWait},
        {"group_interval: ", intervals.groupInterval}, {"repeat_interval: ", alertmanager::defaultRepeatInterval},
        {"--cluster.peer-timeout=", intervals.peerTimeout},
        {"--cluster.probe-interval=", options.cluster.probeInterval}, {"--dispatch.start-delay=", options.startDelay}};
    const auto setting = trimSpace(line);
    for (const auto& [prefix, value] : defaults)
        if (setting.starts_with(prefix) && parseAnyDuration(setting.substr(prefix.size())).value_or(value) != value)
            return "  # " + formatText(I18n::tr("default: %1"), {formatDuration(value)});
    return {};
}

void addFileExcerpt(FileExcerpt excerpt, std::vector<FileExcerpt>& out)
{
    for (auto& line : excerpt.lines)
        line.comment = commentOnInterval(line.text);
    const auto same = std::ranges::find_if(
        out, [&](const FileExcerpt& other) { return other.name == excerpt.name && other.lines == excerpt.lines; });
    if (same != out.end())
        same->nodes.push_back(excerpt.nodes.front());
    else if (!excerpt.lines.empty())
        out.push_back(std::move(excerpt));
}

} // namespace

SceneLine FileExcerpt::heading() const
{
    return {ExcerptLineKind::Heading,
        (name == FileSelection::flags ? I18n::tr("Flags") : name) + " · " + joined(nodes, ", ")};
}

std::vector<FileExcerpt> findFileExcerpts(
    const std::vector<NodeSpec>& nodes, const std::vector<NodeSpec>& before, const FileSelection& selection)
{
    std::vector<FileExcerpt> out;
    for (const auto& node : nodes) {
        const auto old = std::ranges::find(before, node.name, &NodeSpec::name);
        const bool hasChanged = old != before.end() && (old->files != node.files || old->arguments != node.arguments);
        if (selection.lines.empty() && !hasChanged)
            continue;
        for (const auto& path : findSelectedPaths(node, selection)) {
            const auto lines = readShownLines(node, path);
            const auto marked = selection.lines.empty() ? markChangedLines(lines, readShownLines(*old, path))
                                                        : markNamedLines(lines, selection.lines);
            addFileExcerpt({path.substr(path.rfind('/') + 1), {node.name}, keepParentLines(marked)}, out);
        }
    }
    return out;
}

} // namespace halab::lab
