// The part of TopologyView that paints the cached static layer and the moving messages on top of it. Nodes are painted
// in topology_cards.cpp.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"
#include "gui/views/topology/topology_viewport.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal gridStep = 32;
/// Margin around a card that painting may touch, in pixels. It covers the shadow, the outline and the tag on the card's
/// upper edge.
constexpr qreal nodePaintMargin = 14;

} // namespace

void TopologyView::paintEvent(QPaintEvent* event)
{
    const qreal ratio = devicePixelRatioF();
    if (m_staticLayer.isNull() || m_staticLayer.size() != size() * ratio) {
        m_staticLayer = QPixmap(size() * ratio);
        m_staticLayer.setDevicePixelRatio(ratio);
        m_dirtyRegion = rect();
    }
    if (!m_dirtyRegion.isEmpty())
        repaintDirtyRegion();
    QPainter painter(this);
    for (const QRectF part : event->region())
        painter.drawPixmap(part, m_staticLayer, QRectF(part.topLeft() * ratio, part.size() * ratio));
    if (!m_placedMessages.empty()) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setTransform(m_viewport->transform());
        for (const auto& message : m_placedMessages)
            paintMessage(painter, message);
        painter.restore();
    }
    if (m_press && m_press->isDrag && !m_press->node.isEmpty())
        paintDraggedNode(painter);
    if (!m_showsDropHighlight)
        return;
    painter.setPen(QPen(Theme::instance().colors().accent, 3));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -2, -2));
}

/// Paints the dragged node's name beside the pointer.
void TopologyView::paintDraggedNode(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const auto name = sanitizeLine(m_press->node);
    const qreal em = Theme::letter();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font(1, QFont::DemiBold));
    QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(name) + 2 * em, 2.4 * em);
    box.moveCenter(m_press->currentPosition - QPointF(0, 1.6 * em));
    painter.setPen(QPen(colors.accent, 2));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box, em / 2, em / 2);
    painter.setPen(colors.text);
    painter.drawText(box, Qt::AlignCenter, name);
}

void TopologyView::prepareStaticLayer()
{
    if (!m_figures) {
        const auto currentFocus = focus();
        addFrames(m_scene, currentFocus, m_figures.emplace());
        addLines(m_scene, currentFocus, *m_figures);
        for (const auto& link : m_missingLinks)
            addLine(m_scene, lineOf(link), currentFocus, *m_figures);
    }
    if (std::exchange(m_areLabelsStale, false))
        placeLabels();
}

void TopologyView::paintEntireScene(QPainter& painter)
{
    prepareStaticLayer();
    paintStatic(painter, {0, 0, m_scene.layout.size.width, m_scene.layout.size.height});
}

void TopologyView::repaintDirtyRegion()
{
    prepareStaticLayer();
    QPainter painter(&m_staticLayer);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto transform = m_viewport->transform();
    for (const QRect& part : std::exchange(m_dirtyRegion, {})) {
        painter.resetTransform();
        painter.setClipRect(part);
        painter.fillRect(part, Theme::instance().colors().canvas);
        painter.setTransform(transform);
        const auto area = transform.inverted().mapRect(QRectF(part));
        paintGrid(painter, area);
        paintStatic(painter, area);
    }
}

void TopologyView::paintGrid(QPainter& painter, const QRectF& area) const
{
    const auto& colors = Theme::instance().colors();
    if (scale() < 0.6) // the dots would blur together
        return;
    painter.setPen(QPen(colors.hairline, 1.6));
    const auto firstDotFrom = [](qreal edge) { return std::floor(edge / gridStep) * gridStep + gridStep / 2; };
    QPolygonF dots;
    const qreal left = firstDotFrom(area.left()), top = firstDotFrom(area.top());
    for (int column = 0; left + column * gridStep < area.right() + 1; ++column)
        for (int row = 0; top + row * gridStep < area.bottom() + 1; ++row)
            dots << QPointF(left + column * gridStep, top + row * gridStep);
    painter.drawPoints(dots);
}

/// Paints the frames, lines, fault labels and nodes. Items outside `area` may be skipped.
void TopologyView::paintStatic(QPainter& painter, const QRectF& area) const
{
    paintFigures(painter, *m_figures, area);
    paintFrameMenuArrows(painter, area);
    paintGossipLabel(painter);
    for (const auto& label : m_linkLabels)
        paintFaultLabel(painter, label);
    for (const auto& view : plan().nodes)
        if (boxOf(view).adjusted(-nodePaintMargin, -nodePaintMargin, nodePaintMargin, nodePaintMargin).intersects(area))
            paintNode(painter, view);
}

/// Paints an arrow after each frame title to show that it opens a menu.
void TopologyView::paintFrameMenuArrows(QPainter& painter, const QRectF& area) const
{
    for (std::size_t i = 0; i < plan().frames.size() && !m_isPreview && !m_isReadOnly && !m_isProjector; ++i) {
        if (!toQRectF(m_scene.layout.frames[i].title).intersects(area))
            continue;
        const auto title = titleFigure(m_scene, i);
        const qreal side = m_scene.em * 0.85, x = title.box.x + paintedTextWidth(title.text, title.width, true);
        drawSymbol(painter, {x + side / 4, title.box.center().y - side / 2, side, side}, Symbol::Down,
            Theme::instance().colors().muted);
    }
}

bool TopologyView::PlacedMessage::looksLike(const PlacedMessage& other) const
{
    return at == other.at && labelBox == other.labelBox && glyph.glyph == other.glyph.glyph &&
        glyph.count == other.glyph.count && glyph.isNews == other.glyph.isNews && glyph.isHeld == other.glyph.isHeld &&
        glyph.isAgain == other.glyph.isAgain && glyph.label == other.glyph.label;
}

void TopologyView::showMessages(const std::vector<MovingGlyph>& messages)
{
    m_glyphs = messages;
    const auto previous = std::exchange(m_placedMessages, {});
    placeMessages();
    if (std::ranges::equal(previous, m_placedMessages, &PlacedMessage::looksLike))
        return;
    constexpr std::size_t partialUpdatesMax = 24; // many small updates take longer than one full repaint
    if (previous.size() + m_placedMessages.size() > partialUpdatesMax)
        return update();
    for (const auto* list : {&previous, &std::as_const(m_placedMessages)})
        for (const auto& message : *list)
            update(m_viewport->transform().mapRect(message.area).toAlignedRect());
}

void TopologyView::placeMessages()
{
    m_placedMessages.clear();
    std::vector<QRectF> occupied;
    for (const auto& label : m_linkLabels)
        occupied.insert(occupied.end(), {label.placement.marker, label.placement.textBox});
    auto currentFocus = m_glyphs.empty() ? lab::picture::DiagramFocus() : focus();
    currentFocus.selected.clear();
    for (const auto& glyph : m_glyphs) {
        const auto line =
            lineOf({.from = glyph.from.toStdString(), .to = glyph.to.toStdString(), .layer = glyph.layer});
        // In a large cluster, routine messages would be constant and hide the few that matter.
        const bool isRoutine = glyph.layer == lab::LinkLayer::Scrape || !glyph.isNews;
        if (isRoutine && !plan().bundles.empty() && m_hoveredCard != line.from && m_hoveredCard != line.to)
            continue;
        const bool isHidden = glyph.layer == lab::LinkLayer::Scrape &&
            linkVisibility(plan(), line, currentFocus) == lab::picture::LinkVisibility::Hidden;
        if (isLayerVisible(glyph.layer) && !isHidden && !routeOf(line).empty())
            m_placedMessages.push_back(placeMessage(glyph, occupied));
    }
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

/// Returns true if the animated `message` carries state that the node cards currently display: a notification log entry
/// or a silence.
bool TopologyView::carriesDisplayedState(const MovingGlyph& message) const
{
    return m_showsState &&
        ((message.glyph == Glyph::LogEntry && m_state.parts.notificationLog) ||
            (message.glyph == Glyph::Silence && m_state.parts.silences));
}

bool TopologyView::isLostAtCut(const MovingGlyph& message) const
{
    return carriesDisplayedState(message) && std::ranges::any_of(m_state.lostGossip, [&](const LostGossip& lost) {
        return message.from == QString::fromStdString(lost.from) && message.to == QString::fromStdString(lost.to);
    });
}

/// Positions `message` and its label. `occupied` holds the boxes that a text label must avoid. If the message gets a
/// text label, its box is appended.
TopologyView::PlacedMessage TopologyView::placeMessage(const MovingGlyph& message, std::vector<QRectF>& occupied) const
{
    constexpr qreal middle = 0.5; // the fixed position for reduced motion, and where lost messages stop
    const qreal fraction =
        (Theme::instance().accessibility().lessMotion ? middle : std::clamp(message.progress, 0.0, 1.0)) *
        (isLostAtCut(message) ? middle : 1);
    const bool isScrape = message.layer == lab::LinkLayer::Scrape,
               isNamed = !isScrape && (message.isHeld || message.isAgain);
    const auto line =
        lineOf({.from = message.from.toStdString(), .to = message.to.toStdString(), .layer = message.layer});
    PlacedMessage out{.glyph = message,
        .at = toQPointF(lab::picture::pointAlong(routeOf(line), fraction)),
        .labelBox = {},
        .area = {}};
    const qreal radius = isNamed ? 16 : 12;
    out.area = {out.at.x() - radius, out.at.y() - radius, 2 * radius, 2 * radius};
    const QFontMetricsF metrics(m_cardStyle.font(0.88, QFont::DemiBold));
    if (isScrape || !message.isNews)
        return out;
    const auto coversCard = [this](const QRectF& box) {
        return std::ranges::any_of(
            m_scene.layout.cards, [&](const auto& entry) { return toQRectF(entry.second.card).intersects(box); });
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
        (isNamed || message.layer == lab::LinkLayer::Alert || carriesDisplayedState(message))) {
        const qreal labelWidth = metrics.horizontalAdvance(message.label) + 2;
        const QRectF label(out.at.x() - labelWidth / 2, out.at.y() - (isNamed ? 16 : 12) - metrics.height(), labelWidth,
            metrics.height());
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

void TopologyView::paintMessage(QPainter& painter, const PlacedMessage& message) const
{
    const auto& colors = Theme::instance().colors();
    const auto& glyph = message.glyph;
    const bool isScrape = glyph.layer == lab::LinkLayer::Scrape;
    if (const int serverIndex = m_state.serverIndexOf(glyph.from.toStdString());
        m_showsState && glyph.glyph == Glyph::Scrape && serverIndex >= 0)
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
    painter.setFont(m_cardStyle.font(0.88, QFont::DemiBold));
    paintTextHalo(painter, message.labelBox, text);
    painter.setPen(glyph.layer == lab::LinkLayer::Alert ? colors.alert : colors.text);
    painter.drawText(message.labelBox, Qt::AlignCenter, text);
}

} // namespace halab::app
