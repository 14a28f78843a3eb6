#pragma once

#include "gui/views/lanes/lane_layout.h"

namespace halab::app {

/// Gives each shape of one line of a LaneView its longest label that fits into `area` without hiding another label or
/// a mark. On entry, each `labelBox` must have the vertical extent of the line's bars.
void placeLaneLabels(
    std::vector<PlacedLaneItem>& line, const QRectF& area, const TimeScale& scale, const LaneSizes& sizes);

} // namespace halab::app
