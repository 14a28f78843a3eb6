#pragma once

#include "gui/views/lanes/lanes.h"
#include "gui/views/lanes/time_scale.h"

namespace halab::app {

/// Returns a time axis on which the events of a row are `spacing` pixels apart, if there is room, even if they are only
/// milliseconds apart. Long idle periods are cut out, so that an hour's wait leaves space for the events around it.
TimeScale makeFoldedScale(const Lanes& lanes, qreal left, qreal right, qreal spacing);

} // namespace halab::app
