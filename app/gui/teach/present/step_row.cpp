#include "gui/teach/present/step_row.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// Sizes as multiples of the font's pixel size.
constexpr qreal stepCircleSize = 1.45, stepTitleGap = 0.65, dotPitch = 1.0, dotDiameter = 0.42, stepSpacingMin = 1.6;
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

void StepRow::setProgress(const Progress& progress)
{
    if (progress == m_progress)
        return;
    m_progress = progress;
    update();
}

void StepRow::setFontPixelSize(int pixels)
{
    m_fontPixelSize = pixels;
    update();
}

qreal StepRow::widthOf(int step, bool showsTitle) const
{
    qreal sum = stepCircleSize * m_fontPixelSize;
    const bool isCurrent = step == m_progress.currentStep;
    if (showsTitle)
        sum += stepTitleGap * m_fontPixelSize +
            QFontMetricsF(stepFont(m_fontPixelSize, isCurrent)).horizontalAdvance(m_progress.stepTitles[step]);
    if (isCurrent)
        sum += (std::min(dotsMax, m_progress.momentCount) + 1) * dotPitch * m_fontPixelSize;
    return sum;
}

void StepRow::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), colors.panel);
    const int count = int(m_progress.stepTitles.size());
    if (count == 0)
        return;
    const auto totalWidth = [&](bool showsAllTitles) {
        qreal sum = 0;
        for (int i = 0; i < count; ++i)
            sum += widthOf(i, showsAllTitles || i == m_progress.currentStep);
        return sum;
    };
    // If space is short, only the current step shows its title.
    const bool showsAllTitles = totalWidth(true) + (count - 1) * stepSpacingMin * m_fontPixelSize <= width();
    const qreal space = count > 1 ? std::max(0.0, (width() - totalWidth(showsAllTitles)) / (count - 1)) : 0;
    qreal left = 0;
    for (int i = 0; i < count; ++i) {
        const bool showsTitle = showsAllTitles || i == m_progress.currentStep;
        paintStep(painter, i, left, showsTitle);
        left += widthOf(i, showsTitle) + std::min(space, width() / 3.0);
    }
}

void StepRow::paintStep(QPainter& painter, int step, qreal left, bool showsTitle) const
{
    const auto& colors = Theme::instance().colors();
    const bool isDone = step < m_progress.currentStep, isCurrent = step == m_progress.currentStep;
    const qreal side = stepCircleSize * m_fontPixelSize;
    const QRectF ring(left, (height() - side) / 2, side, side);
    painter.setPen(isDone || isCurrent ? QPen(Qt::NoPen) : QPen(colors.hairline, 2));
    painter.setBrush(isDone ? colors.ok : isCurrent ? colors.accent : colors.panel);
    painter.drawEllipse(ring.adjusted(1, 1, -1, -1));
    const qreal inset = side * 0.24;
    if (isDone) {
        drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset), Symbol::Check, colors.panel);
    } else {
        auto font = stepFont(int(m_fontPixelSize * 0.78), true);
        painter.setFont(font);
        painter.setPen(isCurrent ? colors.onAccent : colors.muted);
        painter.drawText(ring, Qt::AlignCenter, QString::number(step + 1));
    }
    qreal right = ring.right();
    if (showsTitle) {
        const auto font = stepFont(m_fontPixelSize, isCurrent);
        const qreal titleWidth = QFontMetricsF(font).horizontalAdvance(m_progress.stepTitles[step]);
        painter.setFont(font);
        painter.setPen(isCurrent ? colors.text : colors.muted);
        const QRectF name(right + stepTitleGap * m_fontPixelSize, 0, titleWidth + 2, height());
        painter.drawText(name, Qt::AlignLeft | Qt::AlignVCenter, m_progress.stepTitles[step]);
        right = name.right();
    }
    if (isCurrent)
        paintDots(painter, right + dotPitch * m_fontPixelSize);
}

/// Paints one dot per pause point reached in this step, for at most the last dotsMax points. The dot of the displayed
/// point is larger. A pale dot at the end indicates that more will follow.
void StepRow::paintDots(QPainter& painter, qreal left) const
{
    const auto& colors = Theme::instance().colors();
    const int first = std::max(0, m_progress.momentCount - dotsMax);
    for (int i = first; i < m_progress.momentCount + int(m_progress.expectsMoreMoments); ++i) {
        const bool isShown = i + 1 == m_progress.momentNumber, isAhead = i >= m_progress.momentCount;
        const qreal side = dotDiameter * m_fontPixelSize * (isShown ? 1.4 : 1);
        painter.setPen(Qt::NoPen);
        painter.setBrush(isAhead ? colors.hairline : colors.accent);
        painter.drawEllipse(
            QPointF(left + (i - first) * dotPitch * 0.85 * m_fontPixelSize, height() / 2.0), side / 2, side / 2);
    }
}

} // namespace halab::app
