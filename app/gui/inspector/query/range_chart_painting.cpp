#include "gui/inspector/query/chart_pieces.h"
#include "gui/inspector/query/chart_scale.h"
#include "gui/inspector/query/query_range.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace range_chart_detail {

/// More are thinned to so many columns of the range.
constexpr qsizetype pointsMax = 2000;
constexpr int columns = 1000;
/// A series in more pieces is drawn as its points: each piece costs as much as a whole line.
constexpr qsizetype piecesMax = 40;

} // namespace range_chart_detail

void RangeChart::draw(ChartContents& chart)
{
    setRanges(chart);
    setTicks(chart);
    if (m_answer)
        m_stacked ? drawStack(chart) : drawLines(chart);
}

/// Returns the lines of the earlier answer within the current range, with times relative to its start.
QList<QList<QPointF>> RangeChart::earlierPieces() const
{
    QList<QList<QPointF>> pieces;
    if (!m_answer || !m_earlier)
        return pieces;
    const auto& question = m_answer->question;
    for (const auto& series : m_earlier->series.mid(0, seriesMax)) {
        QList<QPointF> points;
        for (const auto& point : series.points)
            if (point.x() >= question.start && point.x() <= question.end)
                points << point - QPointF(question.start, 0);
        pieces << chartPieces(points, question.step * 1.5);
    }
    return pieces;
}

std::pair<double, double> RangeChart::valueRange() const
{
    double low = INFINITY, high = -INFINITY;
    const auto take = [&](double value) {
        if (std::isfinite(value)) {
            low = std::min(low, value);
            high = std::max(high, value);
        }
    };
    std::vector<double> stack(std::size_t(m_stacked ? gridSize() : 0), 0);
    if (m_stacked || m_hasLessonStyle)
        take(0);
    for (int i = 0; i < seriesCount(); ++i) {
        if (!m_shown[i])
            continue;
        if (m_stacked)
            stack = stackedUpon(stack, i);
        for (const auto& value : stack)
            take(value);
        for (const auto& point : m_answer->series[i].points)
            if (!m_stacked)
                take(point.y());
    }
    for (const auto& piece : earlierPieces())
        for (const auto& point : piece)
            take(point.y());
    return {low, high};
}

void RangeChart::setRanges(ChartContents& chart) const
{
    auto [low, high] = valueRange();
    for (const double value : m_sharedValues) {
        low = std::min(low, value);
        high = std::max(high, value);
    }
    if (!(low <= high)) {
        low = 0;
        high = 1;
    }
    if (low == high) { // Only the distance from zero gives a flat line a scale.
        low = std::min(low, 0.0);
        high = std::max(high, 0.0);
    }
    // A range that begins near zero begins at zero.
    const double span = high - low;
    const double pad = span > 0 ? span * 0.08 : 0.5;
    chart.yAxis.low = low >= 0 && low <= std::max(span, pad) * 1.05 ? 0 : low - pad;
    chart.yAxis.high = high <= 0 && low < 0 && -high <= span * 0.2 ? 0 : high + pad;
    if (m_answer)
        chart.xAxis.high = std::max(m_answer->question.end - m_answer->question.start, 1e-3);
}

/// As many as there is room for.
void RangeChart::setTicks(ChartContents& chart) const
{
    if (!m_answer)
        return;
    const QFontMetrics metrics(Theme::font(0.86));
    const auto& up = chart.yAxis;
    const auto values = valueTicks(up.low, up.high, std::max(2, int(height() / (metrics.height() * 2.6))));
    const double step = values.size() > 1 ? values[1] - values[0] : up.high - up.low;
    chart.yAxis.ticks = labelTicks(values, [step](double value) { return tickText(value, step); });
    const double start = m_answer->question.start, origin = double(unixMilliseconds(m_labStart)) / 1000 - start;
    // In the lab's first hour, "01:00" could be read as hours and minutes.
    const bool tenths = chart.xAxis.high < 3 || chart.xAxis.high - origin < 3600;
    const int wide = metrics.horizontalAdvance(momentText(start, m_labStart, tenths)) + 18;
    const auto moments = timeTicks(0, chart.xAxis.high, origin, std::max(1, (width() - wide) / wide));
    chart.xAxis.ticks = labelTicks(moments, [&](double at) { return momentText(start + at, m_labStart, tenths); });
}

void RangeChart::drawLines(ChartContents& chart) const
{
    using namespace range_chart_detail;
    // A wide antialiased pen is slow on long lines; those are drawn fine.
    constexpr qsizetype manyPoints = 20'000;
    const bool isDense = m_hasLessonStyle && 2 * gridSize() > this->width(); // a wide zigzag would become a block
    const double width = m_answer->points > manyPoints || isDense ? 1.0 : 1.8;
    for (const auto& piece : earlierPieces())
        chart.lines.append({.points = piece, .pen = QPen(Theme::instance().colors().muted, width, Qt::DashLine)});
    const auto& question = m_answer->question;
    for (int i = seriesCount() - 1; i >= 0; --i) {
        if (!m_shown[i])
            continue;
        auto points = m_answer->series[i].points;
        for (auto& point : points)
            point.rx() -= question.start;
        const auto pieces = chartPieces(points, question.step * 1.5);
        const auto pen = penOf(i, width);
        QList<QPointF> alone; // nothing before and behind them
        for (const auto& piece : pieces) {
            if (piece.size() == 1 || pieces.size() > piecesMax) {
                alone << piece;
                continue;
            }
            const bool isLong = piece.size() > pointsMax;
            chart.lines.append({.points = isLong ? thinned(piece, chart.xAxis.high / columns) : piece, .pen = pen});
        }
        if (!alone.isEmpty())
            chart.lines.append({.points = alone, .pen = pen, .isDots = true});
    }
}

void RangeChart::drawStack(ChartContents& chart) const
{
    using namespace range_chart_detail;
    std::vector<double> below(std::size_t(gridSize()), 0);
    const auto edge = [&](const std::vector<double>& values) {
        QList<QPointF> points;
        for (std::size_t at = 0; at < values.size(); ++at)
            points << QPointF(double(at) * m_answer->question.step, values[at]);
        return points.size() > pointsMax ? thinned(points, chart.xAxis.high / columns) : points;
    };
    for (int i = 0; i < seriesCount(); ++i) {
        if (!isSeriesShown(i))
            continue;
        auto top = stackedUpon(below, i);
        const auto upper = edge(top);
        const auto pen = penOf(i, 1.2);
        QColor fill = pen.color();
        fill.setAlphaF(0.35F);
        const QBrush brush(fill, pen.style() == Qt::SolidLine ? Qt::SolidPattern : Qt::BDiagPattern);
        chart.areas.append({.upper = upper, .lower = edge(below), .brush = brush});
        chart.lines.append({.points = upper, .pen = pen});
        below = std::move(top);
    }
}

void RangeChart::paintOver(QPainter& painter)
{
    const auto plot = plotArea();
    if (m_dragFrom) {
        QColor chosen = Theme::instance().colors().accent;
        chosen.setAlphaF(0.18F);
        const QRectF dragged(QPointF(m_dragFrom->x(), plot.top()), QPointF(std::clamp(m_mouse.x(), plot.left(), plot.right()), plot.bottom()));
        painter.fillRect(dragged.normalized(), chosen);
    }
    if (m_reading)
        paintReading(painter);
}

void RangeChart::paintReading(QPainter& painter)
{
    const auto& colors = Theme::instance().colors();
    const auto plot = plotArea();
    const double x = positionOf(m_reading->time, 0).x();
    painter.setPen(QPen(colors.muted, 1, Qt::DashLine));
    painter.drawLine(QPointF(x, plot.top()), QPointF(x, plot.bottom()));
    QString text = momentText(m_reading->time, m_labStart, true);
    for (int i = 0; i < seriesCount(); ++i) {
        const auto value = m_shown[i] ? valueAt(i, m_reading->time) : std::nullopt;
        if (!value || !std::isfinite(*value))
            continue;
        painter.setPen(QPen(colors.panel, 1.5));
        painter.setBrush(penOf(i, 1).color());
        const bool nearest = i == m_reading->series;
        painter.drawEllipse(positionOf(m_reading->time, drawnValue(i, m_reading->time, *value)), nearest ? 5 : 3, nearest ? 5 : 3);
    }
    const auto value = valueAt(m_reading->series, m_reading->time);
    text += QStringLiteral("   ") + (value ? roundedText(*value) : tr("no sample"));
    paintNote(painter, {x, plot.top() + 2}, text, m_reading->series >= 0 ? penOf(m_reading->series, 1).color() : colors.hairline);
}

} // namespace halab::app
