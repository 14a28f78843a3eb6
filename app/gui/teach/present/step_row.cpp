#include "gui/teach/present/step_row.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// Sizes as multiples of the font's pixel size.
constexpr qreal circle = 1.45, gap = 0.65, dotPitch = 1.0, dotSide = 0.42, between = 1.6;
constexpr int dotsMax = 8;

QFont stepFont(int pixels, bool isCurrent)
{
    auto font = Theme::font(1, isCurrent ? QFont::DemiBold : QFont::Normal);
    font.setPixelSize(std::max(8, pixels));
    return font;
}

} // namespace

StepRow::StepRow(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void StepRow::setPlace(const Place& place)
{
    if (place == m_place)
        return;
    m_place = place;
    update();
}

void StepRow::setLetters(int pixels)
{
    m_pixels = pixels;
    update();
}

qreal StepRow::widthOf(int step, bool isNamed) const
{
    qreal wide = circle * m_pixels;
    const bool isCurrent = step == m_place.step;
    if (isNamed)
        wide += gap * m_pixels + QFontMetricsF(stepFont(m_pixels, isCurrent)).horizontalAdvance(m_place.steps[step]);
    if (isCurrent)
        wide += (std::min(dotsMax, m_place.moments) + 1) * dotPitch * m_pixels;
    return wide;
}

void StepRow::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), colors.panel);
    const int count = int(m_place.steps.size());
    if (count == 0)
        return;
    const auto whole = [&](bool allNamed) {
        qreal wide = 0;
        for (int i = 0; i < count; ++i)
            wide += widthOf(i, allNamed || i == m_place.step);
        return wide;
    };
    // If space is short, only the current step shows its title.
    const bool allNamed = whole(true) + (count - 1) * between * m_pixels <= width();
    const qreal space = count > 1 ? std::max(0.0, (width() - whole(allNamed)) / (count - 1)) : 0;
    qreal left = 0;
    for (int i = 0; i < count; ++i) {
        const bool isNamed = allNamed || i == m_place.step;
        paintStep(painter, i, left, isNamed);
        left += widthOf(i, isNamed) + std::min(space, width() / 3.0);
    }
}

void StepRow::paintStep(QPainter& painter, int step, qreal left, bool isNamed) const
{
    const auto& colors = Theme::instance().colors();
    const bool isDone = step < m_place.step, isCurrent = step == m_place.step;
    const qreal side = circle * m_pixels;
    const QRectF ring(left, (height() - side) / 2, side, side);
    painter.setPen(isDone || isCurrent ? QPen(Qt::NoPen) : QPen(colors.hairline, 2));
    painter.setBrush(isDone ? colors.ok : isCurrent ? colors.accent : colors.panel);
    painter.drawEllipse(ring.adjusted(1, 1, -1, -1));
    const qreal inset = side * 0.24;
    if (isDone) {
        drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset), Symbol::Check, colors.panel);
    } else {
        auto font = stepFont(int(m_pixels * 0.78), true);
        painter.setFont(font);
        painter.setPen(isCurrent ? colors.onAccent : colors.muted);
        painter.drawText(ring, Qt::AlignCenter, QString::number(step + 1));
    }
    qreal right = ring.right();
    if (isNamed) {
        const auto font = stepFont(m_pixels, isCurrent);
        const qreal wide = QFontMetricsF(font).horizontalAdvance(m_place.steps[step]);
        painter.setFont(font);
        painter.setPen(isCurrent ? colors.text : colors.muted);
        const QRectF name(right + gap * m_pixels, 0, wide + 2, height());
        painter.drawText(name, Qt::AlignLeft | Qt::AlignVCenter, m_place.steps[step]);
        right = name.right();
    }
    if (isCurrent)
        paintDots(painter, right + dotPitch * m_pixels);
}

/// Paints a dot for each moment so far, enlarging the displayed one. A pale dot at the end indicates that more will
/// follow.
void StepRow::paintDots(QPainter& painter, qreal left) const
{
    const auto& colors = Theme::instance().colors();
    const int first = std::max(0, m_place.moments - dotsMax);
    for (int i = first; i < m_place.moments + int(m_place.isOpen); ++i) {
        const bool isShown = i + 1 == m_place.moment, isAhead = i >= m_place.moments;
        const qreal side = dotSide * m_pixels * (isShown ? 1.4 : 1);
        painter.setPen(Qt::NoPen);
        painter.setBrush(isAhead ? colors.hairline : colors.accent);
        painter.drawEllipse(
            QPointF(left + (i - first) * dotPitch * 0.85 * m_pixels, height() / 2.0), side / 2, side / 2);
    }
}

} // namespace halab::app
