#include "gui/views/topology/link_label_placer.h"

#include <QPainterPathStroker>

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>

namespace halab::app {

namespace {

/// The positions to try for a marker on a link in the topology view, as fractions of the link's length. Ordered from
/// the middle outwards.
constexpr std::array markerPositionCandidates{0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82};

} // namespace

LinkLabelPlacer::LinkLabelPlacer(
    const QRectF& bounds, std::vector<QRectF> occupied, const std::vector<QPointF>& linePoints)
    : m_bounds(bounds)
    , m_occupied(std::move(occupied))
    , m_linePoints(linePoints)
{
}

bool LinkLabelPlacer::isFree(const QRectF& box) const
{
    return m_bounds.contains(box) &&
        std::ranges::none_of(m_occupied, [&](const QRectF& other) { return other.intersects(box); });
}

/// Returns an unoccupied rectangle for a label next to `marker`, or a null rectangle if there is none. Tries eight
/// positions, and picks the position that covers the fewest points of the diagram's link lines. Stores the number of
/// covered points in `crossingCount`.
QRectF LinkLabelPlacer::placeTextBeside(
    const QRectF& marker, const QSizeF& textSize, qreal gap, int& crossingCount) const
{
    const QPointF at = marker.center();
    const qreal left = marker.left() - gap - textSize.width(), right = marker.right() + gap;
    const qreal above = marker.top() - gap - textSize.height(), below = marker.bottom() + gap;
    const qreal midX = at.x() - textSize.width() / 2, midY = at.y() - textSize.height() / 2;
    // Try the left of the line first, because message counts are drawn on its right.
    const std::array corners{QPointF(left, midY), QPointF(right, midY), QPointF(midX, above), QPointF(midX, below),
        QPointF(left, above), QPointF(right, above), QPointF(left, below), QPointF(right, below)};
    QRectF best;
    crossingCount = std::numeric_limits<int>::max();
    for (const auto& corner : corners) {
        const QRectF box(corner, textSize);
        if (!isFree(box))
            continue;
        const auto count =
            std::ranges::count_if(m_linePoints, [&](const QPointF& point) { return box.contains(point); });
        if (int(count) >= crossingCount)
            continue;
        crossingCount = int(count);
        best = box;
        if (crossingCount == 0)
            break;
    }
    return best;
}

LinkLabelPlacer::Placement LinkLabelPlacer::findPlacement(
    const QPainterPath& path, qreal markerSize, const QSizeF& textSize, qreal gap) const
{
    const auto markAt = [&](double fraction) {
        const QPointF at = path.pointAtPercent(fraction);
        return QRectF(at.x() - markerSize / 2, at.y() - markerSize / 2, markerSize, markerSize);
    };
    constexpr qreal ownLineWidth = 6;
    QPainterPathStroker stroker;
    stroker.setWidth(ownLineWidth);
    const auto ownLine = stroker.createStroke(path);
    Placement best;
    std::optional<std::tuple<bool, bool, int>> lowestCost;
    for (const double fraction : markerPositionCandidates) {
        const auto mark = markAt(fraction);
        if (markerSize > 0 && !isFree(mark))
            continue;
        // A marker at a crossing could belong to either line.
        const bool coversOtherLine = std::ranges::any_of(
            m_linePoints, [&](const QPointF& point) { return mark.contains(point) && !ownLine.contains(point); });
        int crossingCount = 0;
        const auto box = textSize.isEmpty() ? QRectF() : placeTextBeside(mark, textSize, gap, crossingCount);
        const std::tuple cost(box.isNull(), coversOtherLine, crossingCount);
        if (lowestCost && cost >= *lowestCost)
            continue;
        lowestCost = cost;
        best = {.marker = mark, .textBox = box};
        if (!coversOtherLine && crossingCount == 0)
            break;
    }
    if (best.marker.isNull() && markerSize > 0)
        best.marker = markAt(markerPositionCandidates.front());
    return best;
}

void LinkLabelPlacer::reserve(const Placement& placement)
{
    for (const auto& box : {placement.marker, placement.textBox})
        if (!box.isEmpty())
            m_occupied.push_back(box);
}

} // namespace halab::app
