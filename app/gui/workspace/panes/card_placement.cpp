#include "gui/workspace/panes/card_placement.h"

#include "gui/views/topology/topology_view.h"

#include <QRegion>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

QRect cardRectIn(const QWidget& host, const TopologyView& topology, const QString& node)
{
    return topology.cardRect(node).toRect().translated(topology.mapTo(&host, QPoint()));
}

QRect findPlaceBesideCard(const QWidget& host, const TopologyView& topology, const CardPlacementRequest& request)
{
    constexpr int distance = cardPlacementDistance;
    QRegion occupied;
    for (const auto& node : topology.plan().nodes)
        occupied += cardRectIn(host, topology, QString::fromStdString(node.name));

    const QSize size = request.size;
    const QRect card = cardRectIn(host, topology, request.node);
    const QPoint centered = card.center() - QPoint(size.width() / 2, size.height() / 2);
    std::array sides{QPoint(centered.x(), card.top() - distance - size.height()),
        QPoint(centered.x(), card.bottom() + distance), QPoint(card.right() + distance, centered.y()),
        QPoint(card.left() - distance - size.width(), centered.y())};
    if (request.prefersBelow)
        std::swap(sides[0], sides[1]);
    std::vector<QPoint> positions;
    for (const QRect& area : request.areas)
        for (const QPoint& side : sides)
            positions.emplace_back(std::max(area.left(), std::min(side.x(), area.right() - size.width())),
                std::max(area.top(), std::min(side.y(), area.bottom() - size.height())));
    const auto coveredArea = [&](const QPoint& position) {
        int area = 0;
        for (const QRect& part :
            occupied.intersected(QRect(position, size).adjusted(0, request.padding, 0, -request.padding)))
            area += part.width() * part.height();
        return area;
    };
    return {std::ranges::min(positions, {}, coveredArea), size};
}

} // namespace halab::app
