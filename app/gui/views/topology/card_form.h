#pragma once

// How the cards of a picture are written: with the largest letters with which all have room, and no name is cut.

#include "cluster/picture/layout.h"

#include <QFont>
#include <QSizeF>

#include <optional>
#include <vector>

namespace halab::app {

struct CardForm {
    enum class Kind {
        Full, ///< name, role and pill
        Low, ///< without the role
        Shape, ///< the node's shape, and its name below it
        Large, ///< for who sits far away: all words in the same letters, two lines below the name
    };

    Kind kind = Kind::Full;
    qreal letters = 1; ///< of the theme's
    QSizeF card, target;
    qreal gap = 0, rowGap = 0; ///< between columns and between cards, at least
    bool hasShape = false; ///< also on a card, beside the name: there is room for it

    QFont font(qreal scale, QFont::Weight weight = QFont::Normal) const;
    QFont nameFont() const;
    QFont roleFont() const;
    QFont pillFont() const;
    QFont targetFont() const;
    QFont targetStateFont() const;
    QFont chipFont() const;
    qreal em() const; ///< the measure for what stands around the words
    qreal pad() const { return em() * 0.9; }
    qreal pillHeight() const;
    /// Of Shape: the side of the shape.
    qreal shapeSide() const { return em() * 3.4; }

    bool operator==(const CardForm&) const = default;
};

/// With cards that are just large enough for their words.
CardForm smallestCardForm(const std::vector<lab::NodeView>& nodes, CardForm::Kind kind, qreal letters);
/// They get their shapes where that leaves room for them.
void widenCards(CardForm& form, const std::vector<lab::NodeView>& nodes, qreal width);

lab::picture::Measures measuresFor(const lab::picture::Plan& plan, const CardForm& form, const QSizeF& room);
/// What is left of the room's width; none if the picture does not fit.
std::optional<qreal> spareWidth(
    const lab::picture::Plan& plan, const lab::picture::Measures& measures, const QSizeF& room);

/// `isStill`: nothing happens to these nodes, so they have no pill. `isFar`: no letters below those of the theme, as
/// long as there is any room for them. Where no form fits, it is a low one that can be read, in a larger picture.
CardForm cardFormFor(const lab::picture::Plan& plan, const QSizeF& room, bool isStill, bool isFar = false);

} // namespace halab::app
