#pragma once

// Renders a step's charts as text for a terminal, with one row of bars per series.

#include "base/json.h"
#include "exercise/step_display.h"
#include "lab/session.h"

#include <string>

namespace halab::app {

/// Renders the `result` of a range query from `start` to `end` (Unix seconds). Each bar shows the maximum of its time
/// bucket, all bars share one scale, and a dot marks a bucket without samples.
std::string renderTextChart(const json::Value& result, double start, double end);

/// Renders the response to the range query of `chart`, or says why there is no result.
std::string renderChartResponse(const lab::StepChart& chart, const Result<json::Value>& body, double start, double end);

/// Queries the chart's node and prints the chart when the response arrives.
void printChart(lab::Session& session, const lab::StepChart& chart);

} // namespace halab::app
