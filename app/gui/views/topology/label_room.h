#pragma once

// Where words beside the links have room: none covers a node, a link's mark or other words.

#include <QPainterPath>
#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <vector>

namespace halab::app {

class LabelRoom {
public:
    struct Place {
        QRectF mark = {}; ///< on the link; a point where it has none
        QRectF words = {}; ///< null: there is no room for them
    };

    /// `taken` is covered already; `lines` are points on what is better not crossed.
    LabelRoom(const QRectF& room, std::vector<QRectF> taken, const std::vector<QPointF>& lines);

    /// For a mark of `side` on `path` and `words` beside it, `gap` away. Near the middle where that is possible. A mark
    /// always has a place.
    Place find(const QPainterPath& path, qreal side, const QSizeF& words, qreal gap) const;
    /// From now on others keep away from there.
    void take(const Place& place);
    bool isFree(const QRectF& box) const;

private:
    QRectF besideMark(const QRectF& mark, const QSizeF& words, qreal gap, int& crossed) const;

    QRectF m_room;
    std::vector<QRectF> m_taken;
    const std::vector<QPointF>& m_lines;
};

} // namespace halab::app
