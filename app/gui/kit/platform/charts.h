#pragma once

#include "gui/kit/charts/chart_drawing.h"

#include <memory>

namespace halab::app {

/// Who draws charts here: Qt Charts on a desktop.
std::unique_ptr<ChartDrawing> makeChartDrawing();

} // namespace halab::app
