#pragma once

// Sizes the node cards that display internal state. If the full state doesn't fit at a legible font size, the topology
// view falls back to plain cards with a one-line summary.

#include "gui/views/topology/card_form.h"
#include "gui/views/topology/picture_state.h"

#include <QSizeF>

#include <optional>

namespace halab::app {

/// Fonts and pixel sizes of the state displayed below a card's header.
struct StateMeasures {
    explicit StateMeasures(const CardForm& form);

    /// Returns the total height of all parts of `state` except a phone.
    qreal heightOf(const HeldState& state) const;

    QFont plain, strong, count;
    qreal line = 0;
    qreal air = 0; ///< Gap between parts, and padding around text in a box.
    qreal icon = 0; ///< Width of an icon before a text, including the gap.
    qreal strip = 0, record = 0, call = 0; ///< Heights without the heading.
    qreal frame = 0, phoneHead = 0;
};

/// The style and sizes of cards that display their node's full state.
struct StateForm {
    CardForm cards; ///< Its cardSize covers only a card's header.
    lab::picture::Measures measures; ///< Holds the full size of each node's card.
};

/// Returns the largest style that fits, or std::nullopt if no node has state to show, links are bundled, or `available`
/// is too small.
std::optional<StateForm> stateFormFor(const lab::picture::Plan& plan, const PictureState& state, const QSizeF& room);

} // namespace halab::app
