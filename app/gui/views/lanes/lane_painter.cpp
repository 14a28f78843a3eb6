#include "gui/views/lanes/lane_painter.h"

#include "common/lab_time.h"
#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/topology/state_painting.h"

#include <QPainter>

#include <algorithm>
#include <set>

namespace halab::app {

namespace {

class LanePainter {
public:
    explicit LanePainter(const LaneView& view)
        : m_view(view)
        , m_painter(view.viewport())
    {
    }

    void paint()
    {
        using enum LaneItem::Shape;
        m_painter.fillRect(m_bounds, m_theme.colors().panel);
        for (std::size_t row = 0; row < m_lanes.rows.size(); ++row)
            paintRow(row);
        if (!m_lanes.rows.empty())
            paintAxis();
        m_painter.setRenderHint(QPainter::Antialiasing);
        paintLegend();
        m_painter.setPen(m_theme.colors().muted);
        if (m_layout.items.empty())
            m_painter.drawText(m_bounds.adjusted(m_layout.scale.left, 0, 0, 0), Qt::AlignCenter | Qt::TextWordWrap,
                m_lanes.placeholder);

        m_painter.setClipRect(m_bounds.adjusted(0, m_sizes.axisHeight - 2, 0, 0));
        m_painter.setFont(m_sizes.boldFont);
        paintAll(Tick, &LanePainter::paintTick);
        paintAll(Bar, &LanePainter::paintBar);
        paintAll(Mark, &LanePainter::paintArrows);
        paintFolds();
        paintAll(Mark, &LanePainter::paintMark);
        for (const auto shape : {Tick, Bar, Mark})
            paintAll(shape, &LanePainter::paintLabel);
        for (std::size_t row = 0; row < m_lanes.rows.size(); ++row)
            paintSamples(row);
        paintSelection();
    }

private:
    void paintAll(LaneItem::Shape shape, void (LanePainter::*paintItem)(const PlacedLaneItem&))
    {
        for (const auto& placed : m_layout.items) {
            if (placed.shape != shape || !m_view.isLineVisible(placed.line))
                continue;
            m_painter.setOpacity(m_view.opacityOf(placed.item()));
            (this->*paintItem)(placed);
        }
        m_painter.setOpacity(1);
    }

    qreal linesBottom() const { return m_sizes.axisHeight + m_layout.visibleLineCount * m_layout.lineHeight; }
    qreal middleOf(int line) const
    {
        return m_view.linesTop() + (line + 0.5) * m_layout.lineHeight - m_sizes.tickHeight / 2;
    }
    QColor colorOf(const LaneItem& item) const { return m_theme.meaning(item.colorName); }
    QColor fillOf(const LaneItem& bar) const
    {
        return bar.style == LaneItem::Style::Filled ? colorOf(bar) : m_theme.soft(colorOf(bar));
    }

    QPen outlineOf(const LaneItem& item) const
    {
        using enum LaneItem::Style;
        return {colorOf(item), 1.4,
            item.style == Dashed         ? Qt::DashLine
                : item.style == Outlined ? Qt::SolidLine
                                         : Qt::NoPen};
    }

    void paintCells(const QStringList& cells, const QRectF& box, const QColor& color)
    {
        const auto& edges = m_layout.columnEdges;
        m_painter.setPen(color);
        for (qsizetype i = 0; i < cells.size(); ++i) {
            const auto cell = box.adjusted(edges[i], 0, i + 1 < cells.size() ? edges[i + 1] - box.right() : 0, 0);
            m_painter.setFont(i == 0 ? m_sizes.boldFont : m_sizes.plainFont);
            drawCachedText(
                m_painter, cell, Qt::AlignLeft, elidedText(cells[i], m_painter.font(), Qt::ElideMiddle, cell.width()));
        }
    }

    void paintRow(std::size_t row)
    {
        const auto& colors = m_theme.colors();
        const auto& lane = m_lanes.rows[row];
        const auto box = m_view.cellsBoxOf(row);
        if (box.isEmpty())
            return;
        if (!lane.node.empty() && lane.node == m_view.selectedNode())
            m_painter.fillRect(box, colors.accentSoft);
        m_painter.fillRect(
            QRectF(m_sizes.margin, box.top() - 1, m_bounds.width() - 2 * m_sizes.margin, 1), colors.hairline);
        paintCells(m_layout.hasCellsAbove ? QStringList(lane.cells.join(QStringLiteral("  "))) : lane.cells,
            box.adjusted(0, 0, 0, -m_sizes.tickHeight), lane.isOptional ? colors.muted : colors.text);
    }

    /// Paints a line through all rows. It leaves out their cells if those stand above the axis.
    void paintVerticalLine(qreal x)
    {
        qreal top = m_sizes.axisHeight - 2;
        for (std::size_t row = 0; m_layout.hasCellsAbove && row < m_lanes.rows.size(); ++row) {
            const auto cells = m_view.cellsBoxOf(row);
            if (cells.isEmpty())
                continue;
            m_painter.drawLine(QLineF(x, top, x, cells.top()));
            top = cells.bottom();
        }
        m_painter.drawLine(QLineF(x, top, x, linesBottom()));
    }

    /// Paints the column headings, the playhead and the dividers, and then the times that still fit.
    void paintAxis()
    {
        const auto& colors = m_theme.colors();
        const auto& scale = m_layout.scale;
        std::vector<QRectF> occupied;
        if (!m_layout.hasCellsAbove && !m_lanes.headings.isEmpty())
            paintCells(m_lanes.headings, occupied.emplace_back(0, 0, m_layout.headingsRight, m_sizes.axisHeight),
                colors.muted);
        m_painter.setFont(m_sizes.plainFont);
        const auto paintLine = [&](qreal x, const QString& text, const QPen& pen, const QColor& color) {
            if (x < scale.left - 1 || x > scale.right + 1)
                return;
            m_painter.setPen(pen);
            paintVerticalLine(std::round(x));
            const qreal width = cachedTextWidth(m_sizes.plainFont, text) + 2 * m_sizes.padding;
            const QRectF box(x - width / 2, 0, width, m_sizes.axisHeight - 1);
            if (!m_bounds.contains(box) ||
                std::ranges::any_of(occupied, [&](const QRectF& other) { return other.intersects(box); }))
                return;
            m_painter.setPen(color);
            drawCachedText(m_painter, occupied.emplace_back(box), Qt::AlignHCenter, text);
        };
        if (!isZero(m_lanes.playhead))
            paintLine(scale.xOf(m_lanes.playhead), laneTimeText(m_lanes.playhead, m_lanes.labStart),
                QPen(colors.accent, 2), colors.accentText);
        for (const auto& [at, text] : m_lanes.dividers)
            paintLine(scale.xOf(at), text, QPen(colors.muted, 1, Qt::DotLine), colors.text);
        for (const auto& tick : computeRulerMarks(scale, m_lanes.labStart, 5 * m_sizes.textHeight))
            paintLine(tick.x, tick.text, QPen(colors.hairline), colors.muted);
    }

    void paintFolds()
    {
        for (const auto& fold : m_layout.scale.folds) {
            const QRectF box(QPointF(fold.left, m_sizes.axisHeight), QPointF(fold.right, linesBottom()));
            m_painter.save();
            m_painter.fillRect(box, m_theme.colors().panel);
            m_painter.setPen(QPen(m_theme.colors().muted, 1, Qt::DotLine));
            m_painter.drawLine(box.topLeft(), box.bottomLeft());
            m_painter.drawLine(box.topRight(), box.bottomRight());
            m_painter.translate(box.bottomLeft());
            m_painter.rotate(-90);
            m_painter.setFont(m_sizes.plainFont);
            if (box.width() >= m_sizes.textHeight)
                m_painter.drawText(QRectF(0, 0, box.height(), box.width()), Qt::AlignCenter,
                    LaneView::tr("%1 later").arg(distanceText(fold.omittedDuration)));
            m_painter.restore();
        }
    }

    void paintTick(const PlacedLaneItem& placed)
    {
        const auto& item = placed.item();
        const auto box = m_view.boxOf(placed);
        const auto middle = box.center();
        const qreal radius = std::min(box.width(), box.height()) / 2 - 0.5;
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(colorOf(item));
        if (item.icon == RunMark::Icon()) { // the triangle stays visible below a bar
            const QRectF stem(middle.x() - 1, box.top() - m_sizes.textHeight, 2, m_sizes.textHeight + 1);
            const auto isCrossed = [&](const PlacedLaneItem& other) {
                return other.line == placed.line && other.labelBox.translated(0, m_view.linesTop()).intersects(stem);
            };
            if (std::ranges::none_of(m_layout.items, isCrossed))
                m_painter.drawRect(stem);
            m_painter.drawPolygon(QPolygonF{{middle.x(), box.top() - 1}, box.bottomRight(), box.bottomLeft()});
        } else if (item.icon == RunMark::Icon(Symbol::Cross)) {
            m_painter.setPen(QPen(colorOf(item), radius / 2));
            for (const qreal dy : {-radius, radius})
                m_painter.drawLine(middle - QPointF(radius, dy), middle + QPointF(radius, dy));
        } else {
            m_painter.drawEllipse(middle, radius, radius);
        }
    }

    void paintBar(const PlacedLaneItem& placed)
    {
        const qreal inset = std::min(1.0, placed.box.width() / 4);
        m_painter.setPen(outlineOf(placed.item()));
        m_painter.setBrush(fillOf(placed.item()));
        m_painter.drawRoundedRect(
            m_view.boxOf(placed).adjusted(inset, 0, -inset, 0), m_sizes.tickHeight, m_sizes.tickHeight);
    }

    /// Paints one arrow from each row that sent one of the messages in `placed`.
    void paintArrows(const PlacedLaneItem& placed)
    {
        const auto box = m_view.boxOf(placed);
        std::set<int> senders{-1, placed.row};
        for (const auto* item : placed.items) {
            if (!senders.insert(item->senderRow).second || m_layout.rows[std::size_t(item->senderRow)].lineCount == 0)
                continue;
            const QPointF tip(
                box.left() + m_sizes.markWidth / 2, item->senderRow < placed.row ? box.top() : box.bottom());
            QLineF line(tip,
                {m_layout.scale.xOf(std::max(item->sentAt, m_lanes.from)),
                    middleOf(m_layout.rows[std::size_t(item->senderRow)].firstLine)});
            m_painter.setPen(
                QPen(colorOf(*item), 1.3, item->style == LaneItem::Style::Dashed ? Qt::DashLine : Qt::SolidLine));
            m_painter.drawLine(line);
            line.setLength(m_sizes.padding);
            for (const qreal turn : {-28, 56}) {
                line.setAngle(line.angle() + turn);
                m_painter.drawLine(line);
            }
        }
    }

    void paintMark(const PlacedLaneItem& placed)
    {
        const auto& item = placed.item();
        const auto box = m_view.boxOf(placed);
        const QPointF middle(box.left() + m_sizes.markWidth / 2, box.center().y());
        m_painter.setPen(outlineOf(item));
        m_painter.setBrush(m_theme.colors().panel);
        m_painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), m_sizes.tickHeight, m_sizes.tickHeight);
        m_painter.setBrush(colorOf(item));
        if (item.icon == RunMark::Icon())
            m_painter.drawEllipse(middle, m_sizes.padding / 2, m_sizes.padding / 2);
        else
            drawRunMark(m_painter, middle, m_sizes.markWidth * 0.68,
                {.icon = item.icon, .colorName = item.colorName, .text = {}});
        if (placed.items.size() == 1)
            return;
        m_painter.setPen(m_theme.readable(colorOf(item), m_theme.colors().panel));
        m_painter.drawText(
            box.adjusted(m_sizes.markWidth, 0, 0, 0), Qt::AlignVCenter, QString::number(placed.items.size()));
    }

    void paintLabel(const PlacedLaneItem& placed)
    {
        if (placed.label.isEmpty())
            return;
        const auto box = placed.labelBox.translated(0, m_view.linesTop());
        const auto* bar = placed.backgroundBar;
        const auto background = bar ? fillOf(*bar) : m_theme.colors().panel;
        m_painter.fillRect(box.adjusted(0, 1.5, 0, -1.5), background); // keeps lines from crossing the text
        const QColor contrast =
            Theme::contrast(Qt::white, background) > Theme::contrast(Qt::black, background) ? Qt::white : Qt::black;
        m_painter.setPen(bar && bar->style == LaneItem::Style::Filled
                ? contrast
                : m_theme.readable(colorOf(placed.item()), background));
        drawCachedText(m_painter, box, Qt::AlignLeft, placed.label);
    }

    void paintSample(const QPointF& at, qreal size, const LaneSample& sample)
    {
        using enum LaneSample::Style;
        if (sample.style == Failure)
            return drawSymbol(m_painter, {at - QPointF(size, size) * 0.8, QSizeF(size, size) * 1.6}, Symbol::Cross,
                m_theme.colors().alert);
        drawServerMark(m_painter, at, size, sample.serverIndex, sample.style != Solid);
        if (sample.style == Struck)
            m_painter.drawLine(at + QPointF(-size, size) * 0.6, at + QPointF(size, -size) * 0.6);
    }

    void paintSamples(std::size_t row)
    {
        const auto& lane = m_lanes.rows[row];
        const auto& scale = m_layout.scale;
        const int line = m_layout.rows[row].firstLine + int(m_layout.hasCellsAbove);
        if (lane.samples.empty() || !m_view.isLineVisible(line))
            return;
        const qreal size = std::clamp(0.75 * (scale.xOf(scale.from + m_lanes.sampleInterval) - scale.left),
            m_sizes.tickHeight, 0.75 * m_sizes.textHeight);
        const bool hasSeveralServers = std::ranges::adjacent_find(lane.samples, std::not_equal_to(),
                                           &LaneSample::serverIndex) != lane.samples.end();
        for (const auto& sample : lane.samples) {
            qreal y = middleOf(line);
            if (std::ranges::any_of(
                    lane.items, [&](const LaneItem& bar) { return bar.from < sample.at && sample.at < bar.to; }))
                y -= m_sizes.barHeightMax / 2; // clear of the bar's label
            else if (hasSeveralServers)
                y += size * (sample.serverIndex % 2 == 0 ? -0.55 : 0.55); // servers may scrape at the same moment
            if (sample.at >= scale.from)
                paintSample({scale.xOf(sample.at), y}, size, sample);
        }
    }

    void paintLegend()
    {
        const qreal unit = m_sizes.textHeight;
        QRectF rest(m_sizes.margin, linesBottom(), m_bounds.width() - m_sizes.margin, m_sizes.barHeightMax);
        m_painter.setFont(m_sizes.plainFont);
        for (const auto& [style, text] : m_lanes.legend) {
            const qreal width = unit + cachedTextWidth(m_sizes.plainFont, text);
            if (width > rest.width() || !m_bounds.contains(rest))
                break;
            paintSample({rest.left() + unit / 3, rest.center().y()}, 0.6 * unit, {.style = style});
            m_painter.setPen(m_theme.colors().muted);
            drawCachedText(m_painter, rest.adjusted(unit, 0, 0, 0), Qt::AlignLeft, text);
            rest.setLeft(rest.left() + width + unit);
        }
    }

    /// Outlines the selected item, or the whole view if it has the focus but no visible selection.
    void paintSelection()
    {
        const auto* placed = m_view.findItem(m_view.selectedId());
        m_painter.setClipping(false);
        m_painter.setBrush(Qt::NoBrush);
        m_painter.setPen(QPen(m_theme.colors().accent, m_view.hasFocus() ? 2 : 1));
        if (placed && m_view.isLineVisible(placed->line))
            m_painter.drawRoundedRect(m_view.boxOf(*placed).adjusted(-2, -2, 2, 2), m_sizes.padding, m_sizes.padding);
        else if (m_view.hasFocus())
            m_painter.drawRect(m_bounds.adjusted(1, 1, -1, -1));
    }

    const LaneView& m_view;
    QPainter m_painter;
    const Theme& m_theme = Theme::instance();
    const Lanes& m_lanes = m_view.lanes();
    const LaneLayout& m_layout = m_view.laneLayout();
    const LaneSizes& m_sizes = m_view.sizes();
    QRectF m_bounds = m_view.viewport()->rect();
};

} // namespace

void paintLaneView(const LaneView& view) { LanePainter(view).paint(); }

} // namespace halab::app
