#pragma once

// The charts that a step offers, for a terminal: one row of bars for each series.

#include "base/json.h"
#include "exercise/step_display.h"
#include "lab/session.h"

#include <string>

namespace halab::app {

/// Of the `result` of a range query from `start` to `end`, in seconds since 1970. A bar is the highest value of its
/// stretch of time, all bars have one scale, and a dot stands for a stretch without values.
std::string textChart(const json::Value& result, double start, double end);

/// Asks the node, and prints the chart when its answer is there.
void printChart(lab::Session& session, const lab::StepChart& chart);

} // namespace halab::app
