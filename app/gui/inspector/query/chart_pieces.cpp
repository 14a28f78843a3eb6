#include "gui/inspector/query/chart_pieces.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

QList<QList<QPointF>> chartPieces(const QList<QPointF>& points, double gap)
{
    QList<QList<QPointF>> out;
    bool open = false;
    for (const auto& point : points) {
        if (!std::isfinite(point.y())) {
            open = false;
            continue;
        }
        if (!open || point.x() - out.last().last().x() > gap)
            out << QList<QPointF>();
        out.last() << point;
        open = true;
    }
    return out;
}

QList<QPointF> thinned(const QList<QPointF>& points, double wide)
{
    QList<QPointF> out;
    qsizetype i = 0;
    while (i < points.size()) {
        const auto column = std::floor(points[i].x() / wide);
        qsizetype low = i, high = i, last = i;
        for (; last + 1 < points.size() && std::floor(points[last + 1].x() / wide) == column; ++last) {
            low = points[last + 1].y() < points[low].y() ? last + 1 : low;
            high = points[last + 1].y() > points[high].y() ? last + 1 : high;
        }
        out << points[i];
        for (const auto one : {std::min(low, high), std::max(low, high), last})
            if (points[one] != out.last())
                out << points[one];
        i = last + 1;
    }
    return out;
}

} // namespace halab::app
