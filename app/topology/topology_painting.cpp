// How the picture of the cluster is painted: what stands still, and what travels over it. The nodes are in
// topology_cards.cpp.

#include "theme/shapes.h"
#include "theme/theme.h"
#include "topology/state_painting.h"
#include "topology/topology_view.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal gridStep = 32;
/// What a node has around its card: a shadow, a frame, a chip.
constexpr qreal nodeRim = 14;

bool isAlive(const lab::NodeView& view)
{
    return view.state != lab::NodeState::Stopped && view.state != lab::NodeState::Killed;
}

struct LineLook {
    QColor color;
    qreal width = 1;
    Qt::PenStyle style = Qt::SolidLine;
};

LineLook lineLook(lab::LinkLayer layer, bool isBusy)
{
    const auto& colors = Theme::instance().colors();
    switch (layer) {
    case lab::LinkLayer::Alert:
        return {.color = colors.alert, .width = isBusy ? 2.0 : 1.5};
    case lab::LinkLayer::Gossip:
        return {.color = colors.gossip, .width = 1.8, .style = Qt::DashLine};
    case lab::LinkLayer::Notification:
        return {.color = colors.notification, .width = isBusy ? 2.6 : 1.5};
    case lab::LinkLayer::Write:
        return {.color = colors.scrape, .width = 1.6};
    case lab::LinkLayer::Scrape:
        break;
    }
    return {.color = colors.scrape, .width = 1};
}

} // namespace

void TopologyView::paintEvent(QPaintEvent* event)
{
    const qreal ratio = devicePixelRatioF();
    if (m_static.isNull() || m_static.size() != size() * ratio) {
        placeLabels();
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
        painter.scale(m_scale, m_scale);
        for (const auto& message : m_flying)
            paintMessage(painter, message);
        painter.restore();
    }
    if (!m_isDropWanted)
        return;
    painter.setPen(QPen(Theme::instance().colors().accent, 3));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -2, -2));
}

void TopologyView::paintStale()
{
    QPainter painter(&m_static);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const QRect& part : std::exchange(m_stale, {})) {
        painter.resetTransform();
        painter.setClipRect(part);
        painter.scale(m_scale, m_scale);
        paintStatic(painter, {QPointF(part.topLeft()) / m_scale, QSizeF(part.size()) / m_scale});
    }
}

void TopologyView::paintGrid(QPainter& painter, const QRectF& area) const
{
    const auto& colors = Theme::instance().colors();
    painter.fillRect(area, colors.canvas);
    painter.setPen(QPen(colors.hairline, 1.6));
    const auto firstFrom = [](qreal edge) { return std::floor(edge / gridStep) * gridStep + gridStep / 2; };
    QPolygonF dots;
    for (qreal x = firstFrom(area.left()); x < area.right() + 1; x += gridStep)
        for (qreal y = firstFrom(area.top()); y < area.bottom() + 1; y += gridStep)
            dots << QPointF(x, y);
    painter.drawPoints(dots);
}

/// All that reaches into `area`.
void TopologyView::paintStatic(QPainter& painter, const QRectF& area) const
{
    paintGrid(painter, area);
    if (!m_snapshot)
        return;
    for (const auto& link : m_snapshot->links)
        if (isShown(link))
            paintLink(painter, link, area);
    for (const auto& link : m_missing)
        paintLink(painter, link, area);
    for (const auto& label : m_labels)
        paintFault(painter, label);
    for (const auto& view : m_snapshot->nodes)
        if (m_cards.value(QString::fromStdString(view.name)).adjusted(-nodeRim, -nodeRim, nodeRim, nodeRim).intersects(area))
            paintNode(painter, view);
}

/// Servers scrape each other, too: those lines would hide what the picture is about. They are there while one of the
/// two is looked at, is down or is cut off, and where a node counts its scrapes.
bool TopologyView::isShown(const lab::LinkView& link) const
{
    if (!isLayerVisible(link.layer))
        return false;
    const auto* target = node(QString::fromStdString(link.to));
    if (const auto* state = shownStateOf(link.to); state && !state->scrapes.empty())
        return true;
    return link.layer != lab::LinkLayer::Scrape || !target || target->kind == lab::NodeKind::Target || !isAlive(*target) ||
        link.cut || link.degraded || isLookedAt(link);
}

/// Something goes there, or would if the other end could take it.
bool TopologyView::isBusy(const lab::Snapshot& snapshot, const lab::LinkView& link)
{
    const auto source = std::ranges::find(snapshot.nodes, link.from, &lab::NodeView::name);
    const bool fires = link.layer == lab::LinkLayer::Alert && source != snapshot.nodes.end() && source->alertsFiring > 0;
    return fires || link.layer == lab::LinkLayer::Gossip || link.perSecond > 0;
}

void TopologyView::paintLink(QPainter& painter, const lab::LinkView& link, const QRectF& area) const
{
    const auto from = QString::fromStdString(link.from), to = QString::fromStdString(link.to);
    // Both talk on one line, whose dashes fall on each other.
    const bool isSecond = link.layer == lab::LinkLayer::Gossip && to < from;
    const auto way = isSecond ? wayOf({.from = link.to, .to = link.from, .layer = link.layer}) : wayOf(link);
    const auto *source = node(from), *target = node(to);
    constexpr qreal tip = 6;
    if (way.isEmpty() || !source || !target || !way.boundingRect().adjusted(-tip, -tip, tip, tip).intersects(area))
        return;
    const auto& colors = Theme::instance().colors();
    const bool works = isAlive(*source) && isAlive(*target) && !link.cut, isActive = isBusy(*m_snapshot, link);
    // Old recordings and clusters that are only watched have the numbers of members alone.
    const bool areAlone = link.layer == lab::LinkLayer::Gossip && source->members < 2 && target->members < 2;
    if (!link.cut && (link.areStrangers || areAlone))
        return;
    auto look = lineLook(link.layer, isActive);
    const float faint = 0.16F, quiet = Theme::instance().isDark() ? 0.5F : 0.34F, usual = 0.9F;
    if (!works)
        look = {.color = link.cut ? colors.alert : colors.muted, .width = 1.4, .style = link.cut ? Qt::DotLine : look.style};
    const bool isOther = !m_hovered.isEmpty() && !isLookedAt(link);
    look.color.setAlphaF(isOther ? faint : !works || !isActive || link.layer == lab::LinkLayer::Scrape ? quiet : usual);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(look.color, look.width, look.style, Qt::FlatCap, Qt::RoundJoin));
    painter.drawPath(way);
    if (link.layer != lab::LinkLayer::Gossip && works)
        paintArrow(painter, way, look.color);
}

/// Where the line leads to.
void TopologyView::paintArrow(QPainter& painter, const QPainterPath& way, const QColor& color) const
{
    constexpr qreal length = 7, half = 3.2;
    const qreal back = std::clamp(1 - length / std::max(length + 1, way.length()), 0.0, 1.0);
    const QLineF tip(way.pointAtPercent(back), way.pointAtPercent(1));
    const QPointF along = (tip.p2() - tip.p1()) / std::max(0.1, tip.length()), across(-along.y(), along.x());
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF{tip.p2(), tip.p2() - along * length + across * half, tip.p2() - along * length - across * half});
}

bool TopologyView::Flying::looksLike(const Flying& other) const
{
    return at == other.at && words == other.words && glyph.glyph == other.glyph.glyph && glyph.count == other.glyph.count &&
        glyph.isNews == other.glyph.isNews && glyph.isHeld == other.glyph.isHeld && glyph.isAgain == other.glyph.isAgain &&
        glyph.label == other.glyph.label;
}

void TopologyView::showMessages(const std::vector<MovingGlyph>& messages)
{
    m_glyphs = messages;
    const auto before = std::exchange(m_flying, {});
    placeMessages();
    if (std::ranges::equal(before, m_flying, &Flying::looksLike))
        return;
    constexpr std::size_t apartMax = 24; // a picture of many pieces takes longer than one that is painted whole
    if (before.size() + m_flying.size() > apartMax)
        return update();
    for (const auto* all : {&before, &std::as_const(m_flying)})
        for (const auto& message : *all)
            update(QRectF(message.area.topLeft() * m_scale, message.area.size() * m_scale).toAlignedRect());
}

void TopologyView::placeMessages()
{
    m_flying.clear();
    std::vector<QRectF> written;
    for (const auto& label : m_labels)
        written.insert(written.end(), {label.place.mark, label.place.words});
    for (const auto& glyph : m_glyphs) {
        const bool isRoutine = glyph.glyph == Glyph::Scrape;
        const lab::LinkView link{.from = glyph.from.toStdString(), .to = glyph.to.toStdString(), .layer = glyph.layer};
        if (!isLayerVisible(glyph.layer) || (isRoutine && !isShown(link)) || wayOf(link).isEmpty())
            continue;
        m_flying.push_back(placed(glyph, written));
    }
    for (auto& one : m_flying) { // a name gives way to another packet
        const auto isBelow = [&](const Flying& other) {
            constexpr qreal half = 6;
            return other.glyph.isNews && other.glyph.layer != lab::LinkLayer::Scrape &&
                one.words.adjusted(-half, -half, half, half).contains(other.at);
        };
        if (one.glyph.count == 1 && !one.words.isNull() && std::ranges::any_of(m_flying, isBelow))
            one.words = {};
    }
}

/// A log entry or a silence, while the cards show where it lands.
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

/// `written` are the words that stand already.
TopologyView::Flying TopologyView::placed(const MovingGlyph& message, std::vector<QRectF>& written) const
{
    constexpr qreal middle = 0.5; // there it appears where nothing is to move
    const qreal share = (Theme::instance().accessibility().lessMotion ? middle : std::clamp(message.progress, 0.0, 1.0)) *
        (isLostAtCut(message) ? middle : 1);
    const bool isSmall = message.layer == lab::LinkLayer::Scrape, isNamed = !isSmall && (message.isHeld || message.isAgain);
    Flying out{.glyph = message,
        .at = m_ways.find(m_crowd.placeOf(message.from), m_crowd.placeOf(message.to), message.layer).pointAtPercent(share),
        .words = {},
        .area = {}};
    const qreal reach = isNamed ? 16 : 12;
    out.area = {out.at.x() - reach, out.at.y() - reach, 2 * reach, 2 * reach};
    const QFontMetricsF metrics(m_form.font(0.88, QFont::DemiBold));
    if (isSmall || !message.isNews)
        return out;
    if (message.count > 1) {
        const auto times = QStringLiteral("×%1").arg(message.count);
        out.words = {out.at.x() + (isNamed ? 14 : 10), out.at.y() - metrics.height(), metrics.horizontalAdvance(times) + 2, metrics.height()};
    } else if (!message.label.isEmpty() && (isNamed || message.layer == lab::LinkLayer::Alert || isStateOnItsWay(message))) {
        const qreal wide = metrics.horizontalAdvance(message.label) + 2;
        const QRectF label(out.at.x() - wide / 2, out.at.y() - (isNamed ? 16 : 12) - metrics.height(), wide, metrics.height());
        const auto covers = [&](const QRectF& other) { return other.intersects(label); };
        if (std::ranges::none_of(m_cards, covers) && std::ranges::none_of(written, covers))
            out.words = label;
        written.push_back(out.words);
    }
    out.area |= out.words;
    return out;
}

/// Around each letter, so that words can be read on the lines that they cross.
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
    if (const int mark = m_state.markOf(glyph.from.toStdString()); m_showsState && glyph.glyph == Glyph::Scrape && mark >= 0)
        return drawServerMark(painter, message.at, 9, mark);
    if (!glyph.isNews && !isLostAtCut(glyph)) { // gossip tells everything several times
        painter.setOpacity(0.45);
        drawGlyph(painter, message.at, 9, glyph.glyph);
        painter.setOpacity(1);
        return;
    }
    if (!isSmall && (glyph.isHeld || glyph.isAgain)) { // what one looks at while all else stands still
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
