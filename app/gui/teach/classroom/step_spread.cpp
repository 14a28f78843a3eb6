#include "gui/teach/classroom/step_spread.h"

#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace halab::app {

StepSpread::StepSpread(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QSize StepSpread::sizeHint() const { return {200, int(2.7 * Theme::letter())}; }

void StepSpread::set(const QStringList& steps, const QList<int>& seats)
{
    if (steps == m_steps && seats == m_seats)
        return;
    m_steps = steps;
    m_seats = seats;
    QStringList spoken;
    for (int i = 0; i < steps.size(); ++i)
        spoken << QStringLiteral("%1: %2").arg(steps[i]).arg(seats.value(i));
    setAccessibleName(tr("Seats by step: %1").arg(spoken.join(QStringLiteral(", "))));
    setToolTip(spoken.join(u'\n'));
    update();
}

void StepSpread::paintEvent(QPaintEvent* /*event*/)
{
    if (m_steps.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    const int count = int(m_steps.size()), all = std::accumulate(m_seats.begin(), m_seats.end(), 0);
    constexpr qreal gap = 4;
    const qreal letter = Theme::letter();
    // Each segment gets enough space for its number. The rest is divided in proportion to the counts.
    const qreal least = std::min(5 * letter, width() / (2.0 * count));
    const qreal shared = std::max(0.0, width() - gap * (count - 1) - least * count);
    const QFont bold = Theme::font(0.95, QFont::DemiBold), plain = Theme::font(0.95);
    const QFontMetricsF boldMetrics(bold), metrics(plain);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    qreal left = 0;
    for (int i = 0; i < count; ++i) {
        const int seats = m_seats.value(i);
        const qreal wide = least + (all > 0 ? shared * seats / all : shared / count);
        painter.setPen(Qt::NoPen);
        painter.setBrush(seats == 0 ? colors.hairline : i + 1 == count ? colors.ok : colors.accent);
        painter.drawRoundedRect(QRectF(left, 1, wide, letter * 0.5), 3, 3);
        const QRectF words(left, letter * 0.9, wide, boldMetrics.height());
        const auto number = QString::number(seats);
        painter.setFont(bold);
        painter.setPen(colors.text);
        painter.drawText(words, Qt::AlignLeft | Qt::AlignVCenter, number);
        const qreal behind = boldMetrics.horizontalAdvance(number) + letter * 0.35;
        painter.setFont(plain);
        painter.setPen(colors.muted);
        painter.drawText(words.adjusted(behind, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
            metrics.elidedText(m_steps[i], Qt::ElideRight, wide - behind));
        left += wide + gap;
    }
}

} // namespace halab::app
