#include "gui/learn/course/cluster_thumbnail.h"

#include "gui/learn/course/text_scaling.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <vector>

namespace halab::app {

namespace {

struct ThumbnailColumn {
    std::vector<QPointF> nodeCenters;
    QColor color;
    bool isGossiping = false;
};

/// Lays out the lab's thumbnail, centred in `box`. Prometheus servers, Alertmanagers and receivers each get one column,
/// in the same order as in the topology view.
std::vector<ThumbnailColumn> layOutThumbnailColumns(const LabInfo& lab, const QRectF& box)
{
    const auto& colors = Theme::instance().colors();
    const std::array<std::pair<int, QColor>, 3> kinds{
        {{lab.prometheus, colors.ok}, {lab.alertmanagers, colors.gossip}, {lab.receivers, colors.notification}}};
    const auto columnCount = std::ranges::count_if(kinds, [](const auto& kind) { return kind.first > 0; });
    std::vector<ThumbnailColumn> columns;
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
        const auto& [count, color] = kinds.at(kind);
        if (count <= 0)
            continue;
        const qreal columnOffset = qreal(columns.size()) - qreal(columnCount - 1) / 2;
        auto& column = columns.emplace_back(
            ThumbnailColumn{.nodeCenters = {}, .color = color, .isGossiping = kind == 1 && count > 1});
        for (int i = 0; i < count; ++i)
            column.nodeCenters.emplace_back(box.center().x() + columnOffset * box.width() * 0.27,
                box.top() + box.height() * (0.14 + 0.72 * (i + 0.5) / count));
    }
    return columns;
}

} // namespace

ClusterThumbnail::ClusterThumbnail(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
}

void ClusterThumbnail::setLab(const LabInfo& lab)
{
    m_lab = lab;
    update();
}

void ClusterThumbnail::paintEvent(QPaintEvent*)
{
    constexpr qreal cardRadius = 10;
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QPainterPath background; // rounded only on the left, to match the card
    background.addRoundedRect(rect(), cardRadius, cardRadius);
    background.addRect(QRectF(rect()).adjusted(cardRadius, 0, 0, 0));
    background.setFillRule(Qt::WindingFill);
    painter.fillPath(background, colors.canvas);
    painter.setPen(QPen(colors.hairline, 1));
    painter.drawLine(QPointF(width() - 0.5, 0), QPointF(width() - 0.5, height()));

    const auto columns = layOutThumbnailColumns(m_lab, rect());
    painter.setPen(QPen(colors.muted, 1.2));
    painter.setOpacity(0.55);
    for (std::size_t i = 1; i < columns.size(); ++i)
        for (const auto& from : columns[i - 1].nodeCenters)
            for (const auto& to : columns[i].nodeCenters)
                painter.drawLine(from, to);
    painter.setOpacity(1);
    const qreal radius = scaledToFont(7);
    for (const auto& column : columns) {
        if (column.isGossiping) {
            painter.setPen(QPen(column.color, 1.4, Qt::DashLine));
            painter.drawLine(column.nodeCenters.front(), column.nodeCenters.back());
        }
        painter.setPen(QPen(column.color, 2));
        painter.setBrush(colors.canvas);
        for (const auto& centre : column.nodeCenters)
            painter.drawEllipse(centre, radius, radius);
    }
}

} // namespace halab::app
