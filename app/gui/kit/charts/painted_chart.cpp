#include "gui/kit/charts/painted_chart.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPolygonF>

#include <algorithm>
#include <ranges>

namespace halab::app {

namespace {

constexpr double tickLabelGap = 6; ///< Pixels between an axis and its labels.

} // namespace

void PaintedChart::setContents(const ChartContents& contents, const QSize& size)
{
    m_contents = contents;
    const QFontMetricsF metrics(contents.font);
    double widest = 0;
    for (const auto& tick : contents.yAxis.ticks)
        widest = std::max(widest, metrics.horizontalAdvance(tick.text));
    const double textWidth = contents.yAxis.ticks.isEmpty() ? 0 : widest + tickLabelGap;
    const double textHeight = contents.xAxis.ticks.isEmpty() ? 0 : metrics.height() + tickLabelGap;
    m_plotArea =
        QRectF(QPointF(), size).adjusted(marginLeft + textWidth, marginTop, -marginRight, -marginBottom - textHeight);
}

QPointF PaintedChart::valueToPixel(const QPointF& value) const
{
    const auto& [xAxis, yAxis] = std::tie(m_contents.xAxis, m_contents.yAxis);
    return {m_plotArea.left() + (value.x() - xAxis.low) / (xAxis.high - xAxis.low) * m_plotArea.width(),
        m_plotArea.bottom() - (value.y() - yAxis.low) / (yAxis.high - yAxis.low) * m_plotArea.height()};
}

QPolygonF PaintedChart::valuesToPixels(const QList<QPointF>& values) const
{
    QPolygonF pixels;
    pixels.reserve(values.size());
    for (const auto& value : values)
        pixels << valueToPixel(value);
    return pixels;
}

void PaintedChart::paint(QPainter& painter)
{
    if (m_plotArea.width() <= 0 || m_plotArea.height() <= 0)
        return;
    paintGrid(painter);
    paintTickLabels(painter);
    painter.save();
    painter.setClipRect(m_plotArea);
    for (const auto& area : m_contents.areas) {
        auto shape = valuesToPixels(area.upper);
        const auto lower = valuesToPixels(area.lower);
        std::ranges::copy(std::views::reverse(lower), std::back_inserter(shape));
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
    painter.setPen(QPen(m_contents.gridColor, 1));
    for (const auto& tick : m_contents.xAxis.ticks) {
        const double x = valueToPixel({tick.at, 0}).x();
        painter.drawLine(QPointF(x, m_plotArea.top()), QPointF(x, m_plotArea.bottom()));
    }
    for (const auto& tick : m_contents.yAxis.ticks) {
        const double y = valueToPixel({0, tick.at}).y();
        painter.drawLine(QPointF(m_plotArea.left(), y), QPointF(m_plotArea.right(), y));
    }
}

void PaintedChart::paintTickLabels(QPainter& painter) const
{
    const QFontMetricsF metrics(m_contents.font);
    painter.setFont(m_contents.font);
    painter.setPen(m_contents.text);
    for (const auto& tick : m_contents.xAxis.ticks) {
        const double width = metrics.horizontalAdvance(tick.text) + 2;
        const QRectF box(
            valueToPixel({tick.at, 0}).x() - width / 2, m_plotArea.bottom() + tickLabelGap, width, metrics.height());
        painter.drawText(box, Qt::AlignCenter, tick.text);
    }
    for (const auto& tick : m_contents.yAxis.ticks) {
        const double middle = valueToPixel({0, tick.at}).y();
        const QRectF box(0, middle - metrics.height() / 2, m_plotArea.left() - tickLabelGap, metrics.height());
        painter.drawText(box, Qt::AlignRight | Qt::AlignVCenter, tick.text);
    }
}

void PaintedChart::paintBars(QPainter& painter) const
{
    painter.setPen(QPen(m_contents.barOutline, 1));
    QList<double> stackHeights;
    for (const auto& bars : m_contents.bars) {
        painter.setBrush(bars.color);
        stackHeights.resize(std::max(stackHeights.size(), bars.values.size()), 0);
        for (qsizetype i = 0; i < bars.values.size(); ++i) {
            const double from = stackHeights[i], to = from + bars.values[i];
            stackHeights[i] = to;
            if (to > from)
                painter.drawRect(QRectF(
                    valueToPixel({double(i) - barWidth / 2, to}), valueToPixel({double(i) + barWidth / 2, from})));
        }
    }
}

void PaintedChart::paintLine(QPainter& painter, const ChartLine& line) const
{
    const auto pixels = valuesToPixels(line.points);
    painter.setBrush(Qt::NoBrush);
    if (!line.isDots) {
        painter.setPen(line.pen);
        return painter.drawPolyline(pixels);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(line.pen.color());
    for (const auto& pixel : pixels)
        painter.drawEllipse(pixel, dotDiameter / 2.0, dotDiameter / 2.0);
}

} // namespace halab::app
