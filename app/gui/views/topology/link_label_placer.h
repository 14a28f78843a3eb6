#pragma once

// Positions the markers and labels of links, clear of cards, of each other and of the lines of other links.

#include "cluster/picture/figures.h"

#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <functional>
#include <vector>

namespace halab::app {

class LinkLabelPlacer {
public:
    struct Placement {
        QRectF marker = {}; ///< The marker on the link; of zero size if there is none.
        /// The rectangle for the text of the link's label. A null rectangle if the text doesn't fit.
        QRectF textBox = {};
        bool isAmbiguous = false; ///< True if the marker touches the line of another link.
    };

    /// Creates a placer for labels within `bounds` that avoid the `occupied` areas and the lines in `figures`.
    /// `figures` must outlive this object.
    LinkLabelPlacer(const QRectF& bounds, std::vector<QRectF> occupied, const lab::picture::Figures& figures);

    /// Finds a position for a marker on `route`, preferably near the middle, and for a text `gap` pixels away from it.
    /// The marker always gets a position, which touches another line only if all do. The text touches no other line.
    Placement findPlacement(
        const lab::picture::Polyline& route, qreal markerSize, const QSizeF& textSize, qreal gap) const;
    /// Returns the first box that is free and touches no line but `route`, or a null rectangle. `boxesAt` returns the
    /// boxes to try for a point of the route. The points are tried from the middle outwards.
    QRectF findBoxAlong(
        const lab::picture::Polyline& route, const std::function<std::vector<QRectF>(const QPointF&)>& boxesAt) const;
    /// Marks the areas of `placement` as occupied.
    void reserve(const Placement& placement);
    bool isFree(const QRectF& box) const;

private:
    /// Returns true if a line runs through `box`. Ignores lines that have the same ends as `ownRoute`.
    bool touchesLine(const QRectF& box, const lab::picture::Polyline& ownRoute) const;
    QRectF placeTextBeside(
        const lab::picture::Polyline& route, const QRectF& marker, const QSizeF& textSize, qreal gap) const;

    QRectF m_bounds;
    std::vector<QRectF> m_occupied;
    const lab::picture::Figures& m_figures;
};

} // namespace halab::app
