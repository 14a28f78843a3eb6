// The part of TopologyView that paints the cached static layer and the moving messages on top of it. Nodes are painted
// in topology_cards.cpp.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/picture_port.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal gridStep = 32;
/// Pixels by which a card's shadow, outline and chip can extend beyond it.
constexpr qreal nodeRim = 14;

} // namespace

void TopologyView::paintEvent(QPaintEvent* event)
{
    const qreal ratio = devicePixelRatioF();
    if (m_static.isNull() || m_static.size() != size() * ratio) {
        m_static = QPixmap(size() * ratio);
        m_static.setDevicePixelRatio(ratio);
        m_stale = rect();
    }
    if (!m_stale.isEmpty())
        paintStale();
    QPainter painter(this);
    for (const QRectF part : event->region())
        painter.drawPixmap(part, m_static, QRectF(part.topLeft() * ratio, part.size() * ratio));
    if (!m_flying.empty()) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setTransform(m_port->transform());
        for (const auto& message : m_flying)
            paintMessage(painter, message);
        painter.restore();
    }
    if (m_press && m_press->isDrag && !m_press->node.isEmpty())
        paintDragged(painter);
    if (!m_isDropWanted)
        return;
    painter.setPen(QPen(Theme::instance().colors().accent, 3));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -2, -2));
}

/// Paints the dragged node's name beside the pointer.
void TopologyView::paintDragged(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const auto name = shownLine(m_press->node);
    const qreal em = Theme::letter();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font(1, QFont::DemiBold));
    QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(name) + 2 * em, 2.4 * em);
    box.moveCenter(m_press->at - QPointF(0, 1.6 * em));
    painter.setPen(QPen(colors.accent, 2));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box, em / 2, em / 2);
    painter.setPen(colors.text);
    painter.drawText(box, Qt::AlignCenter, name);
}

/// Paints a hint in the space reserved for the closed node panel.
void TopologyView::paintPanelHint(QPainter& painter) const
{
    const int em = Theme::letter();
    painter.setFont(Theme::font(0.92));
    painter.setPen(Theme::instance().colors().muted);
    painter.drawText(
        QRect(m_usedWidth, m_topRoom, width() - m_usedWidth, height() - m_topRoom).adjusted(3 * em, 0, -3 * em, 0),
        int(Qt::AlignCenter) | int(Qt::TextWordWrap), tr("Click a node to open its panel here."));
}

void TopologyView::prepareStatic()
{
    if (!m_figures) {
        const auto looked = focus();
        addFrames(m_scene, looked, m_figures.emplace());
        addLines(m_scene, looked, *m_figures);
        for (const auto& link : m_missing)
            addLine(m_scene, lineOf(link), looked, *m_figures);
    }
    if (std::exchange(m_areLabelsStale, false))
        placeLabels();
}

void TopologyView::paintWhole(QPainter& painter)
{
    prepareStatic();
    paintStatic(painter, {0, 0, m_scene.layout.size.width, m_scene.layout.size.height});
}

void TopologyView::paintStale()
{
    prepareStatic();
    QPainter painter(&m_static);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto transform = m_port->transform();
    for (const QRect& part : std::exchange(m_stale, {})) {
        painter.resetTransform();
        painter.setClipRect(part);
        painter.fillRect(part, Theme::instance().colors().canvas);
        if (m_usedWidth < width() && part.right() > m_usedWidth && scale() <= m_scale)
            paintPanelHint(painter);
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
    const auto firstFrom = [](qreal edge) { return std::floor(edge / gridStep) * gridStep + gridStep / 2; };
    QPolygonF dots;
    for (qreal x = firstFrom(area.left()); x < area.right() + 1; x += gridStep)
        for (qreal y = firstFrom(area.top()); y < area.bottom() + 1; y += gridStep)
            dots << QPointF(x, y);
    painter.drawPoints(dots);
}

/// Paints the frames, lines, labels and nodes that intersect `area`.
void TopologyView::paintStatic(QPainter& painter, const QRectF& area) const
{
    paintFigures(painter, *m_figures, area);
    paintFrameSigns(painter, area);
    for (const auto& label : m_labels)
        paintFault(painter, label);
    for (const auto& view : plan().nodes)
        if (boxOf(view).adjusted(-nodeRim, -nodeRim, nodeRim, nodeRim).intersects(area))
            paintNode(painter, view);
}

/// Paints an arrow after each frame title to show that it opens a menu.
void TopologyView::paintFrameSigns(QPainter& painter, const QRectF& area) const
{
    for (std::size_t i = 0; i < plan().frames.size() && !m_isStill && !m_isReadOnly && !m_isFar; ++i) {
        if (!rectOf(m_scene.layout.frames[i].title).intersects(area))
            continue;
        const auto title = titleFigure(m_scene, i);
        const qreal side = m_scene.em * 0.85, x = title.box.x + paintedWidth(title.text, title.width, true);
        drawSymbol(painter, {x + side / 4, title.box.middle().y - side / 2, side, side}, Symbol::Down,
            Theme::instance().colors().muted);
    }
}

bool TopologyView::Flying::looksLike(const Flying& other) const
{
    return at == other.at && words == other.words && glyph.glyph == other.glyph.glyph &&
        glyph.count == other.glyph.count && glyph.isNews == other.glyph.isNews && glyph.isHeld == other.glyph.isHeld &&
        glyph.isAgain == other.glyph.isAgain && glyph.label == other.glyph.label;
}

void TopologyView::showMessages(const std::vector<MovingGlyph>& messages)
{
    m_glyphs = messages;
    const auto before = std::exchange(m_flying, {});
    placeMessages();
    if (std::ranges::equal(before, m_flying, &Flying::looksLike))
        return;
    constexpr std::size_t apartMax = 24; // many small updates take longer than one full repaint
    if (before.size() + m_flying.size() > apartMax)
        return update();
    for (const auto* all : {&before, &std::as_const(m_flying)})
        for (const auto& message : *all)
            update(m_port->transform().mapRect(message.area).toAlignedRect());
}

void TopologyView::placeMessages()
{
    m_flying.clear();
    std::vector<QRectF> written;
    for (const auto& label : m_labels)
        written.insert(written.end(), {label.place.mark, label.place.words});
    auto looked = m_glyphs.empty() ? lab::picture::Focus() : focus();
    looked.selected.clear();
    for (const auto& glyph : m_glyphs) {
        const auto line =
            lineOf({.from = glyph.from.toStdString(), .to = glyph.to.toStdString(), .layer = glyph.layer});
        // In a large cluster, routine messages would be constant and hide the few that matter.
        const bool isRoutine = glyph.layer == lab::LinkLayer::Scrape || !glyph.isNews;
        if (isRoutine && !plan().bundles.empty() && m_hovered != line.from && m_hovered != line.to)
            continue;
        const bool isHidden =
            glyph.layer == lab::LinkLayer::Scrape && howShown(plan(), line, looked) == lab::picture::Shown::Not;
        if (isLayerVisible(glyph.layer) && !isHidden && !way(line).empty())
            m_flying.push_back(placed(glyph, written));
    }
    for (auto& one : m_flying) { // hide a label that would cover another message
        const auto isBelow = [&](const Flying& other) {
            constexpr qreal half = 6;
            return other.glyph.isNews && other.glyph.layer != lab::LinkLayer::Scrape &&
                one.words.adjusted(-half, -half, half, half).contains(other.at);
        };
        if (one.glyph.count == 1 && !one.words.isNull() && std::ranges::any_of(m_flying, isBelow))
            one.words = {};
    }
}

/// Returns true if `message` is a log entry or a silence and the cards currently display that kind of state.
bool TopologyView::isStateOnItsWay(const MovingGlyph& message) const
{
    return m_showsState &&
        ((message.glyph == Glyph::LogEntry && m_state.parts.log) ||
            (message.glyph == Glyph::Silence && m_state.parts.silences));
}

bool TopologyView::isLostAtCut(const MovingGlyph& message) const
{
    return isStateOnItsWay(message) && std::ranges::any_of(m_state.lost, [&](const LostGossip& lost) {
        return message.from == QString::fromStdString(lost.from) && message.to == QString::fromStdString(lost.to);
    });
}

/// Positions `message` and its label. `occupied` holds the labels placed so far, and is extended.
TopologyView::Flying TopologyView::placed(const MovingGlyph& message, std::vector<QRectF>& written) const
{
    constexpr qreal middle = 0.5; // the fixed position for reduced motion, and where lost messages stop
    const qreal share =
        (Theme::instance().accessibility().lessMotion ? middle : std::clamp(message.progress, 0.0, 1.0)) *
        (isLostAtCut(message) ? middle : 1);
    const bool isSmall = message.layer == lab::LinkLayer::Scrape,
               isNamed = !isSmall && (message.isHeld || message.isAgain);
    const auto line =
        lineOf({.from = message.from.toStdString(), .to = message.to.toStdString(), .layer = message.layer});
    Flying out{.glyph = message, .at = pointOf(lab::picture::pointOn(way(line), share)), .words = {}, .area = {}};
    const qreal reach = isNamed ? 16 : 12;
    out.area = {out.at.x() - reach, out.at.y() - reach, 2 * reach, 2 * reach};
    const QFontMetricsF metrics(m_form.font(0.88, QFont::DemiBold));
    if (isSmall || !message.isNews)
        return out;
    const auto coversCard = [this](const QRectF& words) {
        return std::ranges::any_of(
            m_scene.layout.places, [&](const auto& place) { return rectOf(place.second.card).intersects(words); });
    };
    if (message.count > 1) {
        const auto times = QStringLiteral("×%1").arg(message.count);
        out.words = {out.at.x() + (isNamed ? 14 : 10), out.at.y() - metrics.height(),
            metrics.horizontalAdvance(times) + 2, metrics.height()};
        if (coversCard(out.words)) // try the other side
            out.words.moveRight(2 * out.at.x() - out.words.left());
        if (coversCard(out.words))
            out.words = {};
    } else if (!message.label.isEmpty() &&
        (isNamed || message.layer == lab::LinkLayer::Alert || isStateOnItsWay(message))) {
        const qreal wide = metrics.horizontalAdvance(message.label) + 2;
        const QRectF label(
            out.at.x() - wide / 2, out.at.y() - (isNamed ? 16 : 12) - metrics.height(), wide, metrics.height());
        const auto covers = [&](const QRectF& other) { return other.intersects(label); };
        if (!coversCard(label) && std::ranges::none_of(written, covers))
            out.words = label;
        written.push_back(out.words);
    }
    out.area |= out.words;
    return out;
}

/// Paints a background-coloured outline around each character, so that text stays legible where it crosses lines.
static void paintHalo(QPainter& painter, const QRectF& place, const QString& words)
{
    constexpr qreal around = 4;
    const QFontMetricsF metrics(painter.font());
    QPainterPath letters;
    letters.addText(place.center().x() - metrics.horizontalAdvance(words) / 2,
        place.center().y() + (metrics.ascent() - metrics.descent()) / 2, painter.font(), words);
    painter.strokePath(
        letters, QPen(Theme::instance().colors().canvas, around, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
}

void TopologyView::paintMessage(QPainter& painter, const Flying& message) const
{
    const auto& colors = Theme::instance().colors();
    const auto& glyph = message.glyph;
    const bool isSmall = glyph.layer == lab::LinkLayer::Scrape;
    if (const int mark = m_state.markOf(glyph.from.toStdString());
        m_showsState && glyph.glyph == Glyph::Scrape && mark >= 0)
        return drawServerMark(painter, message.at, 9, mark);
    if (!glyph.isNews && !isLostAtCut(glyph)) { // dim gossip retransmissions
        painter.setOpacity(0.45);
        drawGlyph(painter, message.at, 9, glyph.glyph);
        painter.setOpacity(1);
        return;
    }
    if (!isSmall && (glyph.isHeld || glyph.isAgain)) { // highlight a held or replayed message
        QColor halo = glyph.isAgain ? colors.accent : colors.pending;
        painter.setPen(QPen(halo, 2));
        halo.setAlphaF(0.18F);
        painter.setBrush(halo);
        painter.drawEllipse(message.at, 13, 13);
    }
    drawGlyph(painter, message.at, isSmall ? 13 : 17, glyph.glyph);
    if (message.words.isNull())
        return;
    const auto words = glyph.count > 1 ? QStringLiteral("×%1").arg(glyph.count) : glyph.label;
    painter.setFont(m_form.font(0.88, QFont::DemiBold));
    paintHalo(painter, message.words, words);
    painter.setPen(glyph.layer == lab::LinkLayer::Alert ? colors.alert : colors.text);
    painter.drawText(message.words, Qt::AlignCenter, words);
}

} // namespace halab::app
