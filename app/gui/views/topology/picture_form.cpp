#include "gui/views/topology/picture_form.h"

#include "gui/views/topology/state_form.h"
#include "gui/views/topology/state_painting.h"

namespace halab::app {

PictureForm pictureFormFor(
    const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room, bool isStill, bool isFar)
{
    if (auto form = isFar ? std::nullopt : stateFormFor(plan, state, room))
        return {.cards = form->cards, .measures = std::move(form->measures), .showsState = true};
    const auto plain = cardFormFor(plan, room, isStill, isFar);
    // show one line of state if all cards can grow by it
    if (plain.kind != CardForm::Kind::Shape && !state.cards.empty()) {
        auto banded = plain;
        banded.card.rheight() += StatePainter::bandHeight(plain);
        banded.rowGap = plain.em();
        if (auto measures = measuresFor(plan, banded, room); spareWidth(plan, measures, room))
            return {.cards = banded, .measures = std::move(measures), .showsBands = true};
    }
    return {.cards = plain, .measures = measuresFor(plan, plain, room)};
}

} // namespace halab::app
