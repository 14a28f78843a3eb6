#include "gui/kit/charts/painted_chart.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPolygonF>

#include <algorithm>

namespace halab::app {

namespace painted_chart_detail {

constexpr double textGap = 6; ///< Pixels between an axis and its labels.

} // namespace painted_chart_detail

void PaintedChart::show(const ChartContents& contents, const QSize& size)
{
    using namespace painted_chart_detail;
    m_contents = contents;
    const QFontMetricsF metrics(contents.font);
    double widest = 0;
    for (const auto& tick : contents.up.ticks)
        widest = std::max(widest, metrics.horizontalAdvance(tick.text));
    const double textWidth = contents.up.ticks.isEmpty() ? 0 : widest + textGap;
    const double textHeight = contents.across.ticks.isEmpty() ? 0 : metrics.height() + textGap;
    m_plot = QRectF(QPointF(), size).adjusted(left + textWidth, top, -right, -bottom - textHeight);
}

QPointF PaintedChart::placeOf(const QPointF& value) const
{
    const auto& [across, up] = std::tie(m_contents.across, m_contents.up);
    return {m_plot.left() + (value.x() - across.low) / (across.high - across.low) * m_plot.width(),
        m_plot.bottom() - (value.y() - up.low) / (up.high - up.low) * m_plot.height()};
}

QPolygonF PaintedChart::placesOf(const QList<QPointF>& values) const
{
    QPolygonF places;
    places.reserve(values.size());
    for (const auto& value : values)
        places << placeOf(value);
    return places;
}

void PaintedChart::paint(QPainter& painter)
{
    if (m_plot.width() <= 0 || m_plot.height() <= 0)
        return;
    paintGrid(painter);
    paintTexts(painter);
    painter.save();
    painter.setClipRect(m_plot);
    for (const auto& area : m_contents.areas) {
        auto shape = placesOf(area.upper);
        const auto lower = placesOf(area.lower);
        std::copy(lower.rbegin(), lower.rend(), std::back_inserter(shape));
        painter.setPen(Qt::NoPen);
        painter.setBrush(area.brush);
        painter.drawPolygon(shape);
    }
    paintBars(painter);
    for (const auto& line : m_contents.lines)
        paintLine(painter, line);
    painter.restore();
}

void PaintedChart::paintGrid(QPainter& painter) const
{
    painter.setPen(QPen(m_contents.grid, 1));
    for (const auto& tick : m_contents.across.ticks) {
        const double x = placeOf({tick.at, 0}).x();
        painter.drawLine(QPointF(x, m_plot.top()), QPointF(x, m_plot.bottom()));
    }
    for (const auto& tick : m_contents.up.ticks) {
        const double y = placeOf({0, tick.at}).y();
        painter.drawLine(QPointF(m_plot.left(), y), QPointF(m_plot.right(), y));
    }
}

void PaintedChart::paintTexts(QPainter& painter) const
{
    using namespace painted_chart_detail;
    const QFontMetricsF metrics(m_contents.font);
    painter.setFont(m_contents.font);
    painter.setPen(m_contents.text);
    for (const auto& tick : m_contents.across.ticks) {
        const double width = metrics.horizontalAdvance(tick.text) + 2;
        const QRectF box(placeOf({tick.at, 0}).x() - width / 2, m_plot.bottom() + textGap, width, metrics.height());
        painter.drawText(box, Qt::AlignCenter, tick.text);
    }
    for (const auto& tick : m_contents.up.ticks) {
        const double middle = placeOf({0, tick.at}).y();
        const QRectF box(0, middle - metrics.height() / 2, m_plot.left() - textGap, metrics.height());
        painter.drawText(box, Qt::AlignRight | Qt::AlignVCenter, tick.text);
    }
}

void PaintedChart::paintBars(QPainter& painter) const
{
    painter.setPen(QPen(m_contents.gap, 1));
    QList<double> reached;
    for (const auto& bars : m_contents.bars) {
        painter.setBrush(bars.color);
        reached.resize(std::max(reached.size(), bars.values.size()), 0);
        for (qsizetype i = 0; i < bars.values.size(); ++i) {
            const double from = reached[i], to = from + bars.values[i];
            reached[i] = to;
            if (to > from)
                painter.drawRect(
                    QRectF(placeOf({double(i) - barWidth / 2, to}), placeOf({double(i) + barWidth / 2, from})));
        }
    }
}

void PaintedChart::paintLine(QPainter& painter, const ChartLine& line) const
{
    const auto places = placesOf(line.points);
    painter.setBrush(Qt::NoBrush);
    if (!line.isDots) {
        painter.setPen(line.pen);
        return painter.drawPolyline(places);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(line.pen.color());
    for (const auto& place : places)
        painter.drawEllipse(place, dotWidth / 2.0, dotWidth / 2.0);
}

} // namespace halab::app
