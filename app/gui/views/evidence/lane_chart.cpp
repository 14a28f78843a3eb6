#include "gui/views/evidence/lane_chart.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/views/sequence/time_scale.h"
#include "gui/views/topology/state_painting.h"

#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>

namespace halab::app {

namespace {

constexpr qreal laneChartMargin = 14;

void paintLaneMark(QPainter& painter, const QPointF& at, qreal size, const LaneMark& mark)
{
    using enum LaneMark::Style;
    const auto& colors = Theme::instance().colors();
    if (mark.style == Failure)
        return drawSymbol(
            painter, {at - QPointF(size, size) * 0.8, QSizeF(size, size) * 1.6}, Symbol::Cross, colors.alert);
    drawServerMark(painter, at, size, mark.serverIndex, mark.style != Solid);
    if (mark.style == Struck)
        painter.drawLine(at + QPointF(-size, size) * 0.6, at + QPointF(size, -size) * 0.6);
}

void paintLaneBand(QPainter& painter, const QRectF& box, const LaneBand& band)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const QColor color = std::array{colors.muted, colors.ok, colors.pending, colors.alert}.at(std::size_t(band.tone));
    painter.setPen(band.tone == LaneBand::Tone::Bad ? QPen(color, 1.4) : QPen(Qt::NoPen));
    painter.setBrush(theme.soft(color));
    painter.drawRoundedRect(box, 4, 4);
    painter.setPen(theme.readable(color, theme.soft(color)));
    painter.setFont(Theme::font(0.95, QFont::DemiBold));
    for (const auto& text : {band.text, band.shortText})
        if (painter.fontMetrics().horizontalAdvance(text) + Theme::letter() <= box.width())
            return painter.drawText(box, Qt::AlignCenter, text);
}

void paintLaneContent(QPainter& painter, const TimeScale& scale, const QRectF& box, const Lane& lane, qreal markSize)
{
    const qreal bandHeight = std::min(box.height() - 4, 2.0 * Theme::letter()), top = box.center().y() - bandHeight / 2;
    for (const auto& band : lane.bands)
        if (band.to > scale.from)
            paintLaneBand(painter,
                {QPointF(scale.xOf(std::max(band.from, scale.from)), top),
                    QPointF(scale.xOf(band.to), top + bandHeight)},
                band);
    const bool hasSeveralServers =
        std::ranges::adjacent_find(lane.marks, std::not_equal_to(), &LaneMark::serverIndex) != lane.marks.end();
    for (const auto& mark : lane.marks) {
        qreal y = box.center().y();
        if (std::ranges::any_of(lane.bands, [&](const LaneBand& band) {
                return band.tone != LaneBand::Tone::Bad && band.from <= mark.at && mark.at <= band.to;
            }))
            y = top; // clear of the band's text
        else if (hasSeveralServers)
            y += markSize * (mark.serverIndex % 2 == 0 ? -0.55 : 0.55); // servers may scrape at the same moment
        if (mark.at >= scale.from)
            paintLaneMark(painter, {scale.xOf(mark.at), y}, markSize, mark);
    }
}

} // namespace

LaneChart::LaneChart(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("laneChart"));
    setAttribute(Qt::WA_OpaquePaintEvent);
}

void LaneChart::setLanes(Lanes lanes)
{
    if (lanes == m_lanes)
        return;
    m_lanes = std::move(lanes);
    QStringList sentences{m_lanes.headings.join(QStringLiteral(", "))};
    for (const auto& lane : m_lanes.rows) {
        auto parts = lane.cells;
        parts.removeAll(QString());
        for (const auto& entry : m_lanes.legend)
            if (const auto count = std::ranges::count(lane.marks, entry.first, &LaneMark::style); count > 0)
                parts << QStringLiteral("%1: %2").arg(entry.second, QString::number(count));
        for (const auto& band : lane.bands)
            if (band.to > m_lanes.from)
                parts << labTime(band.from, m_lanes.labStart) + u' ' + band.text;
        sentences << parts.join(QStringLiteral(", "));
    }
    setAccessibleDescription(sentences.join(QStringLiteral(". ")));
    update();
}

QList<qreal> LaneChart::columnEdges() const
{
    // Round the widths up, so that the axis does not move whenever a number in a cell changes.
    const qreal unit = 1.5 * Theme::letter();
    const QFontMetricsF metrics(Theme::font(0.95, QFont::DemiBold));
    QList<qreal> edges{laneChartMargin};
    for (qsizetype column = 0; column < m_lanes.headings.size(); ++column) {
        qreal width = metrics.horizontalAdvance(m_lanes.headings[column]);
        for (const auto& lane : m_lanes.rows)
            width = std::max(width, metrics.horizontalAdvance(lane.cells.value(column)));
        edges << edges.last() + std::ceil(width / unit + 0.4) * unit;
    }
    return edges;
}

void LaneChart::paintLegend(QPainter& painter, const QRectF& box) const
{
    const qreal em = Theme::letter();
    QRectF rest = box;
    painter.setFont(Theme::font(0.92));
    for (const auto& [style, text] : m_lanes.legend) {
        const qreal width = 1.3 * em + painter.fontMetrics().horizontalAdvance(text);
        if (width > rest.width())
            break;
        paintLaneMark(painter, {rest.left() + em / 2, rest.center().y()}, 0.7 * em, {.style = style});
        painter.setPen(Theme::instance().colors().muted);
        painter.drawText(rest.adjusted(1.3 * em, 0, 0, 0), Qt::AlignVCenter, text);
        rest.setLeft(rest.left() + width + 1.2 * em);
    }
}

void LaneChart::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    if (m_lanes.rows.empty())
        return;
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal em = Theme::letter(), line = 1.7 * em, right = width() - laneChartMargin;
    const auto edges = columnEdges();
    const bool isNarrow = edges.last() > 0.62 * width(); // the cells then get a line above their row
    const qreal rowHeight = std::min((height() - 2 * line) / qreal(m_lanes.rows.size()), 4.5 * em);
    const qreal bottom = line + rowHeight * qreal(m_lanes.rows.size());
    const TimeScale scale{.from = m_lanes.from,
        .to = m_lanes.to,
        .left = (isNarrow ? laneChartMargin : edges.last()) + em,
        .right = right - em};
    painter.setFont(Theme::font(0.92));
    for (const auto& tick : computeRulerMarks(scale, m_lanes.labStart, 6 * em)) {
        painter.fillRect(QRectF(tick.x, line, 1, bottom - line), colors.hairline);
        painter.setPen(colors.muted);
        painter.drawText(QRectF(tick.x - 3 * em, 0, 6 * em, line), Qt::AlignCenter, tick.text);
    }
    const auto paintCells = [&](const QStringList& cells, const QRectF& box, const QColor& color) {
        painter.setPen(color);
        for (qsizetype i = 0; i < cells.size(); ++i) {
            painter.setFont(Theme::font(0.95, i == 0 ? QFont::DemiBold : QFont::Normal));
            const auto cell = box.adjusted(edges[i], 0, 0, 0);
            painter.drawText(
                cell, Qt::AlignVCenter, painter.fontMetrics().elidedText(cells[i], Qt::ElideRight, int(cell.width())));
        }
    };
    if (!isNarrow)
        paintCells(m_lanes.headings, {0, 0, right, line}, colors.muted);

    const qreal markSize =
        std::clamp(0.75 * (scale.xOf(scale.from + m_lanes.markInterval) - scale.left), 0.3 * em, 0.85 * em);
    QRectF row(0, line, right, rowHeight);
    for (const auto& lane : m_lanes.rows) {
        paintCells(isNarrow ? QStringList(lane.cells.join(QStringLiteral("  "))) : lane.cells,
            {row.topLeft(), QSizeF(right, isNarrow ? line : rowHeight)}, colors.text);
        paintLaneContent(painter, scale, row.adjusted(0, isNarrow ? line : 0, 0, 0), lane, markSize);
        row.translate(0, rowHeight);
    }
    paintLegend(painter, {laneChartMargin, bottom, right - laneChartMargin, line});
}

} // namespace halab::app
