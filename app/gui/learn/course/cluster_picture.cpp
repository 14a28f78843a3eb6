#include "gui/learn/course/cluster_picture.h"

#include "gui/learn/course/measures.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <vector>

namespace halab::app {

namespace {

struct Column {
    std::vector<QPointF> nodes;
    QColor color;
    bool isGossiping = false;
};

/// Centres the columns in `box`, in the same order as the topology view.
std::vector<Column> smallColumns(const LabInfo& lab, const QRectF& box)
{
    const auto& colors = Theme::instance().colors();
    const std::array<std::pair<int, QColor>, 3> kinds{
        {{lab.prometheus, colors.ok}, {lab.alertmanagers, colors.gossip}, {lab.receivers, colors.notification}}};
    const auto used = std::ranges::count_if(kinds, [](const auto& kind) { return kind.first > 0; });
    std::vector<Column> columns;
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
        const auto& [count, color] = kinds.at(kind);
        if (count <= 0)
            continue;
        const qreal place = qreal(columns.size()) - qreal(used - 1) / 2;
        auto& column = columns.emplace_back(Column{.nodes = {}, .color = color, .isGossiping = kind == 1 && count > 1});
        for (int i = 0; i < count; ++i)
            column.nodes.emplace_back(box.center().x() + place * box.width() * 0.27,
                box.top() + box.height() * (0.14 + 0.72 * (i + 0.5) / count));
    }
    return columns;
}

} // namespace

ClusterPicture::ClusterPicture(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
}

void ClusterPicture::setLab(const LabInfo& lab)
{
    m_lab = lab;
    update();
}

void ClusterPicture::paintEvent(QPaintEvent*)
{
    constexpr qreal cardRadius = 10;
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QPainterPath ground; // rounded only on the left, to match the card
    ground.addRoundedRect(rect(), cardRadius, cardRadius);
    ground.addRect(QRectF(rect()).adjusted(cardRadius, 0, 0, 0));
    ground.setFillRule(Qt::WindingFill);
    painter.fillPath(ground, colors.canvas);
    painter.setPen(QPen(colors.hairline, 1));
    painter.drawLine(QPointF(width() - 0.5, 0), QPointF(width() - 0.5, height()));

    const auto columns = smallColumns(m_lab, rect());
    painter.setPen(QPen(colors.muted, 1.2));
    painter.setOpacity(0.55);
    for (std::size_t i = 1; i < columns.size(); ++i)
        for (const auto& from : columns[i - 1].nodes)
            for (const auto& to : columns[i].nodes)
                painter.drawLine(from, to);
    painter.setOpacity(1);
    const qreal radius = atTextSize(7);
    for (const auto& column : columns) {
        if (column.isGossiping) {
            painter.setPen(QPen(column.color, 1.4, Qt::DashLine));
            painter.drawLine(column.nodes.front(), column.nodes.back());
        }
        painter.setPen(QPen(column.color, 2));
        painter.setBrush(colors.canvas);
        for (const auto& centre : column.nodes)
            painter.drawEllipse(centre, radius, radius);
    }
}

} // namespace halab::app
