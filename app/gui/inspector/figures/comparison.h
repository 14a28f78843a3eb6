#pragma once

// Compares the items of two nodes, such as their silences, and builds a table of the result. Has no side effects.

#include "gui/inspector/figures/figure_table.h"
#include "gui/kit/widgets/card.h"

#include <QList>
#include <QString>

namespace halab::app {

/// One side of a comparison between two nodes: a node's items of one category, such as its silences. Each item is a
/// Card, as on the other inspector pages.
struct NodeItems {
    QString node;
    bool hasResponded = false;
    QList<Card> cards;
};

/// The values of a card that are compared between two nodes.
struct CardState {
    QString state; ///< The card's state as text, shown in a cell of the comparison table.
    QString details{}; ///< Shown instead of `state` if the two nodes have the same `state` but different details.
    /// A long text, such as a configuration. If only this differs between the nodes, the cell shows the first differing
    /// line.
    QString text{};

    bool operator==(const CardState&) const = default;
};

struct NodeComparison {
    FigureTable table; ///< One row per item, with differing rows highlighted and first.
    int differences = 0;
};

/// Matches the cards of both nodes by key and compares their states. `category` is the header of the first column.
NodeComparison compareNodeItems(
    const QString& category, const NodeItems& left, const NodeItems& right, CardState (*stateOf)(const Card&));

} // namespace halab::app
