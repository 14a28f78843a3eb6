#include "gui/kit/platform/charts.h"

#include "gui/kit/charts/painted_chart.h"

namespace halab::app {

std::unique_ptr<ChartRenderer> makeChartRenderer() { return std::make_unique<PaintedChart>(); }

} // namespace halab::app
