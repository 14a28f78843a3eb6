#pragma once

// Positions the markers and labels of links. Avoids covering nodes, other markers and other labels where possible.

#include <QPainterPath>
#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <vector>

namespace halab::app {

class LinkLabelPlacer {
public:
    struct Placement {
        QRectF marker = {}; ///< The marker on the link; of zero size if there is none.
        /// The rectangle for the text of the link's label. A null rectangle if the text doesn't fit.
        QRectF textBox = {};
    };

    /// Creates a placer that positions the labels of the diagram's links within `bounds`. Label text never covers the
    /// `occupied` areas. If possible, it also avoids `linePoints`, which are points along the drawn lines. `linePoints`
    /// must outlive this object.
    LinkLabelPlacer(const QRectF& bounds, std::vector<QRectF> occupied, const std::vector<QPointF>& linePoints);

    /// Finds a position for a marker on `path`, preferably near the middle, and for a text `gap` pixels away from it.
    /// The marker always gets a position.
    Placement findPlacement(const QPainterPath& path, qreal markerSize, const QSizeF& textSize, qreal gap) const;
    /// Marks the areas of `placement` as occupied.
    void reserve(const Placement& placement);
    bool isFree(const QRectF& box) const;

private:
    QRectF placeTextBeside(const QRectF& marker, const QSizeF& textSize, qreal gap, int& crossingCount) const;

    QRectF m_bounds;
    std::vector<QRectF> m_occupied;
    const std::vector<QPointF>& m_linePoints;
};

} // namespace halab::app
