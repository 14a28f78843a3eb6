#pragma once

// Finds positions for the markers and labels of links that don't cover a node, another marker or another label.

#include <QPainterPath>
#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <vector>

namespace halab::app {

class LabelRoom {
public:
    struct Place {
        QRectF mark = {}; ///< The marker on the link; of zero size if there is none.
        QRectF words = {}; ///< Null if the text doesn't fit.
    };

    /// `occupied` areas are never covered by text. `linePoints` are samples of lines that text should avoid if
    /// possible; the vector must outlive this object.
    LabelRoom(const QRectF& room, std::vector<QRectF> taken, const std::vector<QPointF>& lines);

    /// Finds a position for a marker on `path`, preferably near the middle, and for a text `gap` pixels away from it.
    /// The marker always gets a position.
    Place find(const QPainterPath& path, qreal side, const QSizeF& words, qreal gap) const;
    /// Marks the areas of `placement` as occupied.
    void take(const Place& place);
    bool isFree(const QRectF& box) const;

private:
    QRectF besideMark(const QRectF& mark, const QSizeF& words, qreal gap, int& crossed) const;

    QRectF m_room;
    std::vector<QRectF> m_taken;
    const std::vector<QPointF>& m_lines;
};

} // namespace halab::app
