#include "gui/inspector/query/range_chart.h"

#include "gui/inspector/query/query_range.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/controls/touch_gestures.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPen>

#include <algorithm>
#include <cmath>

namespace halab::app {

RangeChart::RangeChart(QWidget* parent)
    : LabChart(parent)
{
    setObjectName(QStringLiteral("expressionChart"));
    setAccessibleName(tr("Chart of the expression"));
    TouchGestures::disableDragScrolling(*this); // they choose a range
}

QPen RangeChart::penOf(int series, qreal width) const
{
    const auto& lines = Theme::instance().colors().lines;
    QPen pen(m_colors.value(series, lines[series % lines.size()]), width);
    const qsizetype round = series / lines.size();
    pen.setStyle(round == 0 ? Qt::SolidLine : round == 1 ? Qt::DashLine : round == 2 ? Qt::DotLine : Qt::DashDotLine);
    pen.setJoinStyle(Qt::RoundJoin);
    if (const int covering = countCoveringLines(series); covering > 0) {
        pen.setWidthF(width * (1 + 3 * covering));
        const QColor color = pen.color(), ground = Theme::instance().colors().panel;
        pen.setColor({(color.red() + ground.red()) / 2, (color.green() + ground.green()) / 2,
            (color.blue() + ground.blue()) / 2});
    }
    return pen;
}

/// Counts the lines that are drawn over most of the line of `series`.
int RangeChart::countCoveringLines(int series) const
{
    constexpr int linesMax = 4; // more would make the lowest one too wide
    if (!m_hasLessonStyle || series >= seriesCount() || seriesCount() > linesMax)
        return 0;
    const auto& points = m_answer->series[series].points;
    int count = 0;
    for (int other = 0; other < series; ++other) {
        const auto isCovered = [&](const QPointF& point) { return passesThrough(other, point); };
        count += 2 * std::ranges::count_if(points, isCovered) > points.size() ? 1 : 0;
    }
    return count;
}

bool RangeChart::passesThrough(int series, const QPointF& point) const
{
    constexpr double tolerance = 0.02;
    const auto value = valueAt(series, point.x());
    return value && std::abs(*value - point.y()) <= tolerance * std::abs(point.y());
}

void RangeChart::setEarlierAnswer(const QueryAnswerPtr& earlier)
{
    m_earlier = earlier;
    invalidate();
}

void RangeChart::setSharedValues(const QList<double>& values)
{
    if (std::exchange(m_sharedValues, values) != values)
        invalidate();
}

void RangeChart::show(const QueryAnswerPtr& answer, Time labStart, const QList<QColor>& colors)
{
    m_colors = colors;
    m_answer = answer && answer->error.isEmpty() && answer->question.isRange ? answer : nullptr;
    m_labStart = labStart;
    m_shown = QList<bool>(seriesCount(), true);
    m_dragFrom.reset();
    setReading({});
    invalidate();
}

int RangeChart::seriesCount() const { return m_answer ? int(std::min<qsizetype>(m_answer->series.size(), seriesMax)) : 0; }

void RangeChart::setStacked(bool stacked)
{
    if (m_stacked == stacked)
        return;
    m_stacked = stacked;
    invalidate();
}

void RangeChart::setSeriesShown(int series, bool shown)
{
    if (series < 0 || series >= m_shown.size() || m_shown[series] == shown)
        return;
    m_shown[series] = shown;
    if (m_reading && !shown && m_reading->series == series)
        setReading({});
    invalidate();
}

qsizetype RangeChart::gridSize() const
{
    if (!m_answer)
        return 0;
    const auto& question = m_answer->question;
    return std::clamp<qsizetype>(qsizetype(std::floor((question.end - question.start) / question.step + 1e-6)) + 1, 0, rangePointsMax + 1);
}

double RangeChart::gridTime(qsizetype index) const { return m_answer->question.start + double(index) * m_answer->question.step; }

std::optional<double> RangeChart::valueAt(int series, double time) const
{
    if (!m_answer || series < 0 || series >= m_answer->series.size())
        return std::nullopt;
    const auto& points = m_answer->series[series].points;
    const double near = m_answer->question.step / 2;
    const auto found = std::lower_bound(points.begin(), points.end(), time - near, [](const QPointF& point, double t) { return point.x() < t; });
    return found != points.end() && std::abs(found->x() - time) <= near ? std::optional(found->y()) : std::nullopt;
}

/// Where the series ends when it stands upon `below`, at each time of the grid; a missing sample adds nothing.
std::vector<double> RangeChart::stackedUpon(const std::vector<double>& below, int series) const
{
    auto out = below;
    for (const auto& point : m_answer->series[series].points) {
        const auto at = std::llround((point.x() - m_answer->question.start) / m_answer->question.step);
        if (at >= 0 && at < qint64(out.size()) && std::isfinite(point.y()))
            out[std::size_t(at)] += point.y();
    }
    return out;
}

/// Stacked: upon what stands below it.
double RangeChart::drawnValue(int series, double time, double value) const
{
    for (int below = 0; m_stacked && below < series; ++below)
        if (const auto other = m_shown[below] ? valueAt(below, time) : std::nullopt; other && std::isfinite(*other))
            value += *other;
    return value;
}

QPointF RangeChart::positionOf(double time, double value)
{
    ensureUpToDate();
    return m_answer ? valueToPixel({time - m_answer->question.start, value}) : QPointF();
}

double RangeChart::timeAt(double x) { return m_answer->question.start + pixelToValue({x, 0}).x(); }

void RangeChart::setReading(const std::optional<Reading>& reading)
{
    if (reading == m_reading)
        return;
    m_reading = reading;
    if (reading && m_answer && reading->series >= 0) {
        const auto value = valueAt(reading->series, reading->time);
        setAccessibleDescription(tr("%1: %2 at %3").arg(sanitizeLine(m_answer->series[reading->series].text), value ? valueText(*value) : tr("no sample"), momentText(reading->time, m_labStart, true)));
    }
    update();
    Q_EMIT readingChanged();
}

void RangeChart::readAt(const QPointF& position)
{
    if (!m_answer || seriesCount() == 0 || !plotArea().adjusted(-8, -8, 8, 8).contains(position))
        return setReading({});
    const auto& question = m_answer->question;
    const auto index = std::clamp<qsizetype>(qsizetype(std::llround((timeAt(position.x()) - question.start) / question.step)), 0, gridSize() - 1);
    Reading reading{.series = -1, .time = gridTime(index)};
    double nearest = INFINITY;
    for (int i = 0; i < seriesCount(); ++i) {
        const auto value = m_shown[i] ? valueAt(i, reading.time) : std::nullopt;
        if (!value || !std::isfinite(*value))
            continue;
        const double distance = std::abs(positionOf(reading.time, drawnValue(i, reading.time, *value)).y() - position.y());
        if (distance < nearest) {
            nearest = distance;
            reading.series = i;
        }
    }
    setReading(reading);
}

void RangeChart::mouseMoveEvent(QMouseEvent* event)
{
    m_mouse = event->position();
    if (m_dragFrom)
        update();
    readAt(event->position());
}

void RangeChart::mousePressEvent(QMouseEvent* event)
{
    if (m_answer && event->button() == Qt::LeftButton && plotArea().contains(event->position()))
        m_dragFrom = m_mouse = event->position();
    readAt(event->position()); // a finger has not moved here before
}

void RangeChart::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragFrom || event->button() != Qt::LeftButton)
        return;
    const auto plot = plotArea();
    const double from = std::clamp(m_dragFrom->x(), plot.left(), plot.right());
    const double to = std::clamp(event->position().x(), plot.left(), plot.right());
    m_dragFrom.reset();
    update();
    constexpr double draggedMin = 8;
    if (m_answer && std::abs(to - from) >= draggedMin)
        Q_EMIT rangeWanted(timeAt(std::min(from, to)), timeAt(std::max(from, to)));
}

void RangeChart::leaveEvent(QEvent*)
{
    if (!hasFocus())
        setReading({});
}

void RangeChart::moveReading(int steps)
{
    if (gridSize() == 0 || seriesCount() == 0)
        return;
    const auto last = gridSize() - 1;
    qsizetype index = last;
    if (m_reading)
        index = std::clamp<qsizetype>(qsizetype(std::llround((m_reading->time - m_answer->question.start) / m_answer->question.step)) + steps, 0, last);
    int series = m_reading ? m_reading->series : -1;
    for (int i = 0; i < seriesCount() && series < 0; ++i)
        series = m_shown[i] ? i : -1;
    setReading(Reading{.series = series, .time = gridTime(index)});
}

void RangeChart::changeSeries(int by)
{
    if (!m_reading)
        return moveReading(0);
    const int count = seriesCount();
    for (int tried = 1; tried <= count; ++tried) {
        const int series = ((m_reading->series + by * tried) % count + count) % count;
        if (m_shown[series])
            return setReading(Reading{.series = series, .time = m_reading->time});
    }
}

void RangeChart::keyPressEvent(QKeyEvent* event)
{
    const int far = std::max(1, int(gridSize() / 10));
    switch (event->key()) {
    case Qt::Key_Left:
        return moveReading(event->modifiers() & Qt::ControlModifier ? -far : -1);
    case Qt::Key_Right:
        return moveReading(event->modifiers() & Qt::ControlModifier ? far : 1);
    case Qt::Key_Home:
        return moveReading(-int(gridSize()));
    case Qt::Key_End:
        return moveReading(int(gridSize()));
    case Qt::Key_Up:
        return changeSeries(-1);
    case Qt::Key_Down:
        return changeSeries(1);
    default:
        QWidget::keyPressEvent(event);
    }
}

void RangeChart::focusOutEvent(QFocusEvent* event)
{
    LabChart::focusOutEvent(event);
    setReading({});
}

} // namespace halab::app
