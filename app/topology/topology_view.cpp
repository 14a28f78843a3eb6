#include "topology/topology_view.h"

#include "lab/nodes/kinds.h"
#include "theme/shapes.h"
#include "theme/theme.h"
#include "topology/node_texts.h"
#include "topology/state_form.h"
#include "topology/state_painting.h"
#include "topology/state_texts.h"
#include "topology/topology_accessible.h"
#include "topology/topology_layout.h"
#include "widgets/shown_text.h"

#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainterPathStroker>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace halab::app {

namespace {

/// What is painted around a card: its shadow, the frame of a chosen one, a chip on its edge.
constexpr qreal cardRim = 12;
/// Between the cards and the edges of the picture.
constexpr qreal pictureEdge = 12;

/// Whether a node's card would look the same: what only counts on is no news.
bool looksLike(const lab::NodeView& one, const lab::NodeView& other)
{
    const auto shown = [](const lab::NodeView& node) {
        constexpr int finely = 200;
        return std::make_tuple(node.stateText, node.badge, node.badgeKind, int(node.waitFraction * finely), node.position,
            node.turn, node.members, node.membersExpected, node.isGuest, node.plays);
    };
    return shown(one) == shown(other) && one.state != lab::NodeState::Settling; // that one turns on
}

bool hasSameLines(const lab::Snapshot& one, const lab::Snapshot& other)
{
    const auto line = [](const lab::LinkView& link) {
        return std::make_tuple(link.from, link.to, link.layer, link.cut, link.degraded, link.fault, link.areStrangers);
    };
    // Alertmanagers that know nobody have no line of gossip.
    const auto node = [](const lab::NodeView& view) { return std::pair(view.state, view.members < 2); };
    return std::ranges::equal(one.links, other.links, {}, line, line) &&
        std::ranges::equal(one.nodes, other.nodes, {}, node, node);
}

} // namespace

TopologyView::TopologyView(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("topology"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    installTopologyAccessible();
    setAccessibleName(tr("Picture of the cluster"));
    connect(&Theme::instance(), &Theme::changed, this, &TopologyView::layOut);
}

void TopologyView::showSnapshot(const lab::SnapshotPtr& snapshot, PictureState state)
{
    const auto before = std::exchange(m_snapshot, m_crowd.fold(snapshot));
    const auto stateBefore = std::exchange(m_state, std::move(state));
    QString names;
    for (const auto& view : m_snapshot->nodes)
        names += QString::fromStdString(view.name) + u'\n';
    if (std::exchange(m_layoutKey, names) != names || !before || !m_state.hasSameParts(stateBefore))
        return layOut();
    invalidateChanges(*before);
    invalidateChanges(stateBefore);
}

void TopologyView::invalidateChanges(const PictureState& before)
{
    if (before.lost != m_state.lost)
        return invalidate();
    if (!m_showsState && !m_showsBands)
        return;
    for (const auto& [name, card] : m_state.cards)
        if (card != *before.of(name))
            invalidateNode(QString::fromStdString(name));
}

QString TopologyView::descriptionOf(const lab::NodeView& view) const
{
    QStringList parts{shownLine(view.stateText), shownLine(view.badge), StateText::spoken(m_state, view)};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(". "));
}

/// Lines change with the state of their ends, and then the words beside them look for other places.
void TopologyView::invalidateChanges(const lab::Snapshot& before)
{
    const auto& now = *m_snapshot;
    if (!hasSameLines(before, now))
        return invalidate();
    for (std::size_t i = 0; i < now.nodes.size(); ++i)
        if (!looksLike(before.nodes[i], now.nodes[i]))
            invalidateNode(QString::fromStdString(now.nodes[i].name));
    for (std::size_t i = 0; i < now.links.size(); ++i)
        if (isBusy(before, before.links[i]) != isBusy(now, now.links[i]))
            invalidate(wayOf(now.links[i]).boundingRect().adjusted(-cardRim, -cardRim, cardRim, cardRim));
}

void TopologyView::updateAccessibility()
{
    const auto* view = node(m_crowd.placeOf(m_selected));
    const auto name = view && m_crowd.isCrowd(QString::fromStdString(view->name))
        ? tr("%1, one of %2 targets").arg(shownLine(m_selected)).arg(m_crowd.names().size())
        : shownLine(m_selected);
    setAccessibleDescription(
        view ? name + QStringLiteral(": ") + shownText(view->stateText + ". " + view->badge) : QString());
}

void TopologyView::clear()
{
    m_snapshot.reset();
    m_glyphs.clear();
    m_flying.clear();
    m_layoutKey.clear();
    m_selected.clear();
    m_hovered.clear();
    m_marks.clear();
    m_missing.clear();
    m_cards.clear();
    m_state = {};
    m_showsState = m_showsBands = false;
    invalidate();
}

void TopologyView::setSelected(const QString& name)
{
    if (m_selected == name)
        return;
    const auto before = std::exchange(m_selected, name);
    updateAccessibility();
    invalidateNode(m_crowd.placeOf(before));
    invalidateNode(m_crowd.placeOf(name));
}

void TopologyView::setMarks(const NodeMarks& marks)
{
    if (marks == m_marks)
        return;
    m_marks = marks;
    invalidate();
}

void TopologyView::setMissing(std::vector<lab::LinkView> ways)
{
    if (ways == m_missing)
        return;
    m_missing = std::move(ways);
    invalidate();
}

void TopologyView::setStill(bool still)
{
    m_isStill = still;
    setFocusPolicy(still ? Qt::NoFocus : Qt::StrongFocus);
    updateGeometry();
    layOut();
}

void TopologyView::setScale(qreal scale)
{
    if (qFuzzyCompare(scale, m_scale))
        return;
    m_scale = scale;
    layOut();
}

void TopologyView::setFar(bool far)
{
    m_isFar = far;
    layOut();
}

void TopologyView::setTopRoom(int pixels)
{
    if (std::exchange(m_topRoom, pixels) != pixels)
        layOut();
}

void TopologyView::setLayerVisible(lab::LinkLayer layer, bool visible)
{
    if (visible)
        m_hiddenLayers.remove(int(layer));
    else
        m_hiddenLayers.insert(int(layer));
    placeMessages();
    invalidate();
}

void TopologyView::invalidate()
{
    m_static = {};
    update();
}

void TopologyView::invalidate(const QRectF& area)
{
    const auto pixels = QRectF(area.topLeft() * m_scale, area.size() * m_scale).toAlignedRect() & rect();
    m_stale += pixels;
    update(pixels);
}

void TopologyView::invalidateNode(const QString& place)
{
    if (place == m_crowd.placeOf(m_selected))
        updateAccessibility();
    if (const auto card = m_cards.value(place); !card.isNull())
        invalidate(card.adjusted(-cardRim, -cardRim, cardRim, cardRim));
}

QRectF TopologyView::rimOf(const QString& wanted) const
{
    const auto name = m_crowd.placeOf(wanted);
    const auto card = m_cards.value(name);
    const auto* view = node(name);
    if (view == nullptr || card.isNull())
        return card;
    const bool isTarget = view->kind == lab::NodeKind::Target && !shownStateOf(view->name);
    if (!isTarget && m_form.kind != CardForm::Kind::Shape)
        return card;
    constexpr qreal circle = 3.5;
    const qreal below = QFontMetricsF(m_form.targetFont()).height(); // its name
    const qreal side = isTarget ? std::min(circle * m_form.em(), card.height() - below - 2)
                                : std::min(m_form.shapeSide(), card.height() - 2 * QFontMetricsF(m_form.nameFont()).height() - 3);
    return {card.center().x() - side / 2, card.top() + 1, side, side};
}

void TopologyView::layOut()
{
    const auto free = QRectF(QPointF(), room()).adjusted(0, m_topRoom / m_scale + pictureEdge, 0, -pictureEdge);
    m_cards.clear();
    const auto withState = m_snapshot && !m_isFar ? stateFormFor(*m_snapshot, m_state, free.size()) : std::nullopt;
    m_showsState = withState.has_value();
    m_showsBands = false;
    if (withState) {
        m_form = withState->cards;
        m_cards = layoutTopology(m_snapshot->nodes, free, withState->sizes);
    } else if (m_snapshot) {
        m_form = cardFormFor(m_snapshot->nodes, free.size(), m_isStill, m_isFar);
        m_showsBands = makeRoomForBands(free.size());
        m_cards = layoutTopology(m_snapshot->nodes, free, m_form.card, m_form.target);
    }
    LinkWays::Places places;
    for (auto card = m_cards.cbegin(); card != m_cards.cend(); ++card)
        places[card.key()] = {.card = *card, .rim = rimOf(card.key())};
    m_ways = LinkWays(std::move(places), free.adjusted(4, -pictureEdge / 2, -4, pictureEdge / 2));
    placeMessages();
    invalidate();
    Q_EMIT laidOut();
}

/// Plain cards have one line for their state, if all of them can grow by it.
bool TopologyView::makeRoomForBands(const QSizeF& room)
{
    const qreal high = m_form.card.height() + StatePainter::bandHeight(m_form);
    if (m_form.kind == CardForm::Kind::Shape || m_state.cards.empty() ||
        high > largestCard(m_snapshot->nodes, room, m_form.target, m_form.em()).height())
        return false;
    m_form.card.setHeight(high);
    return true;
}

QPainterPath TopologyView::wayOf(const lab::LinkView& link) const
{
    return m_ways.find(m_crowd.placeOf(QString::fromStdString(link.from)), m_crowd.placeOf(QString::fromStdString(link.to)), link.layer);
}

QRectF TopologyView::cardOf(const QString& name) const
{
    const auto card = m_cards.value(m_crowd.placeOf(name));
    return {card.topLeft() * m_scale, card.size() * m_scale};
}

QString TopologyView::crowdText() const
{
    const auto all = tr("%1 targets").arg(m_crowd.names().size());
    return m_crowd.downCount() == 0 ? all : tr("%1, %2 down").arg(all).arg(m_crowd.downCount());
}

void TopologyView::showCrowd(const QPoint& at, bool forMenu)
{
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("targetCrowd"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto& name : m_crowd.names()) {
        auto* action = menu->addAction(shownName(name));
        action->setCheckable(true);
        action->setChecked(name == m_selected);
        connect(action, &QAction::triggered, this, [this, name, at, forMenu] {
            if (forMenu)
                Q_EMIT menuWanted(name, at);
            else {
                Q_EMIT nodeSelected(name);
                Q_EMIT nodePressed(name);
            }
        });
    }
    menu->popup(at);
}

const lab::NodeView* TopologyView::node(const QString& name) const
{
    if (!m_snapshot)
        return nullptr;
    const auto wanted = name.toStdString();
    const auto found = std::find_if(m_snapshot->nodes.begin(), m_snapshot->nodes.end(),
        [&](const lab::NodeView& view) { return view.name == wanted; });
    return found == m_snapshot->nodes.end() ? nullptr : &*found;
}

QString TopologyView::nodeAt(const QPointF& position) const
{
    for (auto card = m_cards.cbegin(); card != m_cards.cend(); ++card)
        if (card->contains(position / m_scale))
            return card.key();
    return {};
}

const lab::LinkView* TopologyView::linkAt(const QPointF& position) const
{
    static constexpr qreal reach = 14; // pixels around a line that count as on it
    QPainterPathStroker stroker;
    stroker.setWidth(reach);
    if (!m_snapshot)
        return nullptr;
    for (const auto& link : m_snapshot->links) {
        if (m_crowd.isCrowd(QString::fromStdString(link.to)) || m_crowd.isCrowd(QString::fromStdString(link.from)))
            continue; // several ways in one
        const auto path = isShown(link) ? wayOf(link) : QPainterPath();
        if (!path.isEmpty() && stroker.createStroke(path).contains(position / m_scale))
            return &link;
    }
    return nullptr;
}

QString TopologyView::messageAt(const QPointF& position) const
{
    const auto found = std::ranges::find_if(m_flying, [&](const Flying& one) {
        return one.glyph.isHeld && !one.glyph.label.isEmpty() && one.area.contains(position / m_scale);
    });
    if (found == m_flying.end())
        return {};
    const auto& message = found->glyph;
    const auto text = message.layer == lab::LinkLayer::Gossip
        ? tr("On its way by gossip from %2 to %3: %1")
        : tr("On its way from %2 to %3: %1");
    return text.arg(shownLine(message.label), shownLine(message.from), shownLine(message.to));
}

void TopologyView::resizeEvent(QResizeEvent*) { layOut(); }

void TopologyView::mousePressEvent(QMouseEvent* event)
{
    const auto name = nodeAt(event->position());
    if (event->button() != Qt::LeftButton)
        return;
    if (m_crowd.isCrowd(name))
        return m_isStill ? void() : showCrowd(event->globalPosition().toPoint(), false);
    if (!name.isEmpty()) {
        Q_EMIT nodeSelected(name);
        Q_EMIT nodePressed(name);
    } else if (const auto message = messageAt(event->position()); !message.isEmpty()) {
        QToolTip::showText(event->globalPosition().toPoint(), message, this);
    } else if (const auto* link = linkAt(event->position()); !link) {
        Q_EMIT clusterSelected();
    } else if (!m_isStill) {
        Q_EMIT linkMenuWanted(
            QString::fromStdString(link->from), QString::fromStdString(link->to), event->globalPosition().toPoint());
    }
}

void TopologyView::mouseMoveEvent(QMouseEvent* event)
{
    const auto name = nodeAt(event->position());
    setHovered(name);
    const auto* view = node(name);
    if (m_crowd.isCrowd(name)) {
        setCursor(m_isStill ? Qt::ArrowCursor : Qt::PointingHandCursor);
        return setToolTip(m_isStill ? crowdText() : tr("%1\nClick to choose one of them").arg(crowdText()));
    }
    if (m_isStill)
        return setToolTip(view ? tr("%1 will listen on %2").arg(name, shownText(view->address)) : QString());
    const auto* link = view ? nullptr : linkAt(event->position());
    setCursor(view || (link && !m_isReadOnly) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (const auto message = view ? QString() : messageAt(event->position()); !message.isEmpty())
        return setToolTip(message);
    if (link) {
        const auto from = QString::fromStdString(link->from), to = QString::fromStdString(link->to);
        const auto state = !link->fault.empty() ? shownLine(link->fault) : link->cut ? tr("cut") : link->degraded ? tr("bad") : tr("healthy");
        const auto text = tr("%1 to %2: %3\nClick to cut, restore or slow the link").arg(from, to, state);
        return setToolTip(m_isReadOnly ? text.section(u'\n', 0, 0) : text);
    }
    if (!view)
        return setToolTip({});
    QStringList lines{tr("%1: %2").arg(name, shownText(view->stateText)), shownText(view->address)};
    if (view->kind == lab::NodeKind::Alertmanager && view->position >= 0)
        lines << positionTold(view->position);
    if (!m_isReadOnly)
        lines << tr("Right-click to stop, kill, pause or start this node");
    lines.removeAll(QString());
    setToolTip(lines.join(u'\n'));
}

void TopologyView::setHovered(const QString& name)
{
    if (name == m_hovered)
        return;
    m_hovered = name;
    invalidate();
}

void TopologyView::leaveEvent(QEvent*) { setHovered({}); }

void TopologyView::contextMenuEvent(QContextMenuEvent* event)
{
    if (m_isStill)
        return;
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto name = byKey ? m_selected : nodeAt(event->pos());
    if (const auto* link = name.isEmpty() && !byKey ? linkAt(event->pos()) : nullptr)
        Q_EMIT linkMenuWanted(QString::fromStdString(link->from), QString::fromStdString(link->to), event->globalPos());
    if (name.isEmpty())
        return;
    if (m_crowd.isCrowd(name))
        return showCrowd(event->globalPos(), true);
    const QPoint at = byKey ? cardOf(name).center().toPoint() : event->pos();
    Q_EMIT menuWanted(name, mapToGlobal(at));
}

void TopologyView::moveSelection(const QPointF& direction)
{
    if (m_cards.isEmpty())
        return;
    const auto select = [this](const QString& place) {
        Q_EMIT nodeSelected(m_crowd.isCrowd(place) ? m_crowd.names().front() : place);
    };
    const auto selected = m_crowd.placeOf(m_selected);
    if (!m_cards.contains(selected))
        return select(QString::fromStdString(m_snapshot->nodes.front().name));
    const QPointF origin = m_cards.value(selected).center();
    // Sideways the next column comes first, however high its cards are.
    const qreal detour = direction.x() != 0 && !needsRing(m_snapshot->nodes) ? 0.25 : 2;
    QString best;
    qreal bestCost = 0;
    for (auto card = m_cards.cbegin(); card != m_cards.cend(); ++card) {
        const QPointF delta = card->center() - origin;
        const qreal along = QPointF::dotProduct(delta, direction);
        if (card.key() == selected || along <= 1)
            continue;
        const qreal across = std::abs(delta.x() * direction.y() - delta.y() * direction.x());
        const qreal cost = std::round(along + detour * across);
        if (best.isEmpty() || cost < bestCost) {
            best = card.key();
            bestCost = cost;
        }
    }
    if (!best.isEmpty())
        select(best);
}

void TopologyView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return moveSelection({-1, 0});
    case Qt::Key_Right:
        return moveSelection({1, 0});
    case Qt::Key_Up:
        return moveSelection({0, -1});
    case Qt::Key_Down:
        return moveSelection({0, 1});
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (m_crowd.names().contains(m_selected))
            showCrowd(mapToGlobal(cardOf(m_selected).center().toPoint()), false);
        else if (!m_selected.isEmpty())
            Q_EMIT nodeSelected(m_selected);
        return;
    case Qt::Key_M:
    case Qt::Key_Menu:
        if (!m_selected.isEmpty())
            Q_EMIT menuWanted(m_selected, mapToGlobal(cardOf(m_selected).center().toPoint()));
        return;
    case Qt::Key_Delete:
        if (!m_selected.isEmpty())
            Q_EMIT stopWanted(m_selected);
        return;
    case Qt::Key_Escape:
        if (m_selected.isEmpty())
            return QWidget::keyPressEvent(event);
        Q_EMIT clusterSelected();
        return;
    default:
        QWidget::keyPressEvent(event);
    }
}

void TopologyView::setDropWanted(bool on)
{
    if (std::exchange(m_isDropWanted, on) != on)
        update();
}

void TopologyView::focusInEvent(QFocusEvent* event)
{
    if (m_selected.isEmpty() && m_snapshot && !m_snapshot->nodes.empty() && (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason))
        moveSelection({});
    invalidateNode(m_crowd.placeOf(m_selected));
}

void TopologyView::focusOutEvent(QFocusEvent*) { invalidateNode(m_crowd.placeOf(m_selected)); }

} // namespace halab::app
