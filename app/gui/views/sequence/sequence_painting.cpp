// The painting code of SequenceView.

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/session/playhead.h"
#include "gui/views/sequence/sequence_view.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

/// Opacity of the diagram items that are not causally related to the item under the mouse.
constexpr qreal unrelatedItemOpacity = 0.25;
/// Opacity of the diagram items that start after the currently displayed time.
constexpr qreal futureItemOpacity = 0.5;

} // namespace

qreal SequenceView::opacityOf(const PlacedSequenceItem& placedItem) const
{
    const auto* hovered = m_hoveredEvent == 0 ? nullptr : m_sequence.find(m_hoveredEvent);
    if (hovered && hovered != placedItem.item && !m_sequence.isCausallyRelated(*hovered, *placedItem.item))
        return unrelatedItemOpacity;
    return placedItem.item->from > m_playhead.moment() ? futureItemOpacity : 1;
}

void SequenceView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const auto& colors = Theme::instance().colors();
    painter.fillRect(viewport()->rect(), colors.panel);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_sizes.font);
    if (m_lanes.empty() || isZero(m_playhead.end())) {
        painter.setPen(colors.muted);
        painter.drawText(viewport()->rect(), Qt::AlignCenter, tr("Nothing has happened yet"));
        return;
    }
    paintRuler(painter);
    painter.save();
    painter.setClipRect(QRectF(0, rulerHeight(), viewport()->width(), viewport()->height()));
    painter.translate(0, rulerHeight() - verticalScrollBar()->value());
    paintLanes(painter);
    paintPlayheadLine(painter);
    painter.save();
    painter.setClipRect(QRectF(m_scale.left, -m_sizes.laneHeight, m_scale.right - m_scale.left + 12,
        qreal(m_lanes.size() + 2) * m_sizes.laneHeight));
    for (const auto& placedItem : m_placedItems) { // paint the arrows first, underneath the items
        if (placedItem.item->kind != Kind::Message)
            continue;
        painter.setOpacity(opacityOf(placedItem));
        paintArrow(painter, placedItem);
    }
    for (const auto& placedItem : m_placedItems) {
        painter.setOpacity(opacityOf(placedItem));
        paintItem(painter, placedItem);
    }
    for (const auto& placedItem : m_placedItems) {
        painter.setOpacity(opacityOf(placedItem));
        paintText(painter, placedItem);
    }
    painter.restore();
    if (m_placedItems.empty()) {
        painter.setPen(colors.muted);
        painter.drawText(QRectF(m_scale.left, 0, m_scale.right - m_scale.left, m_sizes.laneHeight * 0.45),
            Qt::AlignCenter, tr("No matching events in this period"));
    }
    paintNames(painter);
    painter.restore();
    paintPlayheadTime(painter);
}

void SequenceView::paintRuler(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const QFontMetricsF metrics(m_sizes.font);
    const qreal tickSpacing = metrics.horizontalAdvance(QStringLiteral("00:00.000")) + 24;
    auto gridColor = colors.hairline;
    gridColor.setAlphaF(0.6F);
    for (const auto& [x, text] : computeRulerMarks(m_scale, m_playhead.labStart(), tickSpacing)) {
        painter.setPen(QPen(gridColor, 1));
        painter.drawLine(QPointF(x, rulerHeight()), QPointF(x, viewport()->height()));
        painter.setPen(colors.muted);
        const qreal labelWidth = metrics.horizontalAdvance(text) + 2; // used to keep the last label inside the view
        const qreal left = std::min(x - labelWidth / 2, viewport()->width() - labelWidth);
        painter.drawText(QRectF(left, 0, labelWidth, rulerHeight()), Qt::AlignCenter, text);
    }
}

void SequenceView::paintLanes(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    for (const auto& lane : m_lanes) {
        if (!lane.isCollapsed() && lane.nodes.front() == m_selectedNode.toStdString())
            painter.fillRect(
                QRectF(0, lane.y - m_sizes.laneHeight / 2, viewport()->width(), m_sizes.laneHeight), colors.accentSoft);
        auto lineColor = colors.scrape;
        lineColor.setAlphaF(0.45F);
        painter.setPen(QPen(lineColor, 1.4));
        painter.drawLine(QPointF(m_scale.left, lane.y), QPointF(m_scale.right, lane.y));
    }
}

void SequenceView::paintNames(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const qreal size = m_sizes.glyphSize * 1.45;
    for (const auto& lane : m_lanes) {
        const QRectF text(
            16 + size + 8, lane.y - m_sizes.laneHeight / 2, nameColumnWidth() - size - 24, m_sizes.laneHeight);
        if (lane.isCollapsed()) {
            painter.setPen(colors.muted);
            const auto label =
                isNarrow() ? QStringLiteral("+%1").arg(lane.nodes.size()) : tr("%1 quiet nodes").arg(lane.nodes.size());
            painter.setFont(Theme::font(0.92));
            painter.drawText(
                isNarrow() ? text.adjusted(-size, 0, 0, 0) : text, Qt::AlignVCenter | Qt::AlignLeft, label);
            continue;
        }
        const auto node = std::ranges::find(m_snapshot->nodes, lane.nodes.front(), &lab::NodeView::name);
        if (node == m_snapshot->nodes.end())
            continue;
        const bool isSelected = node->name == m_selectedNode.toStdString();
        // as in the topology view
        const auto drawnAs = actsAsScrapeTarget(*m_snapshot, *node) ? lab::NodeKind::Target : node->kind;
        drawNodeShape(painter, QRectF(16, lane.y - size / 2, size, size), drawnAs, node->state,
            node->kind == lab::NodeKind::Alertmanager && node->position >= 0 ? QString::number(node->position)
                                                                             : QString());
        if (isNarrow())
            continue;
        painter.setFont(Theme::font(0.95, isSelected ? QFont::DemiBold : QFont::Normal));
        painter.setPen(colors.text);
        painter.drawText(text, Qt::AlignVCenter | Qt::AlignLeft,
            QFontMetricsF(painter.font()).elidedText(sanitizeLine(node->name), Qt::ElideRight, text.width()));
    }
    painter.setFont(m_sizes.font);
}

void SequenceView::paintItem(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& item = *placedItem.item;
    const auto color = theme.meaning(item.colorName);
    const bool isSelected = m_playhead.selectedEvent() != 0 &&
        (item.event == m_playhead.selectedEvent() || item.endEvent == m_playhead.selectedEvent());
    if (item.kind == Kind::Message) {
        paintMessage(painter, placedItem);
    } else if (item.kind == Kind::Decision) {
        paintDecision(painter, placedItem);
    } else if (item.kind == Kind::Wait) {
        const auto background = theme.soft(color);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.panel);
        painter.drawRoundedRect(placedItem.box, 5, 5);
        painter.setBrush(background);
        painter.drawRoundedRect(placedItem.box, 5, 5);
        if (item.isEmphasized) { // emphasized because the peer wait determines who sends
            painter.setPen(QPen(color, 1));
            painter.drawRoundedRect(placedItem.box.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
        }
    } else {
        if (item.kind != Kind::Point) { // the item has a duration
            painter.setPen(QPen(colors.panel, 3));
            painter.drawLine(placedItem.line);
            painter.setPen(QPen(color, 1.5, Qt::DotLine));
            painter.drawLine(placedItem.line);
        }
        const QPointF at(placedItem.line.x1(), placedItem.box.center().y());
        const RunMark mark{.icon = item.icon, .colorName = item.colorName, .text = {}};
        if (std::holds_alternative<std::monostate>(item.icon)) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.muted);
            painter.drawEllipse(at, 2.5, 2.5);
        } else {
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.panel);
            painter.drawEllipse(at, m_sizes.glyphSize * 0.7, m_sizes.glyphSize * 0.7);
            drawRunMark(painter, at, m_sizes.glyphSize, mark);
        }
    }
    if (!isSelected)
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colors.accent, hasFocus() ? 2.5 : 1.6));
    painter.drawRoundedRect(placedItem.box.adjusted(-3, -3, 3, 3), 8, 8);
}

void SequenceView::paintText(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const auto& item = *placedItem.item;
    if (placedItem.text.isEmpty() || item.kind == Kind::Decision || (item.kind == Kind::Message && !item.isLost))
        return;
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(item.colorName);
    if (item.kind == Kind::Wait) {
        painter.setPen(theme.readable(color, theme.soft(color)));
        const auto visibleBox =
            placedItem.box.intersected(QRectF(m_scale.left, -1e6, m_scale.right - m_scale.left, 2e6));
        return painter.drawText(visibleBox, Qt::AlignCenter, placedItem.text);
    }
    const auto& lane = m_lanes[std::size_t(placedItem.lane)];
    const bool isOnSelected = item.kind != Kind::Message && item.kind != Kind::LinkCut && !lane.isCollapsed() &&
        lane.nodes.front() == m_selectedNode.toStdString();
    const auto background = isOnSelected ? theme.colors().accentSoft : theme.colors().panel;
    const QFontMetricsF metrics(m_sizes.font);
    const QRectF text(placedItem.textX, placedItem.box.center().y() - metrics.height() / 2,
        metrics.horizontalAdvance(placedItem.text), metrics.height());
    painter.fillRect(text.adjusted(-3, 0, 3, 0), background);
    painter.setPen(theme.readable(color, background));
    painter.drawText(text, Qt::AlignVCenter | Qt::AlignLeft, placedItem.text);
}

void SequenceView::paintArrow(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const QPen pen(Theme::instance().meaning(placedItem.item->colorName), 1.6);
    painter.setPen(placedItem.item->isInferred ? QPen(pen.brush(), pen.widthF(), Qt::DashLine) : pen);
    painter.drawLine(placedItem.line);
    painter.setPen(pen);
    if (placedItem.item->isLost)
        return;
    constexpr qreal length = 7, spread = 25;
    QLineF barb = QLineF(placedItem.line.p2(), placedItem.line.p1());
    barb.setLength(length);
    const qreal angle = barb.angle();
    for (const qreal side : {-spread, spread}) {
        barb.setAngle(angle + side);
        painter.drawLine(barb);
    }
}

void SequenceView::paintMessage(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const auto& theme = Theme::instance();
    const auto& item = *placedItem.item;
    const auto color = theme.meaning(item.colorName);
    const auto at = item.isLost ? placedItem.line.p2() : placedItem.box.center();
    if (const auto* glyph = std::get_if<Glyph>(&item.icon))
        drawGlyph(painter, at, m_sizes.glyphSize, *glyph);
    if (item.isLost && item.colorName != u"scrape")
        drawSymbol(painter,
            QRectF(at.x() + m_sizes.glyphSize * 0.6, at.y() - m_sizes.glyphSize * 0.4, m_sizes.glyphSize * 0.8,
                m_sizes.glyphSize * 0.8),
            Symbol::Cross, theme.colors().alert);
    painter.setPen(theme.readable(color, theme.colors().panel));
    if (placedItem.count > 1)
        painter.drawText(QPointF(at.x() + m_sizes.glyphSize * 0.8, at.y() + 4), QString::number(placedItem.count));
    if (!isZero(item.previousArrival))
        paintNotificationInterval(painter, placedItem);
}

void SequenceView::paintNotificationInterval(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const auto& line = placedItem.intervalLine;
    for (const auto& end : {line.p1(), line.p2()})
        painter.drawLine(end - QPointF(0, 4), end + QPointF(0, 4));
    const auto& box = placedItem.intervalBox;
    if (placedItem.intervalText.isEmpty() || box.left() > line.x2()) {
        painter.drawLine(line);
    } else {
        painter.drawLine(line.p1(), QPointF(box.left(), line.y1()));
        painter.drawLine(QPointF(box.right(), line.y1()), line.p2());
    }
    painter.drawText(box, Qt::AlignCenter, placedItem.intervalText);
}

void SequenceView::paintDecision(QPainter& painter, const PlacedSequenceItem& placedItem) const
{
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(placedItem.item->colorName);
    const auto box = QRectF(placedItem.box.left(), placedItem.box.center().y() - m_sizes.barHeight / 2,
        placedItem.box.width(), m_sizes.barHeight);
    painter.setPen(QPen(color, 1.6, placedItem.item->isInferred ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(theme.colors().panel);
    painter.drawRoundedRect(box, m_sizes.barHeight / 2, m_sizes.barHeight / 2);
    if (const auto* symbol = std::get_if<Symbol>(&placedItem.item->icon); symbol && placedItem.text.isEmpty()) {
        const qreal inset = m_sizes.barHeight * 0.2;
        return drawSymbol(painter,
            QRectF(box.center().x() - m_sizes.barHeight / 2 + inset, box.top() + inset, m_sizes.barHeight - 2 * inset,
                m_sizes.barHeight - 2 * inset),
            *symbol, color);
    }
    painter.setPen(theme.readable(color, theme.colors().panel));
    painter.drawText(box, Qt::AlignCenter, placedItem.text);
}

/// Paints the playhead's vertical line. Called before the items are painted, so that the line doesn't cover the newest
/// labels.
void SequenceView::paintPlayheadLine(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const qreal x = m_scale.xOf(m_playhead.moment());
    if (x < m_scale.left || x > m_scale.right + 1)
        return;
    painter.setPen(QPen(m_playhead.isLive() ? colors.ok : colors.accent, 2));
    const qreal top = verticalScrollBar()->value();
    painter.drawLine(QPointF(x, top), QPointF(x, top + viewport()->height()));
}

/// Paints the time of the playhead (the cursor on the time axis) on the ruler. Does nothing while the view shows the
/// present.
void SequenceView::paintPlayheadTime(QPainter& painter) const
{
    const auto& theme = Theme::instance();
    const qreal x = m_scale.xOf(m_playhead.moment());
    if (m_playhead.isLive() || x < m_scale.left || x > m_scale.right + 1)
        return;
    painter.setOpacity(1);
    const auto text = labTime(m_playhead.moment(), m_playhead.labStart());
    const qreal width = QFontMetricsF(m_sizes.font).horizontalAdvance(text) + 12;
    const QRectF pill(std::clamp(x - width / 2, m_scale.left, std::max(m_scale.left, m_scale.right + 12 - width)), 2,
        width, rulerHeight() - 4);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.colors().accent);
    painter.drawRoundedRect(pill, 4, 4);
    painter.setPen(theme.colors().onAccent);
    painter.drawText(pill, Qt::AlignCenter, text);
}

} // namespace halab::app
