#pragma once

// Chooses the style of the node cards in the topology view: the largest font at which all cards fit without truncating
// a name.

#include "cluster/picture/layout.h"

#include <QFont>
#include <QSizeF>

#include <optional>
#include <vector>

namespace halab::app {

/// The minimum length, in pixels, at which a link between two node cards is easy to follow and to click. The cards
/// shrink to make room for this length, as long as their text stays legible.
inline constexpr qreal comfortableLinkLength = 80;

/// What the cards of a topology view are for.
enum class CardUse {
    Display,
    Control, ///< The cards get a footer, which holds the node's address or its actions.
    Preview, ///< The nodes are not running, so the cards need no status badge.
    Projector, ///< Large text matters more than detail.
};

/// The variant, sizes and fonts shared by all node cards. A card's "pill" is its coloured status badge, and its "chip"
/// is the small tag on its upper edge.
struct NodeCardStyle {
    enum class Kind {
        Full, ///< The card shows the node's name, its role and a coloured status badge.
        Compact, ///< A card with the node's name and status, but without the node's role.
        Icon, ///< The node's icon with its name below it.
        /// A card for an audience (audience_card.h). No font of this style is smaller than its base font.
        Large,
    };

    Kind kind = Kind::Full;
    qreal fontScale = 1; ///< The card's font size, as a multiple of the theme's font size.
    QSizeF cardSize, targetSize;
    qreal columnGap = 0, rowGap = 0; ///< Minimum spacing between columns, and between the cards of a column.
    bool showsIcon = false; ///< The cards are wide enough for the node's icon beside the name.
    bool hasFooters = false; ///< The cards of single nodes have a footer, and targets are cards instead of circles.

    int tokenSlots = 0; ///< How many tokens fit on a card, in place of its pill.

    QFont font(qreal scale, QFont::Weight weight = QFont::Normal) const;
    QFont nameFont() const;
    QFont roleFont() const;
    QFont pillFont() const;
    QFont targetFont() const;
    QFont targetStateFont() const;
    QFont chipFont() const;
    qreal em() const; ///< Returns the scaled font height in pixels, the unit for all spacing.
    qreal padding() const { return em() * 0.9; }
    qreal pillHeight() const;
    qreal tokenHeight() const { return em() * 2.85; } ///< Includes the gap to the next token.
    qreal footerHeight() const { return hasFooters ? em() * 2 : 0; }
    /// Returns the side length of the icon for Kind::Icon.
    qreal iconSize() const { return em() * 3.4; }

    bool operator==(const NodeCardStyle&) const = default;
};

/// Returns a style whose cards are just large enough for their text.
NodeCardStyle smallestCardStyle(
    const lab::picture::DiagramPlan& plan, NodeCardStyle::Kind kind, qreal fontScale, CardUse use);
/// Widens the cards to at least `width`, and enables their icons if those then fit.
void widenCards(NodeCardStyle& style, const std::vector<lab::NodeView>& nodes, qreal width);

/// Returns the card sizes, title widths and gaps that the engine needs to lay out `plan`.
lab::picture::DiagramMetrics measureTopology(
    const lab::picture::DiagramPlan& plan, const NodeCardStyle& style, const QSizeF& available);
/// Returns the unused width of `available`, or std::nullopt if the diagram doesn't fit.
std::optional<qreal> spareWidth(
    const lab::picture::DiagramPlan& plan, const lab::picture::DiagramMetrics& measures, const QSizeF& available);

/// Returns the largest node card style with which the diagram fits into `available`. If no style fits, returns a
/// legible compact style that overflows.
NodeCardStyle chooseCardStyle(const lab::picture::DiagramPlan& plan, const QSizeF& available, CardUse use);

} // namespace halab::app
