#pragma once

// What of a series is drawn without lifting the pen. Pure.

#include <QList>
#include <QPointF>

namespace halab::app {

/// The finite points, parted wherever a value is not finite or two neighbours are further apart than `gap`.
QList<QList<QPointF>> chartPieces(const QList<QPointF>& points, double gap);

/// Of each column `wide` only the first, lowest, highest and last point: looks the same, and costs no more than there are columns.
QList<QPointF> thinned(const QList<QPointF>& points, double wide);

} // namespace halab::app
