#include "gui/kit/platform/charts.h"

#include "gui/kit/charts/painted_chart.h"

namespace halab::app {

std::unique_ptr<ChartDrawing> makeChartDrawing() { return std::make_unique<PaintedChart>(); }

} // namespace halab::app
