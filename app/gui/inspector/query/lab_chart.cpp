#include "gui/inspector/query/lab_chart.h"

#include "gui/kit/platform/charts.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace halab::app {

LabChart::LabChart(QWidget* parent)
    : QWidget(parent)
    , m_drawing(makeChartDrawing())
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

LabChart::~LabChart() = default;

void LabChart::setDrawing(std::unique_ptr<ChartDrawing> drawing)
{
    m_drawing = std::move(drawing);
    invalidate();
}

QSize LabChart::minimumSizeHint() const { return {120, QFontMetrics(Theme::font()).height() * 7}; }
QSize LabChart::sizeHint() const { return {320, QFontMetrics(Theme::font()).height() * 16}; }

QList<ChartTick> LabChart::textsAt(const QList<double>& ticks, const std::function<QString(double)>& text)
{
    QList<ChartTick> out;
    out.reserve(ticks.size());
    for (const double tick : ticks)
        out.append({.at = tick, .text = text(tick)});
    return out;
}

void LabChart::invalidate()
{
    m_isStale = true;
    m_base = {};
    update();
}

void LabChart::settle()
{
    if (!std::exchange(m_isStale, false))
        return;
    const auto& colors = Theme::instance().colors();
    ChartContents chart;
    chart.font = Theme::font(0.86);
    chart.text = colors.muted;
    chart.grid = colors.hairline;
    chart.gap = colors.panel;
    draw(chart);
    m_across = chart.across;
    m_up = chart.up;
    m_drawing->show(chart, size());
    m_base = {};
}

QPointF LabChart::placeOf(const QPointF& value) const
{
    const auto plot = plotArea();
    return {plot.left() + (value.x() - m_across.low) / (m_across.high - m_across.low) * plot.width(),
        plot.bottom() - (value.y() - m_up.low) / (m_up.high - m_up.low) * plot.height()};
}

QPointF LabChart::valueOf(const QPointF& place) const
{
    const auto plot = plotArea();
    return {m_across.low + (place.x() - plot.left()) / plot.width() * (m_across.high - m_across.low),
        m_up.low + (plot.bottom() - place.y()) / plot.height() * (m_up.high - m_up.low)};
}

void LabChart::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    invalidate();
}

void LabChart::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

void LabChart::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    update();
}

void LabChart::paintEvent(QPaintEvent* /*event*/)
{
    settle();
    const qreal ratio = devicePixelRatioF();
    if (m_base.isNull() || m_base.size() != size() * ratio) {
        m_base = QPixmap(size() * ratio);
        m_base.setDevicePixelRatio(ratio);
        m_base.fill(Qt::transparent);
        QPainter base(&m_base);
        base.setRenderHint(QPainter::Antialiasing);
        m_drawing->paint(base);
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_base);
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
    const double wide = metrics.horizontalAdvance(shown) + 16;
    const double high = metrics.height() + 8;
    double left = at.x() + 10 + wide < width() - 2 ? at.x() + 10 : at.x() - 10 - wide;
    left = std::clamp(left, 2.0, std::max(2.0, width() - wide - 2));
    const QRectF box(left, at.y(), wide, high);
    painter.setPen(QPen(frame, 1));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box, 5, 5);
    painter.setPen(colors.text);
    painter.drawText(box, Qt::AlignCenter, shown);
}

} // namespace halab::app
