#pragma once

// Selects the platform's chart renderer.

#include "gui/kit/charts/chart_renderer.h"

#include <memory>

namespace halab::app {

/// Creates a renderer that uses Qt Charts on the desktop, and a PaintedChart in the browser.
std::unique_ptr<ChartRenderer> makeChartRenderer();

} // namespace halab::app
