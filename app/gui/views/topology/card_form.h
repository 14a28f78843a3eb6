#pragma once

// Chooses the style of the node cards in the topology view: the largest font at which all cards fit without truncating
// a name.

#include "cluster/picture/layout.h"

#include <QFont>
#include <QSizeF>

#include <optional>
#include <vector>

namespace halab::app {

/// The variant, sizes and fonts shared by all node cards. A card's "pill" is its coloured status badge, and its "chip"
/// is the small tag on its upper edge.
struct CardForm {
    enum class Kind {
        Full, ///< Name, role and status pill.
        Low, ///< Like Full, but without the role.
        Shape, ///< The node's icon with its name below it.
        Large, ///< For a projector: all text at one size, with up to two lines below the name.
    };

    Kind kind = Kind::Full;
    qreal letters = 1; ///< Relative to the theme's font.
    QSizeF card, target;
    qreal gap = 0, rowGap = 0; ///< Minimum spacing between columns, and between the cards of a column.
    bool hasShape = false; ///< The cards are wide enough for the node's icon beside the name.

    QFont font(qreal scale, QFont::Weight weight = QFont::Normal) const;
    QFont nameFont() const;
    QFont roleFont() const;
    QFont pillFont() const;
    QFont targetFont() const;
    QFont targetStateFont() const;
    QFont chipFont() const;
    qreal em() const; ///< Returns the scaled font height in pixels, the unit for all spacing.
    qreal pad() const { return em() * 0.9; }
    qreal pillHeight() const;
    /// Returns the side length of the icon for Kind::Icon.
    qreal shapeSide() const { return em() * 3.4; }

    bool operator==(const CardForm&) const = default;
};

/// Returns a style whose cards are just large enough for their text.
CardForm smallestCardForm(const std::vector<lab::NodeView>& nodes, CardForm::Kind kind, qreal letters);
/// Widens the cards to at least `width`, and enables their icons if those then fit.
void widenCards(CardForm& form, const std::vector<lab::NodeView>& nodes, qreal width);

/// Returns the card sizes, title widths and gaps that the engine needs to lay out `plan`.
lab::picture::Measures measuresFor(const lab::picture::Plan& plan, const CardForm& form, const QSizeF& room);
/// Returns the unused width of `available`, or std::nullopt if the diagram doesn't fit.
std::optional<qreal> spareWidth(
    const lab::picture::Plan& plan, const lab::picture::Measures& measures, const QSizeF& room);

/// Returns the largest style that fits into `available`. With `isPreview` the nodes aren't running, so they need no
/// status pill. With `isProjector` the font stays at least as large as the theme's for as long as that fits. If nothing
/// fits, returns a legible compact style that overflows.
CardForm cardFormFor(const lab::picture::Plan& plan, const QSizeF& room, bool isStill, bool isFar = false);

} // namespace halab::app
