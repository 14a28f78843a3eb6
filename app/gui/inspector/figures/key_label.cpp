#include "gui/inspector/figures/key_label.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"

#include <QPainter>

namespace halab::app {

KeyLabel::KeyLabel(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void KeyLabel::show(Sign sign, const QColor& color, const QString& text)
{
    m_sign = sign;
    m_color = color;
    m_text = shownLine(text);
    setAccessibleName(m_text);
    updateGeometry();
    update();
}

int KeyLabel::signWidth() const { return m_sign == Sign::Block ? Theme::letter() : 2 * Theme::letter(); }

QSize KeyLabel::sizeHint() const
{
    const QFontMetrics metrics(Theme::font(0.92));
    return {signWidth() + 6 + metrics.horizontalAdvance(m_text) + 2, metrics.height() + 2};
}

void KeyLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double middle = height() / 2.0, wide = signWidth();
    if (m_sign == Sign::Line || m_sign == Sign::Dashes) {
        painter.setPen(QPen(m_color, 2.2, m_sign == Sign::Line ? Qt::SolidLine : Qt::DashLine));
        painter.drawLine(QPointF(1, middle), QPointF(wide - 1, middle));
    } else {
        const double side = Theme::letter() * 0.85;
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_color);
        painter.drawRoundedRect(QRectF(0, middle - (side / 2), m_sign == Sign::Block ? side : wide, side), 3, 3);
    }
    painter.setPen(Theme::instance().colors().muted);
    painter.setFont(Theme::font(0.92));
    painter.drawText(rect().adjusted(int(wide) + 6, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, m_text);
}

} // namespace halab::app
