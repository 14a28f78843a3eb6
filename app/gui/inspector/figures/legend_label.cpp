#include "gui/inspector/figures/legend_label.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QPainter>

namespace halab::app {

LegendLabel::LegendLabel(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void LegendLabel::show(Swatch swatch, const QColor& color, const QString& text)
{
    m_swatch = swatch;
    m_color = color;
    m_text = sanitizeLine(text);
    setAccessibleName(m_text);
    updateGeometry();
    update();
}

int LegendLabel::swatchWidth() const { return m_swatch == Swatch::Square ? Theme::letter() : 2 * Theme::letter(); }

QSize LegendLabel::sizeHint() const
{
    const QFontMetrics metrics(Theme::font(0.92));
    return {swatchWidth() + 6 + metrics.horizontalAdvance(m_text) + 2, metrics.height() + 2};
}

void LegendLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double middle = height() / 2.0, length = swatchWidth();
    if (m_swatch == Swatch::Line || m_swatch == Swatch::DashedLine) {
        painter.setPen(QPen(m_color, 2.2, m_swatch == Swatch::Line ? Qt::SolidLine : Qt::DashLine));
        painter.drawLine(QPointF(1, middle), QPointF(length - 1, middle));
    } else {
        const double side = Theme::letter() * 0.85;
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_color);
        painter.drawRoundedRect(QRectF(0, middle - (side / 2), m_swatch == Swatch::Square ? side : length, side), 3, 3);
    }
    painter.setPen(Theme::instance().colors().muted);
    painter.setFont(Theme::font(0.92));
    painter.drawText(rect().adjusted(int(length) + 6, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, m_text);
}

} // namespace halab::app
