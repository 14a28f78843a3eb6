#include "gui/inspector/figures/spread_chart.h"

#include "gui/inspector/query/chart_scale.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// Returns a step line that holds each point's value until the next point, and ends at x = `end`.
QList<QPointF> stairs(const QList<QPointF>& points, double end)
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
QList<QPointF> stairsOf(const std::vector<double>& times, double end)
{
    QList<QPointF> points;
    for (std::size_t k = 0; k < times.size(); ++k)
        points << QPointF(times[k], double(k + 1));
    return stairs(points, end);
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
    if (m_hovered >= figure.steps.size())
        m_hovered = -1;
    if (m_current >= figure.steps.size())
        m_current = -1;
    describe();
    invalidate();
}

void SpreadChart::setCurrent(int step)
{
    if (step == m_current || step >= m_figure.steps.size())
        return;
    m_current = step;
    describe();
    update();
}

/// Gives screen readers the selected step, or the summary if no step is selected.
void SpreadChart::describe()
{
    setAccessibleDescription(shownLine(m_current < 0 ? m_figure.summary : m_figure.table().rows[m_current].toolTip));
}

void SpreadChart::draw(ChartContents& chart)
{
    drawAxes(chart);
    drawBand(chart);
    drawSteps(chart);
}

void SpreadChart::drawAxes(ChartContents& chart) const
{
    const QFontMetrics metrics(Theme::font(0.86));
    const double members = std::max(1, m_figure.members), end = std::max(m_figure.end, 0.001);
    auto counts = valueTicks(0, members, std::max(2, int(height() / (metrics.height() * 2.6))));
    counts.removeIf([](double count) { return count != std::floor(count); });
    chart.up = {.low = 0, .high = members * 1.06, .ticks = textsAt(counts, [](double count) {
                    return QString::number(int(count));
                })};
    constexpr double inSecondsFrom = 2;
    const double unit = end >= inSecondsFrom ? 1 : 0.001;
    const int wide = metrics.horizontalAdvance(QStringLiteral("0000 ms"));
    auto times = valueTicks(0, end / unit, std::max(1, width() / wide - 1));
    const double last = times.isEmpty() ? 0 : times.last(), step = times.size() > 1 ? times[1] - times[0] : 1;
    for (auto& time : times)
        time *= unit;
    const auto text = [=](double at) {
        const auto number = tickText(at / unit, step);
        return at / unit < last * 0.999 ? number : number + (unit < 1 ? tr(" ms") : tr(" s"));
    };
    // Start below zero, so that the first marker clears the axis labels.
    chart.across = {.low = -end * 0.03, .high = end, .ticks = textsAt(times, text)};
}

void SpreadChart::drawBand(ChartContents& chart) const
{
    const auto& colors = Theme::instance().colors();
    const auto& theory = m_figure.theory;
    QColor fill = colors.muted;
    fill.setAlphaF(0.18F);
    chart.areas.append({.upper = stairsOf(theory.soonest, m_figure.end),
        .lower = stairsOf(theory.latest, m_figure.end),
        .brush = fill});
    auto average = theory.average;
    if (!average.isEmpty() && average.last().x() < m_figure.end)
        average << QPointF(m_figure.end, average.last().y());
    chart.lines.append({.points = average, .pen = QPen(colors.accentText, 1.5, Qt::DashLine)});
}

/// Draws the measured line: solid up to the inspected moment, faded after it, and dotted while members still lack the
/// update.
void SpreadChart::drawSteps(ChartContents& chart) const
{
    const auto& colors = Theme::instance().colors();
    QList<QPointF> known{{0, 0}}, all;
    for (const auto& step : m_figure.steps) {
        const QPointF point(step.after, step.known);
        all << point;
        if (!step.isAhead)
            known << point;
    }
    const bool hasMore = known.size() - 1 < all.size();
    const bool isMissing = !all.isEmpty() && all.last().y() < m_figure.members;
    const double reached = known.last().x();
    const QColor measured = colors.lines.value(1);
    QColor later = measured;
    later.setAlphaF(0.4F);
    if (hasMore)
        chart.lines.append({.points = stairs(all.mid(known.size() - 2), m_figure.end), .pen = QPen(later, 2.2)});
    if (isMissing && !hasMore && reached < m_figure.end)
        chart.lines.append({.points = {known.last(), {m_figure.end, known.last().y()}},
            .pen = QPen(colors.pending, 2.2, Qt::DotLine)});
    const double end = hasMore || isMissing ? std::min(reached, m_figure.end) : m_figure.end;
    chart.lines.append({.points = stairs(known, end), .pen = QPen(measured, 2.2)});
}

QPointF SpreadChart::positionOf(int step)
{
    settle();
    const auto& at = m_figure.steps[step];
    return placeOf({at.after, double(at.known)});
}

void SpreadChart::paintOver(QPainter& painter)
{
    const auto& colors = Theme::instance().colors();
    const int read = m_hovered >= 0 ? m_hovered : m_current;
    for (int i = 0; i < m_figure.steps.size(); ++i) {
        if (!isShown(i))
            continue;
        QColor color = colors.lines.value(1);
        if (m_figure.steps[i].isAhead)
            color.setAlphaF(0.5F);
        painter.setPen(QPen(color, 2));
        painter.setBrush(i == m_current ? color : colors.panel);
        const double radius = i == read ? 6 : 4;
        painter.drawEllipse(positionOf(i), radius, radius);
    }
    if (read < 0 || !isShown(read))
        return;
    const auto& step = m_figure.steps[read];
    const auto text =
        QStringLiteral("%1  %2").arg(distanceText(step.after), shownLine(step.nodes.join(QStringLiteral(", "))));
    const auto point = positionOf(read);
    const double high = QFontMetrics(Theme::mono(0.92)).height() + 8;
    paintNote(painter, {point.x(), std::min(point.y() + 8, plotArea().bottom() - high)}, text, colors.lines.value(1));
}

int SpreadChart::stepAt(const QPointF& position)
{
    constexpr double reach = 24; // pixels
    int found = -1;
    double nearest = reach;
    for (int i = 0; i < m_figure.steps.size(); ++i) {
        const auto away = positionOf(i) - position;
        if (const double distance = std::hypot(away.x(), away.y()); isShown(i) && distance < nearest) {
            nearest = distance;
            found = i;
        }
    }
    return found;
}

void SpreadChart::mouseMoveEvent(QMouseEvent* event)
{
    const int step = stepAt(event->position());
    if (step == m_hovered)
        return;
    m_hovered = step;
    setCursor(step < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    update();
}

void SpreadChart::leaveEvent(QEvent*)
{
    m_hovered = -1;
    update();
}

void SpreadChart::choose(int step)
{
    if (step == m_current || m_figure.steps.isEmpty())
        return;
    setCurrent(step);
    Q_EMIT currentChanged(step);
}

void SpreadChart::mousePressEvent(QMouseEvent* event)
{
    const int step = event->button() == Qt::LeftButton ? stepAt(event->position()) : -1;
    if (step < 0)
        return;
    choose(step);
    Q_EMIT opened(step);
}

void SpreadChart::keyPressEvent(QKeyEvent* event)
{
    const int last = int(m_figure.steps.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return choose(m_current < 0 ? last : std::max(0, m_current - 1));
    case Qt::Key_Right:
        return choose(std::min(last, m_current + 1));
    case Qt::Key_Home:
        return choose(0);
    case Qt::Key_End:
        return choose(last);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_current >= 0)
            Q_EMIT opened(m_current);
        return;
    default:
        event->ignore(); // Let the window handle it.
    }
}

} // namespace halab::app
