// The part of TopologyView that keeps the static layer cached and composes it with the moving messages.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_painter.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"
#include "gui/views/topology/topology_viewport.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Margin around a card that painting may touch, in pixels. It covers the outline and the tag on the card's
/// upper edge.
constexpr qreal nodePaintMargin = 14;

} // namespace

void TopologyView::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    if (m_isProjector) {
        prepareStaticLayer();
        paintStaticPart(painter, event->rect());
    } else {
        paintFromCache(painter, event->region());
    }
    if (!m_messages.visibleMessages().empty()) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setTransform(m_viewport->transform(), true);
        for (const auto& message : m_messages.visibleMessages())
            m_messages.paintMessage(painter, message);
        painter.restore();
    }
    if (!m_showsDropHighlight)
        return;
    painter.setPen(QPen(Theme::instance().colors().accent, 3));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -2, -2));
}

void TopologyView::paintFromCache(QPainter& painter, const QRegion& region)
{
    const qreal ratio = devicePixelRatioF();
    if (m_staticLayer.isNull() || m_staticLayer.size() != size() * ratio) {
        m_staticLayer = QPixmap(size() * ratio);
        m_staticLayer.setDevicePixelRatio(ratio);
        m_dirtyRegion = rect();
    }
    if (!m_dirtyRegion.isEmpty())
        repaintDirtyRegion();
    for (const QRectF part : region)
        painter.drawPixmap(part, m_staticLayer, QRectF(part.topLeft() * ratio, part.size() * ratio));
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
        m_linkLabels.place(*m_figures, m_missingLinks);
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
    for (const QRect& part : std::exchange(m_dirtyRegion, {}))
        paintStaticPart(painter, part);
}

/// Paints the background and the static content of `part`, which is in widget coordinates.
void TopologyView::paintStaticPart(QPainter& painter, const QRect& part) const
{
    const auto transform = m_viewport->transform();
    const auto area = transform.inverted().mapRect(QRectF(part));
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(part);
    painter.fillRect(part, Theme::instance().colors().canvas);
    painter.setTransform(transform, true);
    const NodePainter nodePainter(*this);
    const auto covering =
        std::ranges::find_if(plan().nodes, [&](const lab::NodeView& view) { return nodePainter.covers(view, area); });
    if (covering != plan().nodes.end())
        nodePainter.paintNode(painter, *covering);
    else
        paintStatic(painter, area);
    painter.restore();
}

/// Paints the frames, lines, fault labels and nodes. Items outside `area` may be skipped.
void TopologyView::paintStatic(QPainter& painter, const QRectF& area) const
{
    paintFigures(painter, *m_figures, area);
    paintFrameMenuArrows(painter, area);
    m_linkLabels.paint(painter);
    for (const auto& view : plan().nodes)
        if (boxOf(view).adjusted(-nodePaintMargin, -nodePaintMargin, nodePaintMargin, nodePaintMargin).intersects(area))
            NodePainter(*this).paintNode(painter, view);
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

void TopologyView::showMessages(const std::vector<MovingGlyph>& messages)
{
    const auto previous = m_messages.visibleMessages();
    m_messages.setMessages(messages);
    if (std::ranges::equal(previous, m_messages.visibleMessages(), &PlacedMessage::looksLike))
        return;
    constexpr std::size_t partialUpdatesMax = 24; // many small updates take longer than one full repaint
    if (previous.size() + m_messages.visibleMessages().size() > partialUpdatesMax)
        return update();
    for (const auto* list : {&previous, &m_messages.visibleMessages()})
        for (const auto& message : *list)
            update(m_viewport->transform().mapRect(message.area).toAlignedRect());
}

} // namespace halab::app
