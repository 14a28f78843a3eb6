#include "gui/operate/cluster/kind_label.h"

#include "gui/kit/theme/kind_looks.h"

#include <QGuiApplication>

namespace halab::app {

QString kindText(lab::NodeKind kind) { return QCoreApplication::translate("KindLabel", lookOf(kind).label); }
QString kindsText(lab::NodeKind kind) { return QCoreApplication::translate("KindLabel", lookOf(kind).several); }

namespace {

/// Calls `draw` on a transparent square pixmap at the device pixel ratio.
template <class Draw> QPixmap drawnPixmap(int side, const Draw& draw)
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

QPixmap kindPixmap(lab::NodeKind kind, int side)
{
    return drawnPixmap(side, [&](QPainter& painter) {
        drawNodeShape(painter, {1.5, 1.5, side - 3.0, side - 3.0}, kind, lab::NodeState::Running);
    });
}

QPixmap symbolPixmap(Symbol symbol, const QColor& color, int side)
{
    return drawnPixmap(side, [&](QPainter& painter) { drawSymbol(painter, QRectF(0, 0, side, side), symbol, color); });
}

} // namespace halab::app
