#include "gui/inspector/query/lab_chart.h"

#include "gui/kit/platform/charts.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace halab::app {

LabChart::LabChart(QWidget* parent)
    : QWidget(parent)
    , m_renderer(makeChartRenderer())
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        updateGeometry();
        invalidate();
    });
    invalidate();
}

void LabChart::setRenderer(std::unique_ptr<ChartRenderer> renderer)
{
    m_renderer = std::move(renderer);
    invalidate();
}

QSize LabChart::minimumSizeHint() const { return {120, QFontMetrics(Theme::font()).height() * 7}; }
QSize LabChart::sizeHint() const { return {320, QFontMetrics(Theme::font()).height() * 16}; }

QList<ChartTick> LabChart::labelTicks(const QList<double>& ticks, const std::function<QString(double)>& text)
{
    QList<ChartTick> out;
    out.reserve(ticks.size());
    for (const double tick : ticks)
        out.append({.at = tick, .text = text(tick)});
    return out;
}

QFont LabChart::labelFont() { return Theme::font(0.86); }

void LabChart::paintAtCurrentSize(QPainter& painter)
{
    m_isStale = true; // a hidden widget gets no resize events
    ensureUpToDate();
    m_renderer->paint(painter);
}

void LabChart::invalidate()
{
    m_isStale = true;
    m_cachedPixmap = {};
    update();
}

void LabChart::ensureUpToDate()
{
    if (!std::exchange(m_isStale, false))
        return;
    const auto& colors = Theme::instance().colors();
    ChartContents chart;
    chart.font = labelFont();
    chart.text = colors.muted;
    chart.gridColor = colors.hairline;
    chart.barOutline = colors.panel;
    draw(chart);
    m_xAxis = chart.xAxis;
    m_yAxis = chart.yAxis;
    m_renderer->setContents(chart, size());
    m_cachedPixmap = {};
}

QPointF LabChart::valueToPixel(const QPointF& value) const
{
    const auto plot = plotArea();
    return {plot.left() + (value.x() - m_xAxis.low) / (m_xAxis.high - m_xAxis.low) * plot.width(),
        plot.bottom() - (value.y() - m_yAxis.low) / (m_yAxis.high - m_yAxis.low) * plot.height()};
}

QPointF LabChart::pixelToValue(const QPointF& pixel) const
{
    const auto plot = plotArea();
    return {m_xAxis.low + (pixel.x() - plot.left()) / plot.width() * (m_xAxis.high - m_xAxis.low),
        m_yAxis.low + (plot.bottom() - pixel.y()) / plot.height() * (m_yAxis.high - m_yAxis.low)};
}

void LabChart::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    invalidate();
}

void LabChart::paintEvent(QPaintEvent* /*event*/)
{
    ensureUpToDate();
    const qreal ratio = devicePixelRatioF();
    if (m_cachedPixmap.isNull() || m_cachedPixmap.size() != size() * ratio) {
        m_cachedPixmap = QPixmap(size() * ratio);
        m_cachedPixmap.setDevicePixelRatio(ratio);
        m_cachedPixmap.fill(Qt::transparent);
        QPainter base(&m_cachedPixmap);
        base.setRenderHint(QPainter::Antialiasing);
        m_renderer->paint(base);
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_cachedPixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    paintOver(painter);
    if (!hasFocus())
        return;
    painter.setPen(QPen(Theme::instance().colors().accent, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
}

void LabChart::paintNote(QPainter& painter, const QPointF& at, const QString& text, const QColor& frame) const
{
    const auto& colors = Theme::instance().colors();
    painter.setFont(Theme::mono(0.92));
    const QFontMetrics metrics(painter.font());
    const auto shown = metrics.elidedText(text, Qt::ElideRight, width() - 24);
    const double boxWidth = metrics.horizontalAdvance(shown) + 16;
    const double boxHeight = metrics.height() + 8;
    double left = at.x() + 10 + boxWidth < width() - 2 ? at.x() + 10 : at.x() - 10 - boxWidth;
    left = std::clamp(left, 2.0, std::max(2.0, width() - boxWidth - 2));
    const QRectF box(left, at.y(), boxWidth, boxHeight);
    painter.setPen(QPen(frame, 1));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box, 5, 5);
    painter.setPen(colors.text);
    painter.drawText(box, Qt::AlignCenter, shown);
}

} // namespace halab::app
