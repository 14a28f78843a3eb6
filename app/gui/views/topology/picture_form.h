#pragma once

// Chooses the overall style of the topology view: the largest font and the most node state that fit into the available
// space.

#include "gui/views/topology/card_form.h"
#include "gui/views/topology/picture_state.h"

namespace halab::app {

struct PictureForm {
    CardForm cards;
    lab::picture::Measures measures;
    /// Whether cards show their node's full state, or only a one-line summary (a band).
    bool showsState = false, showsBands = false;
};

/// Returns the most detailed style that fits. See chooseCardStyle() for `isPreview` and `isProjector`.
PictureForm pictureFormFor(
    const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room, bool isStill, bool isFar);

} // namespace halab::app
