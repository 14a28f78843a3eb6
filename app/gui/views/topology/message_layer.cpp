#include "gui/views/topology/message_layer.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"
#include "gui/views/topology/topology_viewport.h"

#include <QPainterPath>

#include <algorithm>

namespace halab::app {

void MessageLayer::setMessages(const std::vector<MovingGlyph>& messages)
{
    m_glyphs = messages;
    placeMessages();
}

bool PlacedMessage::looksLike(const PlacedMessage& other) const
{
    return at == other.at && labelBox == other.labelBox && glyph.glyph == other.glyph.glyph &&
        glyph.count == other.glyph.count && glyph.isNews == other.glyph.isNews && glyph.isHeld == other.glyph.isHeld &&
        glyph.isAgain == other.glyph.isAgain && glyph.label == other.glyph.label;
}

void MessageLayer::placeMessages()
{
    m_placedMessages.clear();
    std::vector<QRectF> occupied;
    for (const auto& label : m_topology.linkLabels())
        occupied.insert(occupied.end(), {label.placement.marker, label.placement.textBox});
    for (const auto& note : m_topology.linkNotes())
        occupied.push_back(note.box);
    auto currentFocus = m_glyphs.empty() ? lab::picture::DiagramFocus() : m_topology.focus();
    currentFocus.selected.clear();
    for (const auto& glyph : m_glyphs) {
        const auto line =
            m_topology.lineOf({.from = glyph.from.toStdString(), .to = glyph.to.toStdString(), .layer = glyph.layer});
        if (!m_topology.plan().cardOf(line.from) || !m_topology.plan().cardOf(line.to))
            continue;
        // In a large cluster, routine messages would be constant and hide the few that matter.
        const bool isRoutine = glyph.layer == lab::LinkLayer::Scrape || !glyph.isNews;
        if (isRoutine && !m_topology.plan().bundles.empty() && m_topology.hoveredCard() != line.from &&
            m_topology.hoveredCard() != line.to)
            continue;
        const bool isHidden = glyph.layer == lab::LinkLayer::Scrape &&
            linkVisibility(m_topology.plan(), line, currentFocus) == lab::picture::LinkVisibility::Hidden;
        if (m_topology.isLayerVisible(glyph.layer) && !isHidden && !m_topology.routeOf(line).empty())
            m_placedMessages.push_back(placeMessage(glyph, occupied));
    }
    std::erase_if(m_placedMessages,
        [this](const PlacedMessage& message) { return !message.glyph.isHeld && isBehindNote(message); });
    for (auto& message : m_placedMessages) { // hide a label that would cover another message
        const auto isUnderLabel = [&](const PlacedMessage& other) {
            constexpr qreal half = 6;
            return other.glyph.isNews && other.glyph.layer != lab::LinkLayer::Scrape &&
                message.labelBox.adjusted(-half, -half, half, half).contains(other.at);
        };
        if (message.glyph.count == 1 && !message.labelBox.isNull() &&
            std::ranges::any_of(m_placedMessages, isUnderLabel))
            message.labelBox = {};
    }
}

/// Returns true if `message` would cover the note on a link, such as "silence for InstanceDown".
bool MessageLayer::isBehindNote(const PlacedMessage& message) const
{
    constexpr qreal glyphRadius = 6;
    return std::ranges::any_of(m_topology.linkNotes(), [&](const PlacedLinkNote& placed) {
        return placed.note.kind != LinkNote::Kind::Name &&
            placed.box.adjusted(-glyphRadius, -glyphRadius, glyphRadius, glyphRadius).contains(message.at);
    });
}

/// Returns true if the animated `message` carries state that the node cards currently display: a notification log entry
/// or a silence.
bool MessageLayer::carriesDisplayedState(const MovingGlyph& message) const
{
    return m_topology.showsState() &&
        ((message.glyph == Glyph::LogEntry && m_topology.state().parts.notificationLog) ||
            (message.glyph == Glyph::Silence && m_topology.state().parts.silences));
}

bool MessageLayer::isLostAtCut(const MovingGlyph& message) const
{
    return carriesDisplayedState(message) &&
        std::ranges::any_of(m_topology.state().lostGossip, [&](const LostGossip& lost) {
            return message.from == QString::fromStdString(lost.from) && message.to == QString::fromStdString(lost.to);
        });
}

/// Positions `message` and its label. `occupied` holds the boxes that a text label must avoid. If the message gets a
/// text label, its box is appended.
PlacedMessage MessageLayer::placeMessage(const MovingGlyph& message, std::vector<QRectF>& occupied) const
{
    constexpr qreal middle = 0.5; // the fixed position for reduced motion, and where lost messages stop
    const qreal fraction =
        (Theme::instance().accessibility().lessMotion ? middle : std::clamp(message.progress, 0.0, 1.0)) *
        (isLostAtCut(message) ? middle : 1);
    const bool isScrape = message.layer == lab::LinkLayer::Scrape,
               isNamed = !isScrape && (message.isHeld || message.isAgain);
    const auto line =
        m_topology.lineOf({.from = message.from.toStdString(), .to = message.to.toStdString(), .layer = message.layer});
    PlacedMessage out{.glyph = message,
        .at = toQPointF(lab::picture::pointAlong(m_topology.routeOf(line), fraction)),
        .labelBox = {},
        .area = {}};
    const qreal radius = isNamed ? 16 : 12;
    out.area = {out.at.x() - radius, out.at.y() - radius, 2 * radius, 2 * radius};
    const QFontMetricsF metrics(m_topology.cardStyle().font(0.88, QFont::DemiBold));
    if (isScrape || !message.isNews)
        return out;
    const auto coversCard = [this](const QRectF& box) {
        return std::ranges::any_of(m_topology.scene().layout.cards,
            [&](const auto& entry) { return toQRectF(entry.second.card).intersects(box); });
    };
    if (message.count > 1) {
        const auto countText = QStringLiteral("×%1").arg(message.count);
        out.labelBox = {out.at.x() + (isNamed ? 14 : 10), out.at.y() - metrics.height(),
            metrics.horizontalAdvance(countText) + 2, metrics.height()};
        if (coversCard(out.labelBox)) // try the other side
            out.labelBox.moveRight(2 * out.at.x() - out.labelBox.left());
        if (coversCard(out.labelBox))
            out.labelBox = {};
    } else if (!message.label.isEmpty() &&
        (isNamed || message.layer == lab::LinkLayer::Alert || message.layer == lab::LinkLayer::Gossip)) {
        const qreal labelWidth = metrics.horizontalAdvance(message.label) + 2;
        QRectF label(out.at.x() - labelWidth / 2, out.at.y() - radius - metrics.height(), labelWidth, metrics.height());
        if (message.layer == lab::LinkLayer::Gossip) // its link is vertical, and has its name on the right
            label.moveCenter(out.at - QPointF(radius + labelWidth / 2, 0));
        const auto covers = [&](const QRectF& other) { return other.intersects(label); };
        if (!coversCard(label) && std::ranges::none_of(occupied, covers))
            out.labelBox = label;
        occupied.push_back(out.labelBox);
    }
    out.area |= out.labelBox;
    return out;
}

/// Paints a background-coloured outline around each character, so that text stays legible where it crosses lines.
static void paintTextHalo(QPainter& painter, const QRectF& box, const QString& text)
{
    constexpr qreal haloWidth = 4;
    const QFontMetricsF metrics(painter.font());
    QPainterPath outline;
    outline.addText(box.center().x() - metrics.horizontalAdvance(text) / 2,
        box.center().y() + (metrics.ascent() - metrics.descent()) / 2, painter.font(), text);
    painter.strokePath(
        outline, QPen(Theme::instance().colors().canvas, haloWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
}

void MessageLayer::paintMessage(QPainter& painter, const PlacedMessage& message) const
{
    const auto& colors = Theme::instance().colors();
    const auto& glyph = message.glyph;
    const bool isScrape = glyph.layer == lab::LinkLayer::Scrape;
    if (const int serverIndex = m_topology.state().serverIndexOf(glyph.from.toStdString());
        m_topology.showsState() && glyph.glyph == Glyph::Scrape && serverIndex >= 0)
        return drawServerMark(painter, message.at, 9, serverIndex);
    if (!glyph.isNews && !isLostAtCut(glyph)) { // dim gossip retransmissions
        painter.setOpacity(0.45);
        drawGlyph(painter, message.at, 9, glyph.glyph);
        painter.setOpacity(1);
        return;
    }
    if (!isScrape && (glyph.isHeld || glyph.isAgain)) { // highlight a held or replayed message
        QColor halo = glyph.isAgain ? colors.accent : colors.pending;
        painter.setPen(QPen(halo, 2));
        halo.setAlphaF(0.18F);
        painter.setBrush(halo);
        painter.drawEllipse(message.at, 13, 13);
    }
    drawGlyph(painter, message.at, isScrape ? 13 : 17, glyph.glyph);
    if (message.labelBox.isNull())
        return;
    const auto text = glyph.count > 1 ? QStringLiteral("×%1").arg(glyph.count) : glyph.label;
    painter.setFont(m_topology.cardStyle().font(0.88, QFont::DemiBold));
    paintTextHalo(painter, message.labelBox, text);
    painter.setPen(glyph.glyph == Glyph::AlertFiring ? colors.alert : colors.text);
    painter.drawText(message.labelBox, Qt::AlignCenter, text);
}

} // namespace halab::app
