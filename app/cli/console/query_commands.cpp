#include "base/display_escape.h"
#include "base/gotext.h"
#include "base/ordinary_forms.h"
#include "base/text.h"
#include "base/url.h"
#include "cli/console/node_request.h"
#include "cli/console/shared_commands.h"
#include "cli/text_chart.h"
#include "cluster/nodes/kinds.h"
#include "common/cards/answer_cards.h"
#include "common/lab_time.h"
#include "common/terminal.h"
#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr std::size_t printedSeriesMax = 16, printedSamplesMax = 10;
constexpr int chartIndent = 4;

double wholeUnixSeconds(Time time) { return std::floor(double(unixMilliseconds(time)) / 1000); }

int chartColumns() { return terminal::columns().value_or(textChartColumnsMax + chartIndent) - chartIndent; }

std::string seriesName(const json::Value& metric)
{
    const auto labels = labelsText(metric, QStringLiteral("__name__")).toStdString();
    return escapeLineForDisplay(metric["__name__"].text() + labels);
}

/// Returns the node and the expression of `query` or `plot`. The expression may stand in single quotes, as in a shell.
Result<lab::StepChart> parseQueryArguments(const CommandCall& call, std::string expression)
{
    const auto node = call.node();
    HALAB_TRY(node);

    if (expression.size() >= 2 && expression.starts_with('\'') && expression.ends_with('\''))
        expression = expression.substr(1, expression.size() - 2);
    if (expression.empty())
        return rejectCommand(
            call.usageError().error().message + " For example: " + call.command.name + ' ' + (*node)->name + " up");
    return lab::StepChart{.title = {}, .node = (*node)->name, .expression = std::move(expression)};
}

/// Returns the `data` of an instant query.
Result<json::Value> runInstantQuery(lab::Session& session, const std::string& node, const std::string& expression)
{
    const auto body = fetchJson(session, node, "/api/v1/query?query=" + queryEscape(expression));
    HALAB_TRY(body);
    if (const auto error = (*body)["error"].text(); !error.empty())
        return rejectCommand(node + ": " + escapeLineForDisplay(error));
    return (*body)["data"];
}

/// Formats the latest samples of a range vector, each with its lab time.
std::string formatRangeSamples(const json::Value& values, Time labStart)
{
    std::vector<std::string> out;
    for (auto i = values.size() - std::min(values.size(), printedSamplesMax); i < values.size(); ++i) {
        const auto offset = std::llround(values.at(i).at(0).numberOr(0) * 1000) - unixMilliseconds(labStart);
        const auto time = labTime(labStart + std::chrono::milliseconds{offset}, labStart);
        out.push_back(values.at(i).at(1).text() + '@' + time.toStdString());
    }
    return (values.size() > out.size() ? "… " : "") + joined(out, " ");
}

CommandResponse runQueryCommand(const CommandCall& call)
{
    const auto query = parseQueryArguments(call, call.textAfterNode());
    HALAB_TRY(query);
    const auto data = runInstantQuery(call.session, query->node, query->expression);
    HALAB_TRY(data);
    call.session.opened(query->node + '/' + call.command.page);
    const auto& result = (*data)["result"];
    const auto type = (*data)["resultType"].text();
    if (type == "scalar" || type == "string")
        return escapeLineForDisplay(result.at(1).text());
    std::vector<std::string> lines;
    for (std::size_t i = 0; i < (call.isPiped ? result.size() : std::min(result.size(), printedSeriesMax)); ++i) {
        const auto& series = result.at(i);
        lines.push_back(seriesName(series["metric"]) +
            (type == "matrix" ? "\n  " + formatRangeSamples(series["values"], call.session.startedAt())
                              : "  " + series["value"].at(1).text()));
    }
    if (result.size() > lines.size())
        lines.push_back("Series that are left out: " + std::to_string(result.size() - lines.size()));
    return lines.empty() ? "The expression finds no series." : joined(lines, "\n");
}

/// Parses a range such as "5m". An empty text gives the longest range.
Result<Duration> parseChartRange(const std::string& text)
{
    constexpr Duration rangeMax = lab::StepChart::queryRange;
    const Duration range = text.empty() ? rangeMax : parseAnyDuration(text).value_or(Duration());
    if (range < std::chrono::seconds{1} || range > rangeMax)
        return rejectCommand("Give a range from 1s to 1h, such as 5m.");
    return range;
}

/// Queries the last `range` of the run, and returns the indented chart.
std::string drawChart(lab::Session& session, const lab::StepChart& chart, Duration range = lab::StepChart::queryRange)
{
    const Time now = session.world().now();
    const double start = wholeUnixSeconds(std::max<Time>(session.startedAt(), now - range));
    const double end = wholeUnixSeconds(now);
    const auto body = fetchJson(session, chart.node,
        "/api/v1/query_range?query=" + queryEscape(chart.expression) + "&start=" + goFormatF(start) +
            "&end=" + goFormatF(end) + "&step=" + std::to_string(lab::StepChart::queryStep.count()));
    const auto text = body ? renderChartResponse(chart, body, start, end, chartColumns()) : body.error().message;
    return joined(
        splitAt(text, '\n'), "\n", [](const std::string& line) { return std::string(chartIndent, ' ') + line; });
}

CommandResponse runPlotCommand(const CommandCall& call)
{
    constexpr std::string_view rangeWord = " last ";
    const auto text = call.textAfterNode();
    const auto rangeAt = text.rfind(rangeWord);
    const auto range = parseChartRange(rangeAt == std::string::npos ? "" : text.substr(rangeAt + rangeWord.size()));
    HALAB_TRY(range);
    const auto query = parseQueryArguments(call, text.substr(0, rangeAt));
    HALAB_TRY(query);
    call.session.opened(query->node + '/' + call.command.page);
    return drawChart(call.session, *query, *range);
}

/// Draws the charts of the current step, or of the latest earlier step that has any.
CommandResponse runChartCommand(const CommandCall& call)
{
    std::vector<lab::StepChart> charts;
    for (const auto& step : call.session.runner().view().steps)
        if (step.state != lab::StepState::Waiting && !step.charts.empty())
            charts = step.charts;
    if (charts.empty())
        return rejectCommand("No step has offered a chart so far.");
    std::vector<std::string> out;
    for (const auto& chart : charts) {
        const auto heading = chart.title + ": " + chart.expression + " on " + chart.node;
        out.push_back(std::string(chartIndent, ' ') + escapeLineForDisplay(heading));
        out.push_back(drawChart(call.session, chart));
    }
    return joined(out, "\n");
}

/// Draws one character per `secondsPerMark`. A failed scrape or a gap outweighs the successful scrapes beside it.
std::string drawSampleStrip(const json::Value& values, double end, int markCount, int secondsPerMark)
{
    std::vector<const char*> marks(std::size_t(markCount), "·");
    const auto timeOf = [&](std::size_t i) { return values.at(i).at(0).numberOr(0); };
    const auto draw = [&](double time, const char* mark) {
        if (const double age = std::floor((end - time) / secondsPerMark); age >= 0 && age < markCount)
            marks[std::size_t(markCount - 1 - int(age))] = mark;
    };
    for (std::size_t i = 0; i < values.size(); ++i)
        draw(timeOf(i), "●");
    for (std::size_t i = 2; i < values.size(); ++i)
        if (timeOf(i) - timeOf(i - 1) > 2.5 * (timeOf(i - 1) - timeOf(i - 2)))
            draw((timeOf(i) + timeOf(i - 1)) / 2, "·");
    for (std::size_t i = 0; i < values.size(); ++i)
        if (values.at(i).at(1).text() == "0")
            draw(timeOf(i), "✖");
    return joined(marks, "");
}

/// Asks each server for its stored samples of `up`.
CommandResponse runSamplesCommand(const CommandCall& call)
{
    const auto range = parseChartRange(call.text);
    HALAB_TRY(range);
    const double span =
        std::max(1.0, seconds(std::min<Duration>(*range, call.session.world().now() - call.session.startedAt())));
    const int secondsPerMark = int(std::ceil(span / std::clamp(chartColumns(), 1, textChartColumnsMax)));
    const int markCount = int(std::ceil(span / secondsPerMark)), secondsShown = markCount * secondsPerMark;
    const auto& exercise = call.session.exercise();
    const auto hasTarget = [&](const json::Value& series) {
        const auto instance = series["metric"]["instance"].text();
        const auto* node = exercise.node(instance.substr(0, instance.rfind(':')));
        return node != nullptr && (node->kind == lab::NodeKind::Target || node->kind == lab::NodeKind::Receiver);
    };
    std::vector<std::string> lines;
    for (const auto& node : call.command.nodeNames(exercise)) {
        const double end = double(unixMilliseconds(call.session.world().now())) / 1000;
        const auto data = runInstantQuery(call.session, node, "up[" + std::to_string(secondsShown) + "s]");
        if (!data) {
            lines.push_back(data.error().message);
            continue;
        }
        const auto* result = (*data)["result"].array();
        auto series = result != nullptr ? *result : std::vector<json::Value>();
        if (std::ranges::any_of(series, hasTarget)) // the servers' own samples would only distract then
            std::erase_if(series, std::not_fn(hasTarget));
        series.resize(std::min(series.size(), printedSeriesMax));
        if (series.empty())
            lines.push_back(node + " has no samples from this time.");
        for (const auto& one : series)
            lines.push_back(node + ": " + seriesName(one["metric"]) + '\n' + std::string(chartIndent, ' ') +
                drawSampleStrip(one["values"], end, markCount, secondsPerMark));
    }
    lines.push_back("The last " + std::to_string(secondsShown) + " s. ● is up, ✖ is down, and · has no sample.");
    return joined(lines, "\n");
}

} // namespace

void addQueryCommands(CommandSet& commands)
{
    using Command = ConsoleCommand;
    commands.add({.name = "query",
        .arguments = "NODE EXPRESSION",
        .summary = "Runs a PromQL expression on a Prometheus or a store. For example: query prometheus-1 up",
        .group = Command::Group::Look,
        .completion = Command::Completion::OneNode,
        .nodeKinds = lab::queryableKinds(),
        .page = "expression",
        .run = runQueryCommand});
    commands.add({.name = "plot",
        .arguments = "NODE EXPRESSION [last RANGE]",
        .summary = "Draws a PromQL expression over the run so far. For example: plot prometheus-1 up last 5m",
        .group = Command::Group::Look,
        .completion = Command::Completion::OneNode,
        .nodeKinds = lab::queryableKinds(),
        .page = "expression",
        .run = runPlotCommand});
    commands.add({.name = "samples",
        .arguments = "[RANGE]",
        .summary = "Shows when each server has stored a sample of its targets.",
        .group = Command::Group::Look,
        .nodeKinds = lab::queryableKinds(),
        .run = runSamplesCommand});
    commands.add({.name = "chart",
        .summary = "Draws the charts of this step.",
        .group = Command::Group::Look,
        .scope =
            [](const lab::Exercise& exercise) {
                return std::ranges::any_of(exercise.steps, [](const lab::Step& step) { return !step.charts.empty(); });
            },
        .nodeKinds = lab::queryableKinds(),
        .run = runChartCommand});
}

} // namespace halab::app
