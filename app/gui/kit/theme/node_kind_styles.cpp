#include "gui/kit/theme/node_kind_styles.h"

#include <QCoreApplication>
#include <QPolygonF>

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace halab::app {

namespace {

QPainterPath circleShape(const QRectF& box)
{
    QPainterPath path;
    path.addEllipse(box.adjusted(2, 2, -2, -2));
    return path;
}

/// Returns the conventional database symbol.
QPainterPath cylinderShape(const QRectF& box)
{
    const QRectF b = box.adjusted(2, 0, -2, 0);
    const QSizeF lid(b.width(), b.height() * 0.3);
    const QRectF top(b.topLeft(), lid), bottom(QPointF(b.left(), b.bottom() - lid.height()), lid);
    QPainterPath path;
    path.moveTo(b.left(), top.center().y());
    path.arcTo(top, 180, -180);
    path.lineTo(b.right(), bottom.center().y());
    path.arcTo(bottom, 0, -180);
    path.closeSubpath();
    path.arcTo(top, 180, 180);
    return path;
}

QPainterPath polygonShape(const QPolygonF& points)
{
    QPainterPath path;
    path.addPolygon(points);
    path.closeSubpath();
    return path;
}

QPainterPath hexagonShape(const QRectF& box)
{
    QPolygonF points;
    const qreal radius = box.height() / 2;
    for (int i = 0; i < 6; ++i) {
        const qreal angle = std::numbers::pi / 6 + i * std::numbers::pi / 3;
        points << box.center() + QPointF(radius * std::cos(angle), radius * std::sin(angle));
    }
    return polygonShape(points);
}

/// Returns a seven-sided outline, like the Kubernetes logo.
QPainterPath heptagonShape(const QRectF& box)
{
    QPolygonF points;
    const qreal radius = box.height() / 2 - 0.5;
    for (int i = 0; i < 7; ++i) {
        const qreal angle = i * 2 * std::numbers::pi / 7;
        points << box.center() + QPointF(radius * std::sin(angle), -radius * std::cos(angle));
    }
    return polygonShape(points);
}

QPainterPath rhombusShape(const QRectF& box)
{
    return polygonShape({{box.center().x(), box.top()}, {box.right(), box.center().y()},
        {box.center().x(), box.bottom()}, {box.left(), box.center().y()}});
}

QPainterPath roundedSquareShape(const QRectF& box)
{
    QPainterPath path;
    path.addRoundedRect(box.adjusted(1, 1, -1, -1), box.width() * 0.25, box.width() * 0.25);
    return path;
}

QPainterPath houseShape(const QRectF& box)
{
    const QRectF b = box.adjusted(0, box.height() * 0.04, 0, -box.height() * 0.04);
    const qreal eaves = b.top() + b.height() * 0.42;
    return polygonShape(
        {{b.left(), eaves}, {b.center().x(), b.top()}, {b.right(), eaves}, b.bottomRight(), b.bottomLeft()});
}

constexpr auto nodeKindStyleTable = std::to_array<NodeKindStyle>({
    {.kind = lab::NodeKind::Target,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Target"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Targets"),
        .shape = circleShape,
        .settingsHint = QT_TRANSLATE_NOOP(
            "KindLabel", "Here you set what %1 answers to a scrape, and how fast. It has no configuration files.")},
    {.kind = lab::NodeKind::Store,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Store"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Stores"),
        .shape = cylinderShape,
        .settingsHint = QT_TRANSLATE_NOOP(
            "KindLabel", "Here you set how %1 handles samples from two replicas. It has no file that you can edit.")},
    {.kind = lab::NodeKind::Prometheus,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Prometheus"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Prometheus"),
        .shape = hexagonShape},
    {.kind = lab::NodeKind::Balancer,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Balancer"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Balancers"),
        .shape = rhombusShape,
        .settingsHint = QT_TRANSLATE_NOOP("KindLabel",
            "Here you choose the servers to which %1 distributes requests. It has no configuration files.")},
    {.kind = lab::NodeKind::Alertmanager,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Alertmanager"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Alertmanagers"),
        .shape = roundedSquareShape},
    {.kind = lab::NodeKind::Receiver,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Receiver"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Receivers"),
        .shape = houseShape,
        .settingsHint = QT_TRANSLATE_NOOP("KindLabel",
            "Here you set what %1 answers to a notification, and how fast. It has no configuration files.")},
    {.kind = lab::NodeKind::Kubernetes,
        .label = QT_TRANSLATE_NOOP("KindLabel", "Model of Kubernetes"),
        .pluralLabel = QT_TRANSLATE_NOOP("KindLabel", "Kubernetes"),
        .shape = heptagonShape},
});

} // namespace

std::span<const NodeKindStyle> nodeKindStyles() { return nodeKindStyleTable; }

const NodeKindStyle& nodeKindStyle(lab::NodeKind kind)
{
    const auto* const found = std::ranges::find(nodeKindStyleTable, kind, &NodeKindStyle::kind);
    return found == nodeKindStyleTable.end() ? nodeKindStyleTable.front() : *found;
}

} // namespace halab::app
