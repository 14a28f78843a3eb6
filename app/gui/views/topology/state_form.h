#pragma once

// How large the cards are that show state. Either all of it has room, in letters that can be read, or the picture has
// plain cards with one line of it.

#include "gui/views/topology/card_form.h"
#include "gui/views/topology/picture_state.h"

#include <QSizeF>

#include <optional>

namespace halab::app {

/// The measures of what stands below a card's head, in the letters of `form`.
struct StateMeasures {
    explicit StateMeasures(const CardForm& form);

    /// Of all parts of a card but a phone.
    qreal heightOf(const HeldState& state) const;

    QFont plain, strong, count;
    qreal line = 0; ///< of text
    qreal air = 0; ///< between parts, and around the words in a box
    qreal icon = 0; ///< before words, with the gap
    qreal strip = 0, record = 0, call = 0; ///< heights, without a heading
    qreal frame = 0, phoneHead = 0;
};

struct StateForm {
    CardForm cards; ///< `card` is the size of a head
    lab::picture::Measures measures; ///< with each node's whole card
};

/// None if `state` has nothing for these nodes, or `room` is too small.
std::optional<StateForm> stateFormFor(const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room);

} // namespace halab::app
