#include "common/demo/chart_query.h"

#include "base/gotext.h"
#include "base/url.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

ChartQuery makeChartQuery(const lab::StepChart& chart, const lab::Snapshot& snapshot, Time stepStart)
{
    using namespace std::chrono_literals;
    const Time until = std::chrono::floor<std::chrono::seconds>(snapshot.now);
    const Time from =
        std::max<Time>({snapshot.startedAt, std::max(stepStart, snapshot.startedAt) - 30s, until - 10min});
    const double end = seconds(until.time_since_epoch());
    const double start = end - std::max(1.0, std::floor(seconds(until - from)));
    return {.start = start,
        .end = end,
        .target = QByteArray::fromStdString("/api/v1/query_range?query=" + queryEscape(chart.expression) +
            "&start=" + goFormatF(start) + "&end=" + goFormatF(end) +
            "&step=" + std::to_string(lab::StepChart::queryStep.count()))};
}

} // namespace halab::app
