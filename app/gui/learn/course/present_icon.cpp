#include "gui/learn/course/present_icon.h"

#include "gui/kit/platform/capabilities.h"

#include <QPainter>
#include <QPixmap>

namespace halab::app {

QIcon presentIcon(const QColor& color)
{
    constexpr int side = 16, scale = 4;
    QPixmap pixmap(side * scale, side * scale);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(scale, scale);
    painter.setPen(QPen(color, 1.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawRoundedRect(QRectF(1.5, 1.5, 13, 9), 1, 1);
    painter.drawPolyline(QPolygonF({QPointF(5, 14.5), QPointF(8, 10.5), QPointF(11, 14.5)}));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({QPointF(6.5, 3.8), QPointF(10.4, 6), QPointF(6.5, 8.2)}));
    painter.end();
    return {pixmap};
}

QString presentShortcutText() { return hasCapability(Capability::Windows) ? QStringLiteral("F5") : QString(); }

} // namespace halab::app
