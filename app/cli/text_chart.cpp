#include "cli/text_chart.h"

#include "base/gotext.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <vector>

namespace halab::app {

namespace {

constexpr std::size_t chartSeriesMax = 8;
constexpr std::array barGlyphs{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};

/// One series of a text chart. A column holds the sample that is furthest from the series' median, so that a short dip
/// or peak stays visible. It is std::nullopt without samples.
using ChartRow = std::vector<std::optional<double>>;

ChartRow bucketSamples(const json::Value& values, double start, double end, int columns)
{
    // A column covers at least one query step.
    const double width = std::clamp(std::floor(end - start), 1.0, double(std::clamp(columns, 1, textChartColumnsMax)));
    ChartRow out(static_cast<std::size_t>(width));
    std::vector<std::pair<double, std::size_t>> samples; // each value with its column
    for (std::size_t i = 0; i < values.size(); ++i) {
        double value = 0;
        if (!goParseFloat(values.at(i).at(1).text(), value) || !std::isfinite(value))
            continue;
        const double position = (values.at(i).at(0).numberOr(start) - start) * width / std::max(1.0, end - start);
        samples.emplace_back(value, static_cast<std::size_t>(std::clamp(position, 0.0, width - 1)));
    }
    std::ranges::sort(samples);
    for (const auto& [value, index] : samples) {
        const double median = samples[samples.size() / 2].first;
        auto& column = out[index];
        if (!column || std::abs(value - median) >= std::abs(*column - median))
            column = value;
    }
    return out;
}

std::string formatSeriesLabels(const json::Value& metric)
{
    std::string out;
    if (const auto* labels = metric.object())
        for (const auto& [name, value] : *labels)
            out += (out.empty() ? "" : ", ") + name + "=" + goQuote(value.text());
    return "{" + out + "}";
}

std::string formatOneDecimal(double value) { return goFormatG(std::round(value * 10) / 10); }

} // namespace

std::string renderTextChart(const json::Value& result, double start, double end, int columns)
{
    std::vector<ChartRow> rows;
    double low = 0, high = 0;
    for (std::size_t i = 0; i < std::min(result.size(), chartSeriesMax); ++i) {
        for (const auto& column : rows.emplace_back(bucketSamples(result.at(i)["values"], start, end, columns))) {
            low = std::min(low, column.value_or(0));
            high = std::max(high, column.value_or(0));
        }
    }
    if (rows.empty())
        return "The expression finds no series.";
    const auto barOf = [&](double value) {
        // Halving avoids overflow.
        const double fraction = high > low ? (value / 2 - low / 2) / (high / 2 - low / 2) : 0;
        return barGlyphs.at(static_cast<std::size_t>(std::lround(fraction * double(barGlyphs.size() - 1))));
    };
    std::string out;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        out += formatSeriesLabels(result.at(i)["metric"]) + "\n";
        for (const auto& column : rows[i])
            out += column ? barOf(*column) : "·";
        out += "\n";
    }
    if (result.size() > rows.size())
        out += "Series that are left out: " + std::to_string(result.size() - rows.size()) + "\n";
    return out + "The last " + formatOneDecimal(end - start) + " s. ▁ is " + formatOneDecimal(low) + ", █ is " +
        formatOneDecimal(high) + ", and · has no value.";
}

std::string renderChartResponse(
    const lab::StepChart& chart, const Result<json::Value>& body, double start, double end, int columns)
{
    if (!body)
        return chart.node + " does not answer the query: " + body.error().message;
    const auto error = (*body)["error"].text();
    return error.empty() ? renderTextChart((*body)["data"]["result"], start, end, columns) : error;
}

} // namespace halab::app
