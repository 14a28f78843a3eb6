#include "gui/views/topology/link_label_placer.h"

#include "gui/views/topology/figure_painting.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <utility>

namespace halab::app {

namespace {

/// The positions to try for a marker on a link in the topology view, as fractions of the link's length. Ordered from
/// the middle outwards.
constexpr std::array markerPositionCandidates{
    0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8, 0.15, 0.85, 0.1, 0.9};

bool haveSameEnds(const lab::picture::Polyline& a, const lab::picture::Polyline& b)
{
    const auto isSame = [](const lab::picture::Point& p, const lab::picture::Point& q) {
        return std::hypot(p.x - q.x, p.y - q.y) < 1;
    };
    return !a.empty() && !b.empty() &&
        ((isSame(a.front(), b.front()) && isSame(a.back(), b.back())) ||
            (isSame(a.front(), b.back()) && isSame(a.back(), b.front())));
}

} // namespace

LinkLabelPlacer::LinkLabelPlacer(
    const QRectF& bounds, std::vector<QRectF> occupied, const lab::picture::Figures& figures)
    : m_bounds(bounds)
    , m_occupied(std::move(occupied))
    , m_figures(figures)
{
}

bool LinkLabelPlacer::isFree(const QRectF& box) const
{
    return m_bounds.contains(box) &&
        std::ranges::none_of(m_occupied, [&](const QRectF& other) { return other.intersects(box); });
}

bool LinkLabelPlacer::touchesLine(const QRectF& box, const lab::picture::Polyline& ownRoute) const
{
    constexpr double clearance = 2; // covers the width of a line
    const auto area = lab::picture::Box{box.x(), box.y(), box.width(), box.height()}.expanded(clearance);
    return std::ranges::any_of(m_figures, [&](const lab::picture::Figure& figure) {
        const bool isStroke =
            figure.kind == lab::picture::Figure::Kind::Line && figure.fill == lab::picture::DiagramColor::None;
        return isStroke && figure.box.expanded(1).intersects(area) && !haveSameEnds(figure.points, ownRoute) &&
            crosses(figure.points, area);
    });
}

/// Returns the first of eight rectangles next to `marker` that is free and touches no line. If there is none, returns
/// the first that touches only `route`, or else a null rectangle.
QRectF LinkLabelPlacer::placeTextBeside(
    const lab::picture::Polyline& route, const QRectF& marker, const QSizeF& textSize, qreal gap) const
{
    const QPointF at = marker.center();
    const qreal left = marker.left() - gap - textSize.width(), right = marker.right() + gap;
    const qreal above = marker.top() - gap - textSize.height(), below = marker.bottom() + gap;
    const qreal midX = at.x() - textSize.width() / 2, midY = at.y() - textSize.height() / 2;
    // Try the left of the line first, because message counts are drawn on its right.
    const std::array corners{QPointF(left, midY), QPointF(right, midY), QPointF(midX, above), QPointF(midX, below),
        QPointF(left, above), QPointF(right, above), QPointF(left, below), QPointF(right, below)};
    for (const auto& ignoredRoute : {lab::picture::Polyline(), route})
        for (const auto& corner : corners)
            if (const QRectF box(corner, textSize); isFree(box) && !touchesLine(box, ignoredRoute))
                return box;
    return {};
}

LinkLabelPlacer::Placement LinkLabelPlacer::findPlacement(
    const lab::picture::Polyline& route, qreal markerSize, const QSizeF& textSize, qreal gap) const
{
    const auto markAt = [&](double fraction) {
        const auto at = pointAlong(route, fraction);
        return QRectF(at.x - markerSize / 2, at.y - markerSize / 2, markerSize, markerSize);
    };
    Placement best{.marker = markAt(markerPositionCandidates.front())};
    best.isAmbiguous = touchesLine(best.marker, route);
    std::optional<std::pair<bool, bool>> lowestCost;
    for (const double fraction : markerPositionCandidates) {
        const auto mark = markAt(fraction);
        if (!isFree(mark))
            continue;
        const auto box = textSize.isEmpty() ? QRectF() : placeTextBeside(route, mark, textSize, gap);
        // A marker at a crossing could belong to either line.
        const std::pair cost(touchesLine(mark, route), box.isNull() && !textSize.isEmpty());
        if (lowestCost && cost >= *lowestCost)
            continue;
        lowestCost = cost;
        best = {.marker = mark, .textBox = box, .isAmbiguous = cost.first};
        if (!cost.first && !cost.second)
            break;
    }
    return best;
}

QRectF LinkLabelPlacer::findBoxAlong(
    const lab::picture::Polyline& route, const std::function<std::vector<QRectF>(const QPointF&)>& boxesAt) const
{
    for (const double fraction : markerPositionCandidates)
        for (const auto& box : boxesAt(toQPointF(pointAlong(route, fraction))))
            if (isFree(box) && !touchesLine(box, route))
                return box;
    return {};
}

void LinkLabelPlacer::reserve(const Placement& placement)
{
    for (const auto& box : {placement.marker, placement.textBox})
        if (!box.isEmpty())
            m_occupied.push_back(box);
}

} // namespace halab::app
