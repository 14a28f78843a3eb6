#include "gui/inspector/figures/cost_chart.h"

#include "common/lab_time.h"
#include "gui/inspector/query/chart_scale.h"
#include "gui/inspector/query/query_range.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/state_painting.h"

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

void CostChart::show(const ScrapeCost& cost, Time labStart)
{
    // Keep the same time selected while the bars scroll.
    if (m_selectedBar >= 0 && cost.barDuration > Duration{} && !isZero(m_cost.from))
        m_selectedBar -= int(std::lround(seconds(cost.from - m_cost.from) / seconds(cost.barDuration)));
    m_cost = cost;
    m_labStart = labStart;
    if (m_selectedBar >= barCount())
        m_selectedBar = -1;
    updateAccessibleDescription();
    invalidate();
}

void CostChart::updateAccessibleDescription()
{
    setAccessibleDescription(
        m_selectedBar < 0 ? m_cost.summary() : tr("%1 samples per second").arg(barReadoutText(m_selectedBar)));
}

double CostChart::barTotal(int bar) const
{
    double sum = 0;
    for (const auto& rates : m_cost.rates)
        sum += rates[bar];
    return sum;
}

double CostChart::barStartTime(double bar) const
{
    return seconds(m_cost.from.time_since_epoch()) + (bar * seconds(m_cost.barDuration));
}

QPointF CostChart::positionOf(double bar, double value) const { return valueToPixel({bar - 0.5, value}); }

void CostChart::draw(ChartContents& chart)
{
    const QFontMetrics metrics(Theme::font(0.86));
    double highest = 0;
    for (int bar = 0; bar < barCount(); ++bar)
        highest = std::max(highest, barTotal(bar));
    for (int server = 0; server < m_cost.rates.size(); ++server)
        chart.bars.append({.values = m_cost.rates[server], .color = serverColor(server)});
    const auto values = valueTicks(0, std::max(1.0, highest), std::max(2, int(height() / (metrics.height() * 2.8))));
    const double step = values.size() > 1 ? values[1] - values[0] : 1;
    chart.yAxis = {.low = 0,
        .high = std::max(1.0, highest * 1.25), // Leave space for the load factors above the bars.
        .ticks = labelTicks(values, [step](double value) { return tickText(value, step); })};
    chart.xAxis = {.low = -0.5, .high = std::max(1, barCount()) - 0.5};
    if (barCount() == 0)
        return;
    const int labelWidth = metrics.horizontalAdvance(QStringLiteral("00:00")) + 18;
    const double bar = seconds(m_cost.barDuration), origin = seconds(m_labStart.time_since_epoch()) - barStartTime(0);
    auto moments = timeTicks(0, bar * barCount(), origin, std::max(1, width() / labelWidth - 1));
    for (auto& moment : moments)
        moment = (moment / bar) - 0.5;
    chart.xAxis.ticks =
        labelTicks(moments, [this](double at) { return momentText(barStartTime(at + 0.5), m_labStart); });
}

/// Labels each group of adjacent, equally tall bars with a factor such as "2×": the total scrape load divided by one
/// server's load. Only whole factors of 2 or more are shown.
void CostChart::paintLoadFactors(QPainter& painter) const
{
    const double singleServerRate = m_cost.single.samples;
    if (singleServerRate <= 0 || m_cost.servers.size() < 2)
        return;
    painter.setFont(Theme::font(0.92, QFont::DemiBold));
    const QFontMetricsF metrics(painter.font());
    const auto factorOf = [&](int bar) { return std::round(barTotal(bar) / singleServerRate * 10) / 10; };
    for (int from = 0; from < barCount();) {
        int to = from + 1;
        while (to < barCount() && factorOf(to) == factorOf(from))
            ++to;
        const auto text = QStringLiteral("%1×").arg(decimalText(factorOf(from)));
        const auto left = positionOf(from, barTotal(from)), right = positionOf(to, barTotal(from));
        const bool isIntegerFactor =
            // A fractional factor means that a server started or stopped.
            factorOf(from) > 1.5 && factorOf(from) == std::round(factorOf(from));
        if (isIntegerFactor && right.x() - left.x() >= metrics.horizontalAdvance(text)) {
            painter.setPen(Theme::instance().colors().text);
            painter.drawText(QRectF(left.x(), left.y() - metrics.height() - 2, right.x() - left.x(), metrics.height()),
                Qt::AlignCenter, text);
        }
        from = to;
    }
}

void CostChart::paintOutages(QPainter& painter) const
{
    painter.setFont(Theme::font(0.9, QFont::DemiBold));
    const QFontMetricsF metrics(painter.font());
    for (const auto& outage : m_cost.outages) {
        const double from = std::max(0.0, outage.from), to = std::min(double(barCount()), outage.to);
        const auto text =
            tr("%1\ndown for %2").arg(sanitizeLine(m_cost.servers[outage.server]), spanText(outage.seconds));
        double remainingRate = 0;
        for (int bar = int(from); bar < std::min(barCount(), int(std::ceil(to))); ++bar)
            remainingRate = std::max(remainingRate,
                m_cost.rates.isEmpty()                             ? 0
                    : barTotal(bar) < m_cost.single.samples * 1.05 ? barTotal(bar)
                                                                   : 0);
        const auto begin = positionOf(from, remainingRate), end = positionOf(to, remainingRate);
        const QRectF textBounds = metrics.boundingRect(QRectF(0, 0, 1000, 1000), Qt::AlignCenter, text);
        if (end.x() - begin.x() < textBounds.width() || begin.y() - textBounds.height() < plotArea().top())
            continue; // No space; the table also shows the gap.
        painter.setPen(Theme::instance().colors().muted);
        painter.drawText(
            QRectF(begin.x(), begin.y() - textBounds.height() - 4, end.x() - begin.x(), textBounds.height()),
            Qt::AlignCenter, text);
    }
}

void CostChart::paintOver(QPainter& painter)
{
    paintLoadFactors(painter);
    paintOutages(painter);
    if (m_selectedBar < 0)
        return;
    const auto& colors = Theme::instance().colors();
    const auto plot = plotArea();
    const auto left = positionOf(m_selectedBar, 0), right = positionOf(m_selectedBar + 1, 0);
    painter.setPen(QPen(colors.text, 1.2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(QPointF(left.x(), positionOf(m_selectedBar, barTotal(m_selectedBar)).y()), right));
    paintNote(painter, {right.x(), plot.top() + 2}, barReadoutText(m_selectedBar), colors.hairline);
}

QString CostChart::barReadoutText(int bar) const
{
    QStringList parts{momentText(barStartTime(bar), m_labStart, m_cost.barDuration < std::chrono::seconds{1})};
    for (int server = 0; server < m_cost.servers.size(); ++server)
        parts << QStringLiteral("%1 %2")
                     .arg(sanitizeLine(m_cost.servers[server]))
                     .arg(std::lround(m_cost.rates[server][bar]));
    return parts.join(QStringLiteral("  "));
}

void CostChart::selectBar(int bar)
{
    if (bar == m_selectedBar || bar >= barCount())
        return;
    m_selectedBar = bar;
    updateAccessibleDescription();
    update();
}

void CostChart::mouseMoveEvent(QMouseEvent* event)
{
    ensureUpToDate();
    const auto plot = plotArea();
    if (!plot.contains(event->position()) || barCount() == 0)
        return selectBar(-1);
    selectBar(std::clamp(int((event->position().x() - plot.left()) / plot.width() * barCount()), 0, barCount() - 1));
}

void CostChart::leaveEvent(QEvent*)
{
    if (!hasFocus())
        selectBar(-1);
}

void CostChart::focusOutEvent(QFocusEvent* event)
{
    LabChart::focusOutEvent(event);
    selectBar(-1);
}

void CostChart::keyPressEvent(QKeyEvent* event)
{
    const int last = barCount() - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return selectBar(m_selectedBar < 0 ? last : std::max(0, m_selectedBar - 1));
    case Qt::Key_Right:
        return selectBar(m_selectedBar < 0 ? last : std::min(last, m_selectedBar + 1));
    case Qt::Key_Home:
        return selectBar(std::min(0, last));
    case Qt::Key_End:
        return selectBar(last);
    default:
        event->ignore(); // Let the window handle it.
    }
}

} // namespace halab::app
