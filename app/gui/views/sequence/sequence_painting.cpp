// The painting code of SequenceView.

#include "gui/kit/theme/kind_looks.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/playhead.h"
#include "gui/views/sequence/sequence_view.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

constexpr qreal faded = 0.25; ///< For items not causally related to the hovered one.
constexpr qreal later = 0.5; ///< For items after the playhead.

} // namespace

qreal SequenceView::strengthOf(const PlacedItem& one) const
{
    const auto* hovered = m_hovered == 0 ? nullptr : m_sequence.find(m_hovered);
    if (hovered && hovered != one.item && !m_sequence.isRelated(*hovered, *one.item))
        return faded;
    return one.item->from > m_playhead.moment() ? later : 1;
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
    paintNow(painter);
    painter.save();
    painter.setClipRect(QRectF(
        m_scale.left, -m_sizes.lane, m_scale.right - m_scale.left + 12, qreal(m_lanes.size() + 2) * m_sizes.lane));
    for (const auto& one : m_placed) { // paint the arrows first, underneath the items
        if (one.item->kind != Kind::Message)
            continue;
        painter.setOpacity(strengthOf(one));
        paintArrow(painter, one);
    }
    for (const auto& one : m_placed) {
        painter.setOpacity(strengthOf(one));
        paintItem(painter, one);
    }
    for (const auto& one : m_placed) {
        painter.setOpacity(strengthOf(one));
        paintText(painter, one);
    }
    painter.restore();
    if (m_placed.empty()) {
        painter.setPen(colors.muted);
        painter.drawText(QRectF(m_scale.left, 0, m_scale.right - m_scale.left, m_sizes.lane * 0.45), Qt::AlignCenter,
            tr("No matching events in this period"));
    }
    paintNames(painter);
    painter.restore();
    paintMoment(painter);
}

void SequenceView::paintRuler(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const QFontMetricsF metrics(m_sizes.font);
    const qreal distance = metrics.horizontalAdvance(QStringLiteral("00:00.000")) + 24;
    auto hair = colors.hairline;
    hair.setAlphaF(0.6F);
    for (const auto& [x, text] : rulerOf(m_scale, m_playhead.start(), distance)) {
        painter.setPen(QPen(hair, 1));
        painter.drawLine(QPointF(x, rulerHeight()), QPointF(x, viewport()->height()));
        painter.setPen(colors.muted);
        const qreal wide = metrics.horizontalAdvance(text) + 2; // used to keep the last label inside the view
        const qreal left = std::min(x - wide / 2, viewport()->width() - wide);
        painter.drawText(QRectF(left, 0, wide, rulerHeight()), Qt::AlignCenter, text);
    }
}

void SequenceView::paintLanes(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    for (const auto& lane : m_lanes) {
        if (!lane.isQuiet() && lane.nodes.front() == m_selectedNode.toStdString())
            painter.fillRect(
                QRectF(0, lane.y - m_sizes.lane / 2, viewport()->width(), m_sizes.lane), colors.accentSoft);
        auto line = colors.scrape;
        line.setAlphaF(0.45F);
        painter.setPen(QPen(line, 1.4));
        painter.drawLine(QPointF(m_scale.left, lane.y), QPointF(m_scale.right, lane.y));
    }
}

void SequenceView::paintNames(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const qreal size = m_sizes.glyph * 1.45;
    for (const auto& lane : m_lanes) {
        const QRectF text(16 + size + 8, lane.y - m_sizes.lane / 2, namesWidth() - size - 24, m_sizes.lane);
        if (lane.isQuiet()) {
            painter.setPen(colors.muted);
            const auto all =
                isNarrow() ? QStringLiteral("+%1").arg(lane.nodes.size()) : tr("%1 quiet nodes").arg(lane.nodes.size());
            painter.setFont(Theme::font(0.92));
            painter.drawText(isNarrow() ? text.adjusted(-size, 0, 0, 0) : text, Qt::AlignVCenter | Qt::AlignLeft, all);
            continue;
        }
        const auto node = std::ranges::find(m_snapshot->nodes, lane.nodes.front(), &lab::NodeView::name);
        if (node == m_snapshot->nodes.end())
            continue;
        const bool isSelected = node->name == m_selectedNode.toStdString();
        const auto drawnAs = isApp(*m_snapshot, *node) ? lab::NodeKind::Target : node->kind; // as in the topology view
        drawNodeShape(painter, QRectF(16, lane.y - size / 2, size, size), drawnAs, node->state,
            node->kind == lab::NodeKind::Alertmanager && node->position >= 0 ? QString::number(node->position)
                                                                             : QString());
        if (isNarrow())
            continue;
        painter.setFont(Theme::font(0.95, isSelected ? QFont::DemiBold : QFont::Normal));
        painter.setPen(colors.text);
        painter.drawText(text, Qt::AlignVCenter | Qt::AlignLeft,
            QFontMetricsF(painter.font()).elidedText(shownLine(node->name), Qt::ElideRight, text.width()));
    }
    painter.setFont(m_sizes.font);
}

void SequenceView::paintItem(QPainter& painter, const PlacedItem& one) const
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& item = *one.item;
    const auto color = theme.meaning(item.meaning);
    const bool isChosen = m_playhead.chosenEvent() != 0 &&
        (item.event == m_playhead.chosenEvent() || item.last == m_playhead.chosenEvent());
    if (item.kind == Kind::Message) {
        paintMessage(painter, one);
    } else if (item.kind == Kind::Decision) {
        paintDecision(painter, one);
    } else if (item.kind == Kind::Wait) {
        const auto ground = theme.soft(color);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.panel);
        painter.drawRoundedRect(one.box, 5, 5);
        painter.setBrush(ground);
        painter.drawRoundedRect(one.box, 5, 5);
        if (item.isStrong) { // emphasized because the peer wait determines who sends
            painter.setPen(QPen(color, 1));
            painter.drawRoundedRect(one.box.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
        }
    } else {
        if (item.kind != Kind::Point) { // the item has a duration
            painter.setPen(QPen(colors.panel, 3));
            painter.drawLine(one.line);
            painter.setPen(QPen(color, 1.5, Qt::DotLine));
            painter.drawLine(one.line);
        }
        const QPointF at(one.line.x1(), one.box.center().y());
        const RunMark mark{.picture = item.picture, .meaning = item.meaning, .text = {}};
        if (std::holds_alternative<std::monostate>(item.picture)) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.muted);
            painter.drawEllipse(at, 2.5, 2.5);
        } else {
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.panel);
            painter.drawEllipse(at, m_sizes.glyph * 0.7, m_sizes.glyph * 0.7);
            drawRunMark(painter, at, m_sizes.glyph, mark);
        }
    }
    if (!isChosen)
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colors.accent, hasFocus() ? 2.5 : 1.6));
    painter.drawRoundedRect(one.box.adjusted(-3, -3, 3, 3), 8, 8);
}

void SequenceView::paintText(QPainter& painter, const PlacedItem& one) const
{
    const auto& item = *one.item;
    if (one.text.isEmpty() || item.kind == Kind::Decision || (item.kind == Kind::Message && !item.isLost))
        return;
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(item.meaning);
    if (item.kind == Kind::Wait) {
        painter.setPen(theme.readable(color, theme.soft(color)));
        const auto seen = one.box.intersected(QRectF(m_scale.left, -1e6, m_scale.right - m_scale.left, 2e6));
        return painter.drawText(seen, Qt::AlignCenter, one.text);
    }
    const auto& lane = m_lanes[std::size_t(one.lane)];
    const bool isOnSelected = item.kind != Kind::Message && item.kind != Kind::Cut && !lane.isQuiet() &&
        lane.nodes.front() == m_selectedNode.toStdString();
    const auto ground = isOnSelected ? theme.colors().accentSoft : theme.colors().panel;
    const QFontMetricsF metrics(m_sizes.font);
    const QRectF text(
        one.textX, one.box.center().y() - metrics.height() / 2, metrics.horizontalAdvance(one.text), metrics.height());
    painter.fillRect(text.adjusted(-3, 0, 3, 0), ground);
    painter.setPen(theme.readable(color, ground));
    painter.drawText(text, Qt::AlignVCenter | Qt::AlignLeft, one.text);
}

void SequenceView::paintArrow(QPainter& painter, const PlacedItem& one) const
{
    const QPen pen(Theme::instance().meaning(one.item->meaning), 1.6);
    painter.setPen(one.item->isConcluded ? QPen(pen.brush(), pen.widthF(), Qt::DashLine) : pen);
    painter.drawLine(one.line);
    painter.setPen(pen);
    if (one.item->isLost)
        return;
    constexpr qreal length = 7, spread = 25;
    QLineF barb = QLineF(one.line.p2(), one.line.p1());
    barb.setLength(length);
    const qreal angle = barb.angle();
    for (const qreal side : {-spread, spread}) {
        barb.setAngle(angle + side);
        painter.drawLine(barb);
    }
}

void SequenceView::paintMessage(QPainter& painter, const PlacedItem& one) const
{
    const auto& theme = Theme::instance();
    const auto& item = *one.item;
    const auto color = theme.meaning(item.meaning);
    const auto at = item.isLost ? one.line.p2() : one.box.center();
    if (const auto* glyph = std::get_if<Glyph>(&item.picture))
        drawGlyph(painter, at, m_sizes.glyph, *glyph);
    if (item.isLost && item.meaning != u"scrape")
        drawSymbol(painter,
            QRectF(
                at.x() + m_sizes.glyph * 0.6, at.y() - m_sizes.glyph * 0.4, m_sizes.glyph * 0.8, m_sizes.glyph * 0.8),
            Symbol::Cross, theme.colors().alert);
    painter.setPen(theme.readable(color, theme.colors().panel));
    if (one.count > 1)
        painter.drawText(QPointF(at.x() + m_sizes.glyph * 0.8, at.y() + 4), QString::number(one.count));
    if (!isZero(item.previous))
        paintDistance(painter, one);
}

void SequenceView::paintDistance(QPainter& painter, const PlacedItem& one) const
{
    const auto& line = one.distance;
    for (const auto& end : {line.p1(), line.p2()})
        painter.drawLine(end - QPointF(0, 4), end + QPointF(0, 4));
    const auto& box = one.distanceBox;
    if (one.distanceText.isEmpty() || box.left() > line.x2()) {
        painter.drawLine(line);
    } else {
        painter.drawLine(line.p1(), QPointF(box.left(), line.y1()));
        painter.drawLine(QPointF(box.right(), line.y1()), line.p2());
    }
    painter.drawText(box, Qt::AlignCenter, one.distanceText);
}

void SequenceView::paintDecision(QPainter& painter, const PlacedItem& one) const
{
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(one.item->meaning);
    const auto box = QRectF(one.box.left(), one.box.center().y() - m_sizes.bar / 2, one.box.width(), m_sizes.bar);
    painter.setPen(QPen(color, 1.6, one.item->isConcluded ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(theme.colors().panel);
    painter.drawRoundedRect(box, m_sizes.bar / 2, m_sizes.bar / 2);
    if (const auto* symbol = std::get_if<Symbol>(&one.item->picture); symbol && one.text.isEmpty()) {
        const qreal inset = m_sizes.bar * 0.2;
        return drawSymbol(painter,
            QRectF(box.center().x() - m_sizes.bar / 2 + inset, box.top() + inset, m_sizes.bar - 2 * inset,
                m_sizes.bar - 2 * inset),
            *symbol, color);
    }
    painter.setPen(theme.readable(color, theme.colors().panel));
    painter.drawText(box, Qt::AlignCenter, one.text);
}

/// Called before the items are painted, so that the line doesn't cross the newest labels.
void SequenceView::paintNow(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const qreal x = m_scale.xOf(m_playhead.moment());
    if (x < m_scale.left || x > m_scale.right + 1)
        return;
    painter.setPen(QPen(m_playhead.isLive() ? colors.ok : colors.accent, 2));
    const qreal top = verticalScrollBar()->value();
    painter.drawLine(QPointF(x, top), QPointF(x, top + viewport()->height()));
}

/// Paints the playhead's time on the ruler, unless the playhead is live.
void SequenceView::paintMoment(QPainter& painter) const
{
    const auto& theme = Theme::instance();
    const qreal x = m_scale.xOf(m_playhead.moment());
    if (m_playhead.isLive() || x < m_scale.left || x > m_scale.right + 1)
        return;
    painter.setOpacity(1);
    const auto text = labTime(m_playhead.moment(), m_playhead.start());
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
