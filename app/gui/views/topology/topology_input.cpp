// Mouse, touch and keyboard handling of TopologyView.

#include "base/rfc3339.h"
#include "base/time.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_painter.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"
#include "gui/views/topology/topology_viewport.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal lineHitTolerance = 7; ///< Maximum distance in pixels at which a click still hits a line.

QMenu* makeScrollableMenu(QWidget* parent, const char* name)
{
    auto* menu = new QMenu(parent);
    menu->setObjectName(QString::fromLatin1(name));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setStyleSheet(QStringLiteral("QMenu { menu-scrollable: 1; }"));
    return menu;
}

bool isSameLink(const lab::LinkView& a, const lab::LinkView& b)
{
    return a.layer == b.layer && std::minmax(a.from, a.to) == std::minmax(b.from, b.to);
}

} // namespace

QPointF TopologyView::mapToScene(const QPointF& position) const
{
    return m_viewport->transform().inverted().map(position);
}

std::string TopologyView::cardAt(const QPointF& position) const
{
    const auto at = mapToScene(position);
    for (const auto& [name, placement] : m_scene.layout.cards)
        if (toQRectF(placement.card).contains(at))
            return name;
    return {};
}

/// Returns the name of the node at `position`, or an empty string if there is none. A card that groups several nodes
/// shows them as dots. On such a card, `position` must hit a dot.
QString TopologyView::nodeAt(const QPointF& position) const
{
    const auto card = cardAt(position);
    const auto* job = plan().jobOf(card);
    if (!job || job->dots.front().node == job->dots.back().node)
        return QString::fromStdString(card);
    const auto at = mapToScene(position);
    for (std::size_t i = 0; i < job->dots.size(); ++i)
        if (toQRectF(lab::picture::dotBox(m_scene, card, i)).contains(at))
            return QString::fromStdString(job->dots[i].node);
    return {};
}

/// Returns the innermost zone or machine frame at `position`, or nullptr. With `titleOnly`, only titles are hit.
const lab::picture::DiagramFrame* TopologyView::frameAt(const QPointF& position, bool titleOnly) const
{
    const auto& frames = m_scene.layout.frames;
    for (auto i = frames.size(); i-- > 0;)
        if (toQRectF(titleOnly ? frames[i].title.expanded(3) : frames[i].box).contains(mapToScene(position)))
            return &plan().frames[i];
    return nullptr;
}

/// Returns the links between nodes that the predicate `accepts` selects. The predicate is called with the line that
/// represents each link in the diagram (see lineOf()). The result has at most one link per pair of nodes.
std::vector<lab::LinkView> TopologyView::linksForLines(const std::function<bool(const lab::LinkView&)>& accepts) const
{
    std::vector<lab::LinkView> links;
    std::set<std::pair<std::string, std::string>> pairs;
    for (const auto& link : m_snapshot->links)
        if (accepts(lineOf(link)) && pairs.insert(std::minmax(link.from, link.to)).second)
            links.push_back(link);
    return links;
}

/// Returns the network links under a click at `position`, or an empty list if no line is within lineHitTolerance. A
/// link with its own line takes priority over a bundle (links that share one line, with a branch to each node card).
/// For a bundle, returns only the links of the card whose branch is nearest to the click.
std::vector<lab::LinkView> TopologyView::linksAt(const QPointF& position) const
{
    const auto at = mapToScene(position);
    const auto distance = [&](const lab::picture::Polyline& route) {
        return lab::picture::distanceTo(route, {at.x(), at.y()});
    };
    const auto currentFocus = focus();
    const lab::LinkView* nearest = nullptr;
    qreal nearestDistance = lineHitTolerance / scale();
    for (const auto& link : plan().links) {
        if (linkVisibility(plan(), link, currentFocus) != lab::picture::LinkVisibility::Separate)
            continue;
        if (const qreal linkDistance = distance(routeOf(link)); linkDistance < nearestDistance) {
            nearestDistance = linkDistance;
            nearest = &link;
        }
    }
    if (nearest)
        return linksForLines([&](const lab::LinkView& line) { return isSameLink(line, *nearest); });
    const auto isHit = [&](const lab::LinkView& link) {
        return isLayerVisible(link.layer) && distance(routeOf(link)) < nearestDistance;
    };
    const auto hitLink =
        std::ranges::find_if(plan().links, [&](const auto& link) { return plan().bundleOf(link) && isHit(link); });
    if (hitLink == plan().links.end())
        return {};
    const auto* bundle = plan().bundleOf(*hitLink);
    const auto& bus = m_scene.layout.bundles[std::size_t(bundle - plan().bundles.data())];
    const auto* branch = &*bus.sourceStubs.begin();
    for (const auto* branches : {&bus.sourceStubs, &bus.targetStubs})
        for (const auto& candidate : *branches)
            branch = distance(candidate.second) < distance(branch->second) ? &candidate : branch;
    return linksForLines([&](const lab::LinkView& line) {
        return plan().bundleOf(line) == bundle && (line.from == branch->first || line.to == branch->first);
    });
}

const PhoneNotification* TopologyView::whyLinkAt(const QPointF& position) const
{
    const auto* node = plan().cardOf(cardAt(position));
    const auto* card = node && m_showsState ? m_state.findCard(node->name) : nullptr;
    if (!card || !card->phone || m_state.isOfCopy)
        return nullptr;
    auto notification = card->phone->recentNotifications.begin();
    for (const auto& box : layOutPhone(boxOf(*node), *node, *card->phone, m_cardStyle)) {
        if (tracking::isUnwanted(notification->kind) &&
            box.adjusted(0.6 * box.width(), 0, 0, 0).contains(mapToScene(position)))
            return &*notification;
        ++notification;
    }
    return nullptr;
}

const lab::NodeView* TopologyView::addressAt(const QPointF& position) const
{
    const auto* node = plan().cardOf(cardAt(position));
    const bool isLink = node && !node->webUrl.empty() && m_cardStyle.hasFooters;
    return isLink && NodePainter(*this).addressBox(*node).contains(mapToScene(position)) ? node : nullptr;
}

QString TopologyView::heldMessageTextAt(const QPointF& position) const
{
    const auto found = std::ranges::find_if(m_messages.visibleMessages(), [&](const PlacedMessage& candidate) {
        return candidate.glyph.isHeld && !candidate.glyph.label.isEmpty() &&
            candidate.area.contains(mapToScene(position));
    });
    if (found == m_messages.visibleMessages().end())
        return {};
    const auto& message = found->glyph;
    const auto text = message.layer == lab::LinkLayer::Gossip ? tr("On its way by gossip from %2 to %3: %1")
                                                              : tr("On its way from %2 to %3: %1");
    return text.arg(sanitizeLine(message.label), sanitizeLine(message.from), sanitizeLine(message.to));
}

QString TopologyView::linkText(const lab::LinkView& link)
{
    const auto quality = link.degraded ? tr("bad") : tr("healthy"), state = link.cut ? tr("cut") : quality;
    const auto fault = sanitizeLine(link.fault.empty() ? link.deadEnd : link.fault);
    return tr("%1 to %2: %3").arg(sanitizeLine(link.from), sanitizeLine(link.to), fault.isEmpty() ? state : fault);
}

void TopologyView::activateCard(const std::string& card, const QPoint& at, bool forMenu)
{
    const auto choose = [this, at, forMenu](const QString& node) {
        if (forMenu)
            return Q_EMIT nodeMenuRequested(node, at);
        Q_EMIT nodeSelected(node);
        Q_EMIT nodePressed(node);
    };
    const auto* job = plan().jobOf(card);
    if (!job || job->dots.front().node == job->dots.back().node)
        return choose(QString::fromStdString(card));
    auto* menu = makeScrollableMenu(this, "targetCrowd");
    for (std::size_t i = 0; i < job->dots.size(); ++i) {
        const auto name = QString::fromStdString(job->dots[i].node);
        if (i > 0 && job->dots[i].node == job->dots[i - 1].node)
            continue;
        auto* action = menu->addAction(sanitizeLabel(name), this, [choose, name] { choose(name); });
        action->setCheckable(true);
        action->setChecked(name == m_selectedNode);
    }
    menu->popup(at);
}

void TopologyView::activateLink(const std::vector<lab::LinkView>& links, const QPoint& at)
{
    const auto choose = [this, at](const lab::LinkView& link) {
        selectLinkOrFrame(link, {});
        Q_EMIT linkMenuRequested(QString::fromStdString(link.from), QString::fromStdString(link.to), at);
    };
    if (links.size() == 1)
        return choose(links.front());
    auto* menu = makeScrollableMenu(this, "linkList");
    for (const auto& link : links)
        menu->addAction(sanitizeLabel(linkText(link)), this, [choose, link] { choose(link); });
    menu->popup(at);
}

void TopologyView::activateFrame(const lab::picture::DiagramFrame& frame, const QPoint& at)
{
    selectLinkOrFrame({}, frame);
    Q_EMIT frameMenuRequested(QString::fromStdString(frame.name), frame.isZone, at);
}

bool TopologyView::event(QEvent* event)
{
    return (m_viewport && m_viewport->handleEvent(*event)) || QWidget::event(event);
}

void TopologyView::mousePressEvent(QMouseEvent* event)
{
    if (!m_snapshot)
        return;
    if (const auto at = event->position();
        event->button() != Qt::LeftButton) // the parent gets a click on the background
        return event->setAccepted(!nodeAt(at).isEmpty() || !linksAt(at).empty() || frameAt(at, false));
    if (const auto* notification = whyLinkAt(event->position()))
        return Q_EMIT whyRequested(
            QString::fromStdString(notification->group), QString::fromStdString(formatRfc3339Milli(notification->at)));
    if (const auto* node = addressAt(event->position()))
        return Q_EMIT browserRequested(QString::fromStdString(node->name));
    const auto name = nodeAt(event->position());
    m_press = MousePress{.startPosition = event->position(), .currentPosition = event->position(), .node = name};
    if (!name.isEmpty())
        Q_EMIT nodeSelected(name);
}

/// Pans the view.
void TopologyView::dragTo(const QPointF& position)
{
    if (!m_press->isDrag && (position - m_press->startPosition).manhattanLength() < QApplication::startDragDistance())
        return;
    m_press->isDrag = true;
    m_viewport->scrollBy(std::exchange(m_press->currentPosition, position) - position);
}

void TopologyView::scrollTowards(const QPointF& position)
{
    constexpr qreal margin = 16;
    m_viewport->ensureVisible({position - QPointF(margin, margin), QSizeF(2 * margin, 2 * margin)});
}

void TopologyView::mouseReleaseEvent(QMouseEvent* event)
{
    const auto press = event->button() == Qt::LeftButton ? std::exchange(m_press, {}) : std::nullopt;
    if (!press || !m_snapshot || press->isDrag)
        return;
    if (!press->node.isEmpty())
        Q_EMIT nodePressed(press->node);
    else if (QRectF(rect()).contains(event->position()))
        handleClick(press->startPosition, false);
}

/// Handles a click that didn't hit a node. `forMenu` is true for a right click. A right click activates the frame
/// around a machine or zone anywhere inside the frame, not only on its title.
void TopologyView::handleClick(const QPointF& position, bool forMenu)
{
    const auto at = mapToGlobal(position.toPoint());
    if (m_isPreview)
        return;
    if (const auto card = cardAt(position); !card.empty())
        return activateCard(card, at, forMenu);
    if (const auto message = heldMessageTextAt(position); !message.isEmpty() && !forMenu)
        return QToolTip::showText(at, message, this);
    if (const auto* frame = frameAt(position, true))
        return activateFrame(*frame, at);
    if (const auto links = linksAt(position); !links.empty())
        return activateLink(links, at);
    if (const auto* frame = frameAt(position, false); frame && forMenu)
        return activateFrame(*frame, at);
    if (forMenu)
        return;
    selectLinkOrFrame({}, {});
    Q_EMIT clusterSelected();
}

QString TopologyView::nodeToolTip(const lab::NodeView& view) const
{
    const auto name = sanitizeLine(view.name);
    if (m_isPreview)
        return tr("%1 will listen on %2").arg(name, sanitizeText(view.address));
    QStringList lines{tr("%1: %2").arg(name, sanitizeText(view.stateText)), sanitizeText(view.address)};
    if (view.kind == lab::NodeKind::Alertmanager && view.position >= 0)
        lines << positionTold(view.position);
    if (!view.hasVolume)
        lines << tr("It has no volume, so it loses its data when it is stopped or restarted.");
    if (view.mayShareMachine)
        lines << tr("Nothing says where it runs. It may share a machine with another such node.");
    if (!m_isReadOnly && lab::isRevealed(m_calm.stage(), lab::WindowPart::Faults))
        lines << tr("Click to stop, kill, pause or start this node");
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Returns the tooltip of the element at `position`, or an empty string if there is none.
QString TopologyView::toolTipAt(const QPointF& position) const
{
    if (const auto* node = addressAt(position))
        return tr("Open %1 in your browser").arg(sanitizeLine(node->webUrl));
    const auto* node = m_snapshot->node(nodeAt(position).toStdString());
    if (node != nullptr)
        return nodeToolTip(*node);
    if (m_isPreview)
        return {};
    if (const auto* card = plan().cardOf(cardAt(position)))
        return tr("%1\nClick to choose one of them").arg(sanitizeLine(card->stateText));
    if (auto message = heldMessageTextAt(position); !message.isEmpty())
        return message;
    if (frameAt(position, true))
        return m_isReadOnly ? QString() : tr("Click to switch it off or on, or to cut it off");
    const auto links = linksAt(position);
    if (links.size() != 1)
        return links.empty() ? QString() : tr("Several links, drawn as one\nClick to choose one of them");
    return m_isReadOnly ? linkText(links.front())
                        : tr("%1\nClick to cut, restore or slow the link").arg(linkText(links.front()));
}

void TopologyView::mouseMoveEvent(QMouseEvent* event)
{
    if (!m_snapshot)
        return;
    if (m_press && event->buttons().testFlag(Qt::LeftButton))
        return dragTo(event->position());
    setHovered(cardAt(event->position()));
    const auto tip = toolTipAt(event->position());
    setCursor(tip.isEmpty() || m_isPreview ? Qt::ArrowCursor : Qt::PointingHandCursor);
    setToolTip(tip);
}

void TopologyView::leaveEvent(QEvent* /*event*/) { setHovered({}); }

void TopologyView::contextMenuEvent(QContextMenuEvent* event)
{
    if (m_isPreview || !m_snapshot)
        return;
    if (event->reason() == QContextMenuEvent::Keyboard)
        return activateSelection(true);
    if (const auto name = nodeAt(event->pos()); !name.isEmpty())
        return Q_EMIT nodeMenuRequested(name, mapToGlobal(event->pos()));
    handleClick(event->pos(), true);
}

void TopologyView::moveSelection(const QPointF& direction)
{
    const auto& places = m_scene.layout.cards;
    if (places.empty())
        return;
    const auto select = [this](const std::string& card) {
        const auto* job = plan().jobOf(card);
        selectLinkOrFrame({}, {});
        Q_EMIT nodeSelected(QString::fromStdString(job ? job->dots.front().node : card));
    };
    const auto selected = places.find(cardName(m_selectedNode));
    if (selected == places.end())
        return select(plan().nodes.front().name);
    const qreal offAxisWeight =
        direction.x() != 0 ? 0.25 : 2; // horizontally, prefer the next column regardless of vertical offset
    const std::string* best = nullptr;
    qreal bestCost = 0;
    for (const auto& [name, placement] : places) {
        const QPointF delta = toQPointF(placement.card.center()) - toQPointF(selected->second.card.center());
        const qreal along = QPointF::dotProduct(delta, direction);
        const qreal cost =
            std::round(along + offAxisWeight * std::abs(delta.x() * direction.y() - delta.y() * direction.x()));
        const qreal row = std::min(selected->second.card.height, placement.card.height); // a phone is taller than a row
        const qreal advanceMin = direction.x() != 0 ? 1 : row / 2; // skip cards in the same row
        if (along > advanceMin && (!best || cost < bestCost)) {
            best = &name;
            bestCost = cost;
        }
    }
    if (best)
        select(*best);
}

/// Cycles through the selected node's links, and returns to the node after the last one.
void TopologyView::selectNextLink()
{
    const auto card = cardName(m_selectedNode);
    const auto currentFocus = focus();
    const auto links = linksForLines([&](const lab::LinkView& line) {
        return (line.from == card || line.to == card) &&
            linkVisibility(plan(), line, currentFocus) != lab::picture::LinkVisibility::Hidden;
    });
    const auto isSelected = [&](const lab::LinkView& link) { return isSameLink(link, *m_selectedLink); };
    auto next = m_selectedLink ? std::ranges::find_if(links, isSelected) : links.end();
    next = next == links.end() ? links.begin() : next + 1;
    selectLinkOrFrame(next == links.end() ? std::nullopt : std::optional(*next), {});
}

/// Selects the next machine or zone in the diagram, wrapping around. Starts with the selected node's machine.
void TopologyView::selectNextFrame()
{
    const auto& frames = plan().frames;
    const auto* card = plan().cardOf(m_selectedNode.toStdString());
    const auto isOwnMachine = [&](const auto& frame) { return card && !frame.isZone && frame.name == card->machine; };
    auto next = std::size_t(std::ranges::find_if(frames, isOwnMachine) - frames.begin());
    if (const auto* current = focus().highlightedFrame)
        next = std::size_t(current - frames.data()) + 1;
    if (frames.empty())
        return;
    selectLinkOrFrame({}, frames[next % frames.size()]);
    m_viewport->ensureVisible(frameTitleRect(next % frames.size()));
}

/// Activates the selected node, or opens its menu if `forMenu` is true. For a selected link, machine or zone, always
/// opens the menu.
void TopologyView::activateSelection(bool forMenu)
{
    const auto* job = plan().jobOf(cardName(m_selectedNode));
    const auto at = mapToGlobal(cardRect(m_selectedNode).center().toPoint());
    if (const auto* frame = focus().highlightedFrame)
        activateFrame(
            *frame, mapToGlobal(frameTitleRect(std::size_t(frame - plan().frames.data())).bottomLeft().toPoint()));
    else if (m_selectedLink)
        activateLink({*m_selectedLink}, mapToGlobal(linkPath(*m_selectedLink).pointAtPercent(0.5).toPoint()));
    else if (job && !forMenu)
        activateCard(cardName(m_selectedNode), at, false);
    else if (!m_selectedNode.isEmpty())
        forMenu ? Q_EMIT nodeMenuRequested(m_selectedNode, at) : activateCard(m_selectedNode.toStdString(), at, false);
}

void TopologyView::keyPressEvent(QKeyEvent* event)
{
    const bool hasLinkOrFrame = m_selectedLink || m_selectedFrame;
    switch (m_snapshot ? event->key() : 0) {
    case Qt::Key_Left:
        return moveSelection({-1, 0});
    case Qt::Key_Right:
        return moveSelection({1, 0});
    case Qt::Key_Up:
        return moveSelection({0, -1});
    case Qt::Key_Down:
        return moveSelection({0, 1});
    case Qt::Key_L:
        return selectNextLink();
    case Qt::Key_G:
        return selectNextFrame();
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        return activateSelection(false);
    case Qt::Key_M:
    case Qt::Key_Menu:
        return activateSelection(true);
    case Qt::Key_Delete:
        if (!m_selectedNode.isEmpty() && !hasLinkOrFrame)
            Q_EMIT stopRequested(m_selectedNode);
        return;
    case Qt::Key_Escape:
        if (const auto press = std::exchange(m_press, {}); hasLinkOrFrame || (press && press->isDrag)) {
            update();
            return selectLinkOrFrame({}, {});
        }
        if (m_selectedNode.isEmpty())
            return QWidget::keyPressEvent(event);
        Q_EMIT clusterSelected();
        return;
    default:
        QWidget::keyPressEvent(event);
    }
}

void TopologyView::focusInEvent(QFocusEvent* event)
{
    if (m_selectedNode.isEmpty() &&
        (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason))
        moveSelection({});
    invalidateCard(cardName(m_selectedNode));
}

void TopologyView::focusOutEvent(QFocusEvent* /*event*/) { invalidateCard(cardName(m_selectedNode)); }

} // namespace halab::app
