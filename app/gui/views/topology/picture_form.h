#pragma once

// How a picture is written in the room that it has: the largest letters and the most state that fit.

#include "gui/views/topology/card_form.h"
#include "gui/views/topology/picture_state.h"

namespace halab::app {

struct PictureForm {
    CardForm cards;
    lab::picture::Measures measures;
    bool showsState = false, showsBands = false;
};

/// `isStill` and `isFar` as for cardFormFor().
PictureForm pictureFormFor(
    const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room, bool isStill, bool isFar);

} // namespace halab::app
