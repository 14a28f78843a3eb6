#include "gui/kit/widgets/row_frame.h"

#include "gui/kit/theme/theme.h"

namespace halab::app {

namespace {

    constexpr qreal rowRadius = 6;

} // namespace

void paintRowFrame(QPainter& painter, const QWidget& row, bool isLit)
{
    const auto& colors = Theme::instance().colors();
    if (isLit) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.accentSoft);
        painter.drawRoundedRect(row.rect(), rowRadius, rowRadius);
    }
    if (row.hasFocus()) {
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(row.rect()).adjusted(1, 1, -1, -1), rowRadius, rowRadius);
    }
}

} // namespace halab::app
