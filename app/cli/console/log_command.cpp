#include "base/display_escape.h"
#include "base/text.h"
#include "cli/console/shared_commands.h"
#include "common/line_filter.h"
#include "host/vocabulary.h"
#include "lab/runner/runner.h"

#include <QRegularExpression>

#include <map>

namespace halab::app {

namespace {

constexpr std::size_t printedLogLinesMax = 40;

std::string formatLogEvent(const Event& event, Time labStart)
{
    auto line = QString::number(seconds(event.at - labStart), 'f', 1).toStdString() + " s";
    for (const auto& [key, value] : event.fields)
        if (const auto text = escapeLineForDisplay(event.fieldText(key)); !text.empty())
            line += key == "level" || key == "component" || key == "msg" ? " " + text : " " + key + "=" + text;
    return line;
}

/// Keeps only the newest of many lines that differ in nothing but their time and their numeric fields. A few such lines
/// all stay, because their times may be the evidence.
std::vector<std::string> foldRepeatedLines(const std::vector<std::string>& lines)
{
    constexpr std::size_t unfoldedMax = 4;
    static const QRegularExpression numbers(QStringLiteral(R"(^\S+|=-?\d+(\.\d+)?\w*(?= |$))"));
    const auto patternOf = [](const std::string& line) { return QString::fromStdString(line).remove(numbers); };
    std::map<QString, std::vector<std::size_t>> indexes;
    for (std::size_t i = 0; i < lines.size(); ++i)
        indexes[patternOf(lines[i])].push_back(i);
    std::vector<std::string> out;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& same = indexes.at(patternOf(lines[i]));
        if (same.size() <= unfoldedMax)
            out.push_back(lines[i]);
        else if (i == same.back())
            out.push_back(lines[i] + "\n  … " + std::to_string(same.size() - 1) + " more like this, since " +
                splitFirstWord(lines[same.front()]).first + " s");
    }
    return out;
}

CommandResponse showNodeLog(const CommandCall& call)
{
    const auto node = call.words.empty() ? call.usageError() : call.node();
    HALAB_TRY(node);
    const auto filter = QString::fromStdString(joined(std::vector(call.words.begin() + 1, call.words.end()), " "));
    std::vector<std::string> lines;
    for (const Event& event : call.session.runner().evidence().events().of(kind::log)) {
        if (event.node != (*node)->name)
            continue;
        if (auto line = formatLogEvent(event, call.session.startedAt());
            matchesLineFilter(QString::fromStdString(line), filter))
            lines.push_back(std::move(line));
    }
    if (call.isPiped)
        return joined(lines, "\n");
    if (lines.empty())
        return filter.isEmpty() ? "No log lines yet." : "No log line matches.";
    lines = foldRepeatedLines(lines);
    lines.erase(lines.begin(), lines.end() - std::ptrdiff_t(std::min(lines.size(), printedLogLinesMax)));
    return joined(lines, "\n");
}

} // namespace

void addLogCommand(CommandSet& commands)
{
    commands.add({.name = "log",
        .arguments = "NODE [WORD …]",
        .summary = "Prints the last 40 log lines of a node that have all these words, and folds repeats. !WORD leaves "
                   "lines out. A pipe gets all lines.",
        .group = ConsoleCommand::Group::Look,
        .completion = ConsoleCommand::Completion::OneNode,
        .page = "log",
        .aliases = {"logs"},
        .run = showNodeLog});
}

} // namespace halab::app
