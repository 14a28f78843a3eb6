#include "gui/views/topology/label_room.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace halab::app {

namespace {

/// Positions to try, as fractions of a link's length, from the middle outwards.
constexpr std::array alongLink{0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82};

} // namespace

LabelRoom::LabelRoom(const QRectF& room, std::vector<QRectF> taken, const std::vector<QPointF>& lines)
    : m_room(room)
    , m_taken(std::move(taken))
    , m_lines(lines)
{
}

bool LabelRoom::isFree(const QRectF& box) const
{
    return m_room.contains(box) &&
        std::ranges::none_of(m_taken, [&](const QRectF& other) { return other.intersects(box); });
}

/// Returns the free box around the marker that crosses the fewest lines, or a null rectangle if there is none.
QRectF LabelRoom::besideMark(const QRectF& mark, const QSizeF& words, qreal gap, int& crossed) const
{
    const QPointF at = mark.center();
    const qreal left = mark.left() - gap - words.width(), right = mark.right() + gap;
    const qreal above = mark.top() - gap - words.height(), below = mark.bottom() + gap;
    const qreal midX = at.x() - words.width() / 2, midY = at.y() - words.height() / 2;
    // Try the left of the line first, because message counts are drawn on its right.
    const std::array corners{QPointF(left, midY), QPointF(right, midY), QPointF(midX, above), QPointF(midX, below),
        QPointF(left, above), QPointF(right, above), QPointF(left, below), QPointF(right, below)};
    QRectF best;
    crossed = std::numeric_limits<int>::max();
    for (const auto& corner : corners) {
        const QRectF box(corner, words);
        if (!isFree(box))
            continue;
        const auto count = std::ranges::count_if(m_lines, [&](const QPointF& point) { return box.contains(point); });
        if (int(count) >= crossed)
            continue;
        crossed = int(count);
        best = box;
        if (crossed == 0)
            break;
    }
    return best;
}

LabelRoom::Place LabelRoom::find(const QPainterPath& path, qreal side, const QSizeF& words, qreal gap) const
{
    const auto markAt = [&](double share) {
        const QPointF at = path.pointAtPercent(share);
        return QRectF(at.x() - side / 2, at.y() - side / 2, side, side);
    };
    Place best;
    int least = std::numeric_limits<int>::max();
    for (const double share : alongLink) {
        const auto mark = markAt(share);
        if (side > 0 && !isFree(mark))
            continue;
        if (best.mark.isNull() && best.words.isNull())
            best.mark = mark;
        int crossed = 0;
        const auto box = words.isEmpty() ? QRectF() : besideMark(mark, words, gap, crossed);
        if (box.isNull() || crossed >= least)
            continue;
        least = crossed;
        best = {.mark = mark, .words = box};
        if (crossed == 0)
            break;
    }
    if (best.mark.isNull() && side > 0)
        best.mark = markAt(alongLink.front());
    return best;
}

void LabelRoom::take(const Place& place)
{
    for (const auto& box : {place.mark, place.words})
        if (!box.isEmpty())
            m_taken.push_back(box);
}

} // namespace halab::app
