#include "gui/inspector/figures/cost_chart.h"

#include "gui/inspector/query/chart_scale.h"
#include "gui/inspector/query/query_range.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

CostChart::CostChart(QWidget* parent)
    : LabChart(parent)
{
    setObjectName(QStringLiteral("costChart"));
    setAccessibleName(tr("Chart of the samples that each server scrapes"));
}

QColor CostChart::colorOf(int server)
{
    const auto& lines = Theme::instance().colors().lines;
    return lines[server % lines.size()];
}

void CostChart::show(const ScrapeCost& cost, Time labStart)
{
    // Keep the same time selected while the bars scroll.
    if (m_read >= 0 && cost.bar > Duration{} && !isZero(m_cost.from))
        m_read -= int(std::lround(seconds(cost.from - m_cost.from) / seconds(cost.bar)));
    m_cost = cost;
    m_labStart = labStart;
    if (m_read >= bars())
        m_read = -1;
    describe();
    invalidate();
}

void CostChart::describe()
{
    setAccessibleDescription(m_read < 0 ? m_cost.summary() : tr("%1 samples per second").arg(readingText(m_read)));
}

double CostChart::sumOf(int bar) const
{
    double sum = 0;
    for (const auto& rates : m_cost.rates)
        sum += rates[bar];
    return sum;
}

double CostChart::timeOf(double bar) const
{
    return seconds(m_cost.from.time_since_epoch()) + (bar * seconds(m_cost.bar));
}

QPointF CostChart::positionOf(double bar, double value) const { return placeOf({bar - 0.5, value}); }

void CostChart::draw(ChartContents& chart)
{
    const QFontMetrics metrics(Theme::font(0.86));
    double most = 0;
    for (int bar = 0; bar < bars(); ++bar)
        most = std::max(most, sumOf(bar));
    for (int server = 0; server < m_cost.rates.size(); ++server)
        chart.bars.append({.values = m_cost.rates[server], .color = colorOf(server)});
    const auto values = valueTicks(0, std::max(1.0, most), std::max(2, int(height() / (metrics.height() * 2.8))));
    const double step = values.size() > 1 ? values[1] - values[0] : 1;
    chart.up = {.low = 0,
        .high = std::max(1.0, most * 1.25), // Leave space for the load factors above the bars.
        .ticks = textsAt(values, [step](double value) { return tickText(value, step); })};
    chart.across = {.low = -0.5, .high = std::max(1, bars()) - 0.5};
    if (bars() == 0)
        return;
    const int wide = metrics.horizontalAdvance(QStringLiteral("00:00")) + 18;
    const double bar = seconds(m_cost.bar), origin = seconds(m_labStart.time_since_epoch()) - timeOf(0);
    auto moments = timeTicks(0, bar * bars(), origin, std::max(1, width() / wide - 1));
    for (auto& moment : moments)
        moment = (moment / bar) - 0.5;
    chart.across.ticks = textsAt(moments, [this](double at) { return momentText(timeOf(at + 0.5), m_labStart); });
}

/// Labels each run of equal bars with its load as a multiple of one server's, such as "2×".
void CostChart::paintFactors(QPainter& painter) const
{
    const double one = m_cost.one.samples;
    if (one <= 0 || m_cost.servers.size() < 2)
        return;
    painter.setFont(Theme::font(0.92, QFont::DemiBold));
    const QFontMetricsF metrics(painter.font());
    const auto factorOf = [&](int bar) { return std::round(sumOf(bar) / one * 10) / 10; };
    for (int from = 0; from < bars();) {
        int to = from + 1;
        while (to < bars() && factorOf(to) == factorOf(from))
            ++to;
        const auto text = QStringLiteral("%1×").arg(decimalText(factorOf(from)));
        const auto left = positionOf(from, sumOf(from)), right = positionOf(to, sumOf(from));
        const bool isWhole =
            // A fractional factor means that a server started or stopped.
            factorOf(from) > 1.5 && factorOf(from) == std::round(factorOf(from));
        if (isWhole && right.x() - left.x() >= metrics.horizontalAdvance(text)) {
            painter.setPen(Theme::instance().colors().text);
            painter.drawText(QRectF(left.x(), left.y() - metrics.height() - 2, right.x() - left.x(), metrics.height()),
                Qt::AlignCenter, text);
        }
        from = to;
    }
}

void CostChart::paintAbsences(QPainter& painter) const
{
    painter.setFont(Theme::font(0.9, QFont::DemiBold));
    const QFontMetricsF metrics(painter.font());
    for (const auto& absence : m_cost.absences) {
        const double from = std::max(0.0, absence.from), to = std::min(double(bars()), absence.to);
        const auto text =
            tr("%1\ndown for %2").arg(shownLine(m_cost.servers[absence.server]), spanText(absence.seconds));
        double left = 0;
        for (int bar = int(from); bar < std::min(bars(), int(std::ceil(to))); ++bar)
            left = std::max(left, m_cost.rates.isEmpty() ? 0 : sumOf(bar) < m_cost.one.samples * 1.05 ? sumOf(bar) : 0);
        const auto begin = positionOf(from, left), end = positionOf(to, left);
        const QRectF need = metrics.boundingRect(QRectF(0, 0, 1000, 1000), Qt::AlignCenter, text);
        if (end.x() - begin.x() < need.width() || begin.y() - need.height() < plotArea().top())
            continue; // No space; the table also shows the gap.
        painter.setPen(Theme::instance().colors().muted);
        painter.drawText(QRectF(begin.x(), begin.y() - need.height() - 4, end.x() - begin.x(), need.height()),
            Qt::AlignCenter, text);
    }
}

void CostChart::paintOver(QPainter& painter)
{
    paintFactors(painter);
    paintAbsences(painter);
    if (m_read < 0)
        return;
    const auto& colors = Theme::instance().colors();
    const auto plot = plotArea();
    const auto left = positionOf(m_read, 0), right = positionOf(m_read + 1, 0);
    painter.setPen(QPen(colors.text, 1.2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(QPointF(left.x(), positionOf(m_read, sumOf(m_read)).y()), right));
    paintNote(painter, {right.x(), plot.top() + 2}, readingText(m_read), colors.hairline);
}

QString CostChart::readingText(int bar) const
{
    QStringList parts{momentText(timeOf(bar), m_labStart, m_cost.bar < std::chrono::seconds{1})};
    for (int server = 0; server < m_cost.servers.size(); ++server)
        parts << QStringLiteral("%1 %2")
                     .arg(shownLine(m_cost.servers[server]))
                     .arg(std::lround(m_cost.rates[server][bar]));
    return parts.join(QStringLiteral("  "));
}

void CostChart::read(int bar)
{
    if (bar == m_read || bar >= bars())
        return;
    m_read = bar;
    describe();
    update();
}

void CostChart::mouseMoveEvent(QMouseEvent* event)
{
    settle();
    const auto plot = plotArea();
    if (!plot.contains(event->position()) || bars() == 0)
        return read(-1);
    read(std::clamp(int((event->position().x() - plot.left()) / plot.width() * bars()), 0, bars() - 1));
}

void CostChart::leaveEvent(QEvent*)
{
    if (!hasFocus())
        read(-1);
}

void CostChart::focusOutEvent(QFocusEvent* event)
{
    LabChart::focusOutEvent(event);
    read(-1);
}

void CostChart::keyPressEvent(QKeyEvent* event)
{
    const int last = bars() - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return read(m_read < 0 ? last : std::max(0, m_read - 1));
    case Qt::Key_Right:
        return read(m_read < 0 ? last : std::min(last, m_read + 1));
    case Qt::Key_Home:
        return read(std::min(0, last));
    case Qt::Key_End:
        return read(last);
    default:
        event->ignore(); // Let the window handle it.
    }
}

} // namespace halab::app
