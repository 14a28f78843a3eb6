#pragma once

// Finds a place for a widget that floats beside a card of the topology view.

#include <QRect>
#include <QString>

#include <vector>

class QWidget;

namespace halab::app {

class TopologyView;

struct CardPlacementRequest {
    QString node;
    QSize size;
    std::vector<QRect> areas; ///< Where the widget may be, in the host's coordinates, best first. Must not be empty.
    bool prefersBelow = true; ///< False if above the card is better than below it.
    int padding = 0; ///< The pixels at the widget's top and bottom that may overlap a card.
};

/// The distance in pixels between a card and a widget that floats beside it.
inline constexpr int cardPlacementDistance = 4;

/// Returns the card of `node` in the coordinates of `host`, which must contain `topology`.
QRect cardRectIn(const QWidget& host, const TopologyView& topology, const QString& node);
/// Returns the geometry beside the node's card, in the coordinates of `host`, that hides the smallest area of cards.
QRect findPlaceBesideCard(const QWidget& host, const TopologyView& topology, const CardPlacementRequest& request);

} // namespace halab::app
