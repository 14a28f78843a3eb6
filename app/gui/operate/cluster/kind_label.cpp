#include "gui/operate/cluster/kind_label.h"

#include "gui/kit/theme/node_kind_styles.h"

#include <QGuiApplication>

namespace halab::app {

QString nodeKindLabel(lab::NodeKind kind)
{
    return QCoreApplication::translate("KindLabel", nodeKindStyle(kind).label);
}
QString nodeKindPluralLabel(lab::NodeKind kind)
{
    return QCoreApplication::translate("KindLabel", nodeKindStyle(kind).pluralLabel);
}

namespace {

/// Calls `draw` on a transparent square pixmap at the device pixel ratio.
template <class Draw> QPixmap renderPixmap(int side, const Draw& draw)
{
    const qreal ratio = qApp->devicePixelRatio();
    QPixmap pixmap(QSize(side, side) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    draw(painter);
    return pixmap;
}

} // namespace

QPixmap nodeKindPixmap(lab::NodeKind kind, int side)
{
    return renderPixmap(side, [&](QPainter& painter) {
        drawNodeShape(painter, {1.5, 1.5, side - 3.0, side - 3.0}, kind, lab::NodeState::Running);
    });
}

QPixmap symbolPixmap(Symbol symbol, const QColor& color, int side)
{
    return renderPixmap(side, [&](QPainter& painter) { drawSymbol(painter, QRectF(0, 0, side, side), symbol, color); });
}

} // namespace halab::app
