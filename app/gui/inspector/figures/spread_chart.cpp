#include "gui/inspector/figures/spread_chart.h"

#include "common/lab_time.h"
#include "gui/inspector/query/chart_scale.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// Returns a step line that holds each point's value until the next point, and ends at x = `end`.
QList<QPointF> toStepLine(const QList<QPointF>& points, double end)
{
    QList<QPointF> out;
    for (const auto& point : points) {
        if (!std::isfinite(point.x()) || point.x() > end)
            break;
        if (!out.isEmpty())
            out << QPointF(point.x(), out.last().y());
        out << point;
    }
    if (!out.isEmpty())
        out << QPointF(end, out.last().y());
    return out;
}

/// Returns a step line that rises by one at each of `times`.
QList<QPointF> cumulativeStepLine(const std::vector<double>& times, double end)
{
    QList<QPointF> points;
    for (std::size_t k = 0; k < times.size(); ++k)
        points << QPointF(times[k], double(k + 1));
    return toStepLine(points, end);
}

} // namespace

SpreadChart::SpreadChart(QWidget* parent)
    : LabChart(parent)
{
    setObjectName(QStringLiteral("spreadChart"));
    setAccessibleName(tr("Chart of when each Alertmanager received it"));
}

void SpreadChart::show(const SpreadFigure& figure)
{
    m_figure = figure;
    if (m_hoveredStep >= figure.steps.size())
        m_hoveredStep = -1;
    if (m_currentStep >= figure.steps.size())
        m_currentStep = -1;
    updateAccessibleDescription();
    invalidate();
}

void SpreadChart::setCurrentStep(int step)
{
    if (step == m_currentStep || step >= m_figure.steps.size())
        return;
    m_currentStep = step;
    updateAccessibleDescription();
    update();
}

/// Sets the screen reader description to the text of the selected data point. Uses the chart's summary if no point is
/// selected.
void SpreadChart::updateAccessibleDescription()
{
    setAccessibleDescription(
        sanitizeLine(m_currentStep < 0 ? m_figure.summary : m_figure.table().rows[m_currentStep].toolTip));
}

void SpreadChart::draw(ChartContents& chart)
{
    drawAxes(chart);
    drawExpectedRange(chart);
    drawSteps(chart);
}

void SpreadChart::drawAxes(ChartContents& chart) const
{
    const QFontMetrics metrics(Theme::font(0.86));
    const double members = std::max(1, m_figure.memberCount), end = std::max(m_figure.end, 0.001);
    auto counts = valueTicks(0, members, std::max(2, int(height() / (metrics.height() * 2.6))));
    counts.removeIf([](double count) { return count != std::floor(count); });
    chart.yAxis = {.low = 0, .high = members * 1.06, .ticks = labelTicks(counts, [](double count) {
                       return QString::number(int(count));
                   })};
    constexpr double inSecondsFrom = 2;
    const double unit = end >= inSecondsFrom ? 1 : 0.001;
    const int labelWidth = metrics.horizontalAdvance(QStringLiteral("0000 ms"));
    auto times = valueTicks(0, end / unit, std::max(1, width() / labelWidth - 1));
    const double last = times.isEmpty() ? 0 : times.last(), step = times.size() > 1 ? times[1] - times[0] : 1;
    for (auto& time : times)
        time *= unit;
    const auto text = [=](double at) {
        const auto number = tickText(at / unit, step);
        return at / unit < last * 0.999 ? number : number + (unit < 1 ? tr(" ms") : tr(" s"));
    };
    // Start below zero, so that the first marker clears the axis labels.
    chart.xAxis = {.low = -end * 0.03, .high = end, .ticks = labelTicks(times, text)};
}

void SpreadChart::drawExpectedRange(ChartContents& chart) const
{
    const auto& colors = Theme::instance().colors();
    const auto& estimate = m_figure.estimate;
    QColor fill = colors.muted;
    fill.setAlphaF(0.18F);
    chart.areas.append({.upper = cumulativeStepLine(estimate.earliest, m_figure.end),
        .lower = cumulativeStepLine(estimate.latest, m_figure.end),
        .brush = fill});
    auto average = estimate.average;
    if (!average.isEmpty() && average.last().x() < m_figure.end)
        average << QPointF(m_figure.end, average.last().y());
    chart.lines.append({.points = average, .pen = QPen(colors.accentText, 1.5, Qt::DashLine)});
}

/// Draws the line that shows how many Alertmanagers have received the gossip update. The line is solid up to the
/// inspected time and faded afterwards. A dotted part means that some Alertmanagers still lack the update.
void SpreadChart::drawSteps(ChartContents& chart) const
{
    const auto& colors = Theme::instance().colors();
    QList<QPointF> pastPoints{{0, 0}}, allPoints;
    for (const auto& step : m_figure.steps) {
        const QPointF point(step.delay, step.reachedCount);
        allPoints << point;
        if (!step.isInFuture)
            pastPoints << point;
    }
    const bool hasMore = pastPoints.size() - 1 < allPoints.size();
    const bool isMissing = !allPoints.isEmpty() && allPoints.last().y() < m_figure.memberCount;
    const double reached = pastPoints.last().x();
    const QColor measured = colors.lines.value(1);
    QColor later = measured;
    later.setAlphaF(0.4F);
    if (hasMore)
        chart.lines.append(
            {.points = toStepLine(allPoints.mid(pastPoints.size() - 2), m_figure.end), .pen = QPen(later, 2.2)});
    if (isMissing && !hasMore && reached < m_figure.end)
        chart.lines.append({.points = {pastPoints.last(), {m_figure.end, pastPoints.last().y()}},
            .pen = QPen(colors.pending, 2.2, Qt::DotLine)});
    const double end = hasMore || isMissing ? std::min(reached, m_figure.end) : m_figure.end;
    chart.lines.append({.points = toStepLine(pastPoints, end), .pen = QPen(measured, 2.2)});
}

QPointF SpreadChart::positionOf(int step)
{
    ensureUpToDate();
    const auto& at = m_figure.steps[step];
    return valueToPixel({at.delay, double(at.reachedCount)});
}

void SpreadChart::paintOver(QPainter& painter)
{
    const auto& colors = Theme::instance().colors();
    const int activeStep = m_hoveredStep >= 0 ? m_hoveredStep : m_currentStep;
    for (int i = 0; i < m_figure.steps.size(); ++i) {
        if (!isStepInRange(i))
            continue;
        QColor color = colors.lines.value(1);
        if (m_figure.steps[i].isInFuture)
            color.setAlphaF(0.5F);
        painter.setPen(QPen(color, 2));
        painter.setBrush(i == m_currentStep ? color : colors.panel);
        const double radius = i == activeStep ? 6 : 4;
        painter.drawEllipse(positionOf(i), radius, radius);
    }
    if (activeStep < 0 || !isStepInRange(activeStep))
        return;
    const auto& step = m_figure.steps[activeStep];
    const auto text =
        QStringLiteral("%1  %2").arg(distanceText(step.delay), sanitizeLine(step.nodes.join(QStringLiteral(", "))));
    const auto point = positionOf(activeStep);
    const double noteHeight = QFontMetrics(Theme::mono(0.92)).height() + 8;
    paintNote(
        painter, {point.x(), std::min(point.y() + 8, plotArea().bottom() - noteHeight)}, text, colors.lines.value(1));
}

int SpreadChart::stepAt(const QPointF& position)
{
    constexpr double hitRadius = 24; // pixels
    int found = -1;
    double nearest = hitRadius;
    for (int i = 0; i < m_figure.steps.size(); ++i) {
        const auto offset = positionOf(i) - position;
        if (const double distance = std::hypot(offset.x(), offset.y()); isStepInRange(i) && distance < nearest) {
            nearest = distance;
            found = i;
        }
    }
    return found;
}

void SpreadChart::mouseMoveEvent(QMouseEvent* event)
{
    const int step = stepAt(event->position());
    if (step == m_hoveredStep)
        return;
    m_hoveredStep = step;
    setCursor(step < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    update();
}

void SpreadChart::leaveEvent(QEvent*)
{
    m_hoveredStep = -1;
    update();
}

void SpreadChart::selectAndNotify(int step)
{
    if (step == m_currentStep || m_figure.steps.isEmpty())
        return;
    setCurrentStep(step);
    Q_EMIT currentStepChanged(step);
}

void SpreadChart::mousePressEvent(QMouseEvent* event)
{
    const int step = event->button() == Qt::LeftButton ? stepAt(event->position()) : -1;
    if (step < 0)
        return;
    selectAndNotify(step);
    Q_EMIT stepActivated(step);
}

void SpreadChart::keyPressEvent(QKeyEvent* event)
{
    const int last = int(m_figure.steps.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return selectAndNotify(m_currentStep < 0 ? last : std::max(0, m_currentStep - 1));
    case Qt::Key_Right:
        return selectAndNotify(std::min(last, m_currentStep + 1));
    case Qt::Key_Home:
        return selectAndNotify(0);
    case Qt::Key_End:
        return selectAndNotify(last);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_currentStep >= 0)
            Q_EMIT stepActivated(m_currentStep);
        return;
    default:
        event->ignore(); // Let the window handle it.
    }
}

} // namespace halab::app
