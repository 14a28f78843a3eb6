#pragma once

namespace halab::app {

class LaneView;

/// Paints the viewport of `view`. Must be called from its paint event.
void paintLaneView(const LaneView& view);

} // namespace halab::app
