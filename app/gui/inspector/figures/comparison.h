#pragma once

// Two members side by side: what each of them holds, thing by thing. Pure.

#include "gui/inspector/figures/figure_table.h"
#include "gui/kit/widgets/card.h"

#include <QList>
#include <QString>

namespace halab::app {

/// What one member says of things of one kind; as cards, which other pages show.
struct Holdings {
    QString member;
    bool isKnown = false; ///< it has answered
    QList<Card> cards;
};

/// What is compared of a card.
struct CardState {
    QString state; ///< shown
    QString details{}; ///< shown where the states are the same and these are not
    QString text{}; ///< long; not shown

    bool operator==(const CardState&) const = default;
};

struct Comparison {
    FigureTable table; ///< a row a thing; what differs is marked
    int differences = 0;
};

/// `kind` heads the column of the things.
Comparison compare(const QString& kind, const Holdings& left, const Holdings& right, CardState (*stateOf)(const Card&));

} // namespace halab::app
