#include "gui/workspace/panes/edge_tab.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

namespace halab::app {

EdgeTab::EdgeTab(QWidget* parent)
    : QToolButton(parent)
{
    setCheckable(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
}

QSize EdgeTab::sizeHint() const { return {2 * Theme::letter() + 4, 10 * Theme::letter()}; }

QSize EdgeTab::minimumSizeHint() const { return {sizeHint().width(), 3 * Theme::letter()}; }

void EdgeTab::paintEvent(QPaintEvent*)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), isChecked() || underMouse() ? colors.accentSoft : colors.panel);
    painter.fillRect(QRect(0, 0, 1, height()), colors.hairline);
    const int fontHeight = Theme::letter();
    const QRectF arrow((width() - fontHeight) / 2.0, fontHeight, fontHeight, fontHeight);
    painter.save();
    if (isChecked()) { // while open, the arrow points in the direction of closing
        painter.translate(arrow.center());
        painter.rotate(180);
        painter.translate(-arrow.center());
    }
    drawSymbol(painter, arrow, Symbol::Back, colors.muted);
    painter.restore();

    painter.save();
    painter.setFont(Theme::font(1.0, QFont::DemiBold));
    painter.setPen(colors.text);
    const int top = 3 * fontHeight;
    painter.translate(width(), top);
    painter.rotate(90);
    const QRect line(0, 0, std::max(0, height() - top - fontHeight), width());
    painter.drawText(
        line, Qt::AlignLeft | Qt::AlignVCenter, painter.fontMetrics().elidedText(text(), Qt::ElideRight, line.width()));
    painter.restore();
    if (hasFocus()) {
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
    }
}

} // namespace halab::app
