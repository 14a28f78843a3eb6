#include "cli/text_chart.h"

#include "base/gotext.h"
#include "base/url.h"
#include "common/terminal.h"
#include "exercise/snapshot.h"
#include "host/world.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <vector>

namespace halab::app {

namespace text_chart_detail {

constexpr std::size_t columns = 80, seriesMax = 8;
constexpr Duration answerWithin = std::chrono::seconds{10};
constexpr std::array bars{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};

/// The maximum sample in each column, or std::nullopt for a column without samples.
using Row = std::vector<std::optional<double>>;

Row rowOf(const json::Value& values, double start, double end)
{
    // A column covers at least one query step.
    const double width = std::clamp(std::floor(end - start), 1.0, double(columns));
    Row out(static_cast<std::size_t>(width));
    for (std::size_t i = 0; i < values.size(); ++i) {
        double value = 0;
        if (!goParseFloat(values.at(i).at(1).text(), value) || !std::isfinite(value))
            continue;
        const double place = (values.at(i).at(0).numberOr(start) - start) * width / std::max(1.0, end - start);
        auto& column = out[static_cast<std::size_t>(std::clamp(place, 0.0, width - 1))];
        column = std::max(column.value_or(value), value);
    }
    return out;
}

std::string nameOf(const json::Value& metric)
{
    std::string out;
    if (const auto* labels = metric.object())
        for (const auto& [name, value] : *labels)
            out += (out.empty() ? "" : ", ") + name + "=" + goQuote(value.text());
    return "{" + out + "}";
}

std::string rounded(double value) { return goFormatG(std::round(value * 10) / 10); }

} // namespace text_chart_detail

std::string textChart(const json::Value& result, double start, double end)
{
    using namespace text_chart_detail;
    std::vector<Row> rows;
    double low = 0, high = 0;
    for (std::size_t i = 0; i < std::min(result.size(), seriesMax); ++i) {
        for (const auto& column : rows.emplace_back(rowOf(result.at(i)["values"], start, end))) {
            low = std::min(low, column.value_or(0));
            high = std::max(high, column.value_or(0));
        }
    }
    if (rows.empty())
        return "The expression finds no series.";
    const auto barOf = [&](double value) {
        const double share = high > low ? (value / 2 - low / 2) / (high / 2 - low / 2) : 0; // Halving avoids overflow.
        return bars.at(static_cast<std::size_t>(std::lround(share * double(bars.size() - 1))));
    };
    std::string out;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        out += nameOf(result.at(i)["metric"]) + "\n";
        for (const auto& column : rows[i])
            out += column ? barOf(*column) : "·";
        out += "\n";
    }
    if (result.size() > rows.size())
        out += "Series that are left out: " + std::to_string(result.size() - rows.size()) + "\n";
    return out + "The last " + rounded(end - start) + " s. ▁ is " + rounded(low) + ", █ is " + rounded(high) +
        ", and · has no value.";
}

void printChart(lab::Session& session, const lab::StepChart& chart)
{
    const auto secondsOf = [](Time time) { return std::floor(double(unixMilliseconds(time)) / 1000); };
    const Time now = session.world().now();
    const double start = secondsOf(std::max<Time>(session.snapshot().startedAt, now - lab::StepChart::reach));
    const double end = secondsOf(now);
    http::Request request;
    request.path = "/api/v1/query_range";
    request.query = "query=" + queryEscape(chart.expression) + "&start=" + goFormatF(start) + "&end=" + goFormatF(end) +
        "&step=" + std::to_string(lab::StepChart::step.count());
    session.request(chart.node, std::move(request), text_chart_detail::answerWithin,
        [chart, start, end](const Result<http::Response>& answer) {
            terminal::line("    " + chart.title + ": " + chart.expression + " on " + chart.node);
            const auto body = answer ? json::parse(answer->body) : tl::unexpected(answer.error());
            if (!body)
                return terminal::lines("    ", chart.node + " does not answer the query: " + body.error().message);
            const auto error = (*body)["error"].text();
            terminal::lines("    ", error.empty() ? textChart((*body)["data"]["result"], start, end) : error);
        });
}

} // namespace halab::app
