#pragma once

// The range query behind a step's chart, in the pane below the picture and in a demo.

#include "exercise/snapshot.h"

#include <QByteArray>

namespace halab::app {

struct ChartQuery {
    double start = 0, end = 0; ///< In Unix seconds.
    QByteArray target; ///< The path and query string of a GET request.
};

ChartQuery makeChartQuery(const lab::StepChart& chart, Time from, Time until);
/// Returns the query for the time up to `until`. It begins shortly before `stepStart`, and covers at most ten
/// minutes.
ChartQuery makeChartQuery(const lab::StepChart& chart, Time labStart, Time stepStart, Time until);

/// A node's response to a ChartQuery. If `status` is 0, no response came, and `body` says why.
struct ChartResponse {
    ChartQuery query = {};
    int status = 0;
    QByteArray body = {};
};

} // namespace halab::app
