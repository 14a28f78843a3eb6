#include "gui/teach/classroom/seats/step_distribution_bar.h"

#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace halab::app {

StepDistributionBar::StepDistributionBar(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QSize StepDistributionBar::sizeHint() const { return {200, int(2.7 * Theme::letter())}; }

void StepDistributionBar::setCounts(const QStringList& steps, const QList<int>& counts)
{
    if (steps == m_steps && counts == m_counts)
        return;
    m_steps = steps;
    m_counts = counts;
    QStringList descriptions;
    for (int i = 0; i < steps.size(); ++i)
        descriptions << QStringLiteral("%1: %2").arg(steps[i]).arg(counts.value(i));
    setAccessibleName(tr("Seats by step: %1").arg(descriptions.join(QStringLiteral(", "))));
    setToolTip(descriptions.join(u'\n'));
    update();
}

void StepDistributionBar::paintEvent(QPaintEvent* /*event*/)
{
    if (m_steps.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    const int count = int(m_steps.size()), total = std::accumulate(m_counts.begin(), m_counts.end(), 0);
    constexpr qreal gap = 4;
    const qreal charSize = Theme::letter();
    // Each segment gets enough space for its number. The rest is divided in proportion to the counts.
    const qreal segmentWidthMin = std::min(5 * charSize, width() / (2.0 * count));
    const qreal shared = std::max(0.0, width() - gap * (count - 1) - segmentWidthMin * count);
    const QFont bold = Theme::font(0.95, QFont::DemiBold), plain = Theme::font(0.95);
    const QFontMetricsF boldMetrics(bold), metrics(plain);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    qreal left = 0;
    for (int i = 0; i < count; ++i) {
        const int seats = m_counts.value(i);
        const qreal segmentWidth = segmentWidthMin + (total > 0 ? shared * seats / total : shared / count);
        painter.setPen(Qt::NoPen);
        painter.setBrush(seats == 0 ? colors.hairline : i + 1 == count ? colors.ok : colors.accent);
        painter.drawRoundedRect(QRectF(left, 1, segmentWidth, charSize * 0.5), 3, 3);
        const QRectF textRect(left, charSize * 0.9, segmentWidth, boldMetrics.height());
        const auto number = QString::number(seats);
        painter.setFont(bold);
        painter.setPen(colors.text);
        painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, number);
        const qreal titleOffset = boldMetrics.horizontalAdvance(number) + charSize * 0.35;
        painter.setFont(plain);
        painter.setPen(colors.muted);
        painter.drawText(textRect.adjusted(titleOffset, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
            metrics.elidedText(m_steps[i], Qt::ElideRight, segmentWidth - titleOffset));
        left += segmentWidth + gap;
    }
}

} // namespace halab::app
