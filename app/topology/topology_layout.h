#pragma once

#include "lab/exercise/snapshot.h"

#include <QMap>
#include <QRectF>
#include <QString>

#include <vector>

namespace halab::app {

/// More than five of a kind stand in a ring around the others: in a column they would have no room.
bool needsRing(const std::vector<lab::NodeView>& nodes);

/// The largest card with which the columns of `nodes` have room in `room`, with `gap` between the columns and half of
/// it between the rows. Targets are circles with their name below, `target` wide, and fit in any height.
QSizeF largestCard(const std::vector<lab::NodeView>& nodes, const QSizeF& room, const QSizeF& target, qreal gap);

/// Where the cards stand in `room`: targets, Prometheus servers, Alertmanagers and receivers in columns from left to
/// right, as alerts go. Cards never overlap as long as they are no larger than largestCard().
QMap<QString, QRectF> layoutTopology(
    const std::vector<lab::NodeView>& nodes, const QRectF& room, const QSizeF& card, const QSizeF& target = {});

/// The same columns, of cards that each have their own size. They have to fit.
QMap<QString, QRectF> layoutTopology(
    const std::vector<lab::NodeView>& nodes, const QRectF& room, const QMap<QString, QSizeF>& sizes);

} // namespace halab::app
