#include "common/demo/chart_query.h"

#include "base/gotext.h"
#include "base/url.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

ChartQuery makeChartQuery(const lab::StepChart& chart, Time labStart, Time stepStart, Time until)
{
    using namespace std::chrono_literals;
    return makeChartQuery(chart, std::max<Time>({labStart, std::max(stepStart, labStart) - 30s, until - 10min}), until);
}

ChartQuery makeChartQuery(const lab::StepChart& chart, Time from, Time until)
{
    const double end = double(unixMilliseconds(until)) / 1000;
    const double start = end - std::max(1.0, std::floor(seconds(until - from)));
    return {.start = start,
        .end = end,
        .target = QByteArray::fromStdString("/api/v1/query_range?query=" + queryEscape(chart.expression) +
            "&start=" + goFormatF(start) + "&end=" + goFormatF(end) +
            "&step=" + std::to_string(lab::StepChart::queryStep.count()))};
}

} // namespace halab::app
