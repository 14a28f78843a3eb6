// Mouse, touch and keyboard handling of TopologyView.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/picture_port.h"
#include "gui/views/topology/topology_view.h"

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

namespace topology_input_detail {

constexpr qreal lineReach = 7; ///< Maximum distance in pixels at which a click still hits a line.

QMenu* makeList(QWidget* parent, const char* name)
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

} // namespace topology_input_detail

QPointF TopologyView::inPicture(const QPointF& position) const { return m_port->transform().inverted().map(position); }

std::string TopologyView::cardAt(const QPointF& position) const
{
    const auto at = inPicture(position);
    for (const auto& [name, place] : m_scene.layout.places)
        if (rectOf(place.card).contains(at))
            return name;
    return {};
}

/// Returns the node whose card or dot is at `position`. Returns an empty string if there is none, including between the
/// dots of a multi-node card.
QString TopologyView::nodeAt(const QPointF& position) const
{
    const auto card = cardAt(position);
    const auto* job = plan().jobOf(card);
    if (!job || job->dots.front().node == job->dots.back().node)
        return QString::fromStdString(card);
    const auto at = inPicture(position);
    for (std::size_t i = 0; i < job->dots.size(); ++i)
        if (rectOf(lab::picture::dotBox(m_scene, card, i)).contains(at))
            return QString::fromStdString(job->dots[i].node);
    return {};
}

/// Returns the innermost zone or machine frame at `position`, or nullptr. With `titleOnly`, only titles are hit.
const lab::picture::Frame* TopologyView::frameAt(const QPointF& position, bool byTitle) const
{
    const auto& frames = m_scene.layout.frames;
    for (auto i = frames.size(); i-- > 0;)
        if (rectOf(byTitle ? frames[i].title.grown(3) : frames[i].box).contains(inPicture(position)))
            return &plan().frames[i];
    return nullptr;
}

/// Returns the lab's links whose drawn line `accepts` matches, one per pair of nodes.
std::vector<lab::LinkView> TopologyView::linksBehind(const std::function<bool(const lab::LinkView&)>& wanted) const
{
    std::vector<lab::LinkView> links;
    std::set<std::pair<std::string, std::string>> pairs;
    for (const auto& link : m_snapshot->links)
        if (wanted(lineOf(link)) && pairs.insert(std::minmax(link.from, link.to)).second)
            links.push_back(link);
    return links;
}

/// Returns the links represented by the nearest line. For a bundle, returns those of the card whose branch is nearest.
std::vector<lab::LinkView> TopologyView::linksAt(const QPointF& position) const
{
    using namespace topology_input_detail;
    const auto at = inPicture(position);
    const auto distance = [&](const lab::picture::Way& way) { return lab::picture::distanceTo(way, {at.x(), at.y()}); };
    const auto looked = focus();
    const lab::LinkView* nearest = nullptr;
    qreal least = lineReach / scale();
    for (const auto& link : plan().links) {
        if (howShown(plan(), link, looked) != lab::picture::Shown::Alone)
            continue;
        if (const qreal away = distance(way(link)); away < least) {
            least = away;
            nearest = &link;
        }
    }
    if (nearest)
        return linksBehind([&](const lab::LinkView& line) { return isSameLink(line, *nearest); });
    const auto isOnIt = [&](const lab::LinkView& link) {
        return isLayerVisible(link.layer) && distance(way(link)) < least;
    };
    const auto on =
        std::ranges::find_if(plan().links, [&](const auto& link) { return plan().bundleOf(link) && isOnIt(link); });
    if (on == plan().links.end())
        return {};
    const auto* bundle = plan().bundleOf(*on);
    const auto& bus = m_scene.layout.buses[std::size_t(bundle - plan().bundles.data())];
    const auto* branch = &*bus.sources.begin();
    for (const auto* branches : {&bus.sources, &bus.ends})
        for (const auto& one : *branches)
            branch = distance(one.second) < distance(branch->second) ? &one : branch;
    return linksBehind([&](const lab::LinkView& line) {
        return plan().bundleOf(line) == bundle && (line.from == branch->first || line.to == branch->first);
    });
}

QString TopologyView::messageAt(const QPointF& position) const
{
    const auto found = std::ranges::find_if(m_flying, [&](const Flying& one) {
        return one.glyph.isHeld && !one.glyph.label.isEmpty() && one.area.contains(inPicture(position));
    });
    if (found == m_flying.end())
        return {};
    const auto& message = found->glyph;
    const auto text = message.layer == lab::LinkLayer::Gossip ? tr("On its way by gossip from %2 to %3: %1")
                                                              : tr("On its way from %2 to %3: %1");
    return text.arg(shownLine(message.label), shownLine(message.from), shownLine(message.to));
}

QString TopologyView::linkText(const lab::LinkView& link)
{
    const auto usual = link.degraded ? tr("bad") : tr("healthy"), state = link.cut ? tr("cut") : usual;
    return tr("%1 to %2: %3")
        .arg(shownLine(link.from), shownLine(link.to), link.fault.empty() ? state : shownLine(link.fault));
}

void TopologyView::chooseOnCard(const std::string& card, const QPoint& at, bool forMenu)
{
    const auto choose = [this, at, forMenu](const QString& node) {
        if (forMenu)
            return Q_EMIT menuWanted(node, at);
        Q_EMIT nodeSelected(node);
        Q_EMIT nodePressed(node);
    };
    const auto* job = plan().jobOf(card);
    if (!job || job->dots.front().node == job->dots.back().node)
        return choose(QString::fromStdString(card));
    auto* menu = topology_input_detail::makeList(this, "targetCrowd");
    for (std::size_t i = 0; i < job->dots.size(); ++i) {
        const auto name = QString::fromStdString(job->dots[i].node);
        if (i > 0 && job->dots[i].node == job->dots[i - 1].node)
            continue;
        auto* action = menu->addAction(shownName(name), this, [choose, name] { choose(name); });
        action->setCheckable(true);
        action->setChecked(name == m_selected);
    }
    menu->popup(at);
}

void TopologyView::chooseLink(const std::vector<lab::LinkView>& links, const QPoint& at)
{
    const auto choose = [this, at](const lab::LinkView& link) {
        selectPart(link, {});
        Q_EMIT linkMenuWanted(QString::fromStdString(link.from), QString::fromStdString(link.to), at);
    };
    if (links.size() == 1)
        return choose(links.front());
    auto* menu = topology_input_detail::makeList(this, "linkList");
    for (const auto& link : links)
        menu->addAction(shownName(linkText(link)), this, [choose, link] { choose(link); });
    menu->popup(at);
}

void TopologyView::chooseFrame(const lab::picture::Frame& frame, const QPoint& at)
{
    selectPart({}, frame);
    Q_EMIT placeMenuWanted(QString::fromStdString(frame.name), frame.isZone, at);
}

bool TopologyView::event(QEvent* event) { return (m_port && m_port->take(*event)) || QWidget::event(event); }

void TopologyView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_snapshot)
        return;
    const auto name = nodeAt(event->position());
    m_press = Press{.from = event->position(), .at = event->position(), .node = name};
    if (name.isEmpty())
        return;
    Q_EMIT nodeSelected(name);
    Q_EMIT nodePressed(name);
}

/// Drags the pressed node, or pans the view if no movable node was pressed.
void TopologyView::dragTo(const QPointF& position)
{
    if (!m_press->isDrag && (position - m_press->from).manhattanLength() < QApplication::startDragDistance())
        return;
    m_press->isDrag = true;
    if (!m_isMovable)
        m_press->node.clear();
    const auto before = std::exchange(m_press->at, position);
    if (m_press->node.isEmpty())
        return m_port->scrollBy(before - position);
    constexpr qreal ahead = 16;
    m_port->reveal({position - QPointF(ahead, ahead), QSizeF(2 * ahead, 2 * ahead)});
    const auto* frame = frameAt(position, false);
    selectPart({}, frame ? std::optional(*frame) : std::nullopt);
    setCursor(frame ? Qt::ClosedHandCursor : Qt::ForbiddenCursor);
    update();
}

void TopologyView::mouseReleaseEvent(QMouseEvent* event)
{
    const auto press = event->button() == Qt::LeftButton ? std::exchange(m_press, {}) : std::nullopt;
    if (!press || !m_snapshot)
        return;
    const auto at = event->position();
    const bool isInside = QRectF(rect()).contains(at);
    if (!press->isDrag)
        return isInside && press->node.isEmpty() ? click(press->from, false) : void();
    if (press->node.isEmpty())
        return;
    selectPart({}, {});
    unsetCursor();
    update();
    const auto* frame = isInside ? frameAt(at, false) : nullptr;
    const auto node = std::ranges::find(m_snapshot->nodes, press->node.toStdString(), &lab::NodeView::name);
    if (frame && node != m_snapshot->nodes.end() && (frame->isZone || frame->name != node->machine))
        Q_EMIT nodeDropped(press->node, QString::fromStdString(frame->name));
}

/// Handles a click that didn't hit a node. A right click hits a frame anywhere inside it, not only on its title.
void TopologyView::click(const QPointF& position, bool forMenu)
{
    const auto at = mapToGlobal(position.toPoint());
    if (m_isStill)
        return;
    if (const auto card = cardAt(position); !card.empty())
        return chooseOnCard(card, at, forMenu);
    if (const auto message = messageAt(position); !message.isEmpty() && !forMenu)
        return QToolTip::showText(at, message, this);
    if (const auto* frame = frameAt(position, true))
        return chooseFrame(*frame, at);
    if (const auto links = linksAt(position); !links.empty())
        return chooseLink(links, at);
    if (const auto* frame = frameAt(position, false); frame && forMenu)
        return chooseFrame(*frame, at);
    if (forMenu)
        return;
    selectPart({}, {});
    Q_EMIT clusterSelected();
}

QString TopologyView::nodeTip(const lab::NodeView& view) const
{
    const auto name = shownLine(view.name);
    if (m_isStill)
        return tr("%1 will listen on %2").arg(name, shownText(view.address));
    QStringList lines{tr("%1: %2").arg(name, shownText(view.stateText)), shownText(view.address)};
    if (view.kind == lab::NodeKind::Alertmanager && view.position >= 0)
        lines << positionTold(view.position);
    if (!view.hasVolume)
        lines << tr("It has no volume, so it loses its data when it is stopped or restarted.");
    if (view.mayShareMachine)
        lines << tr("Nothing says where it runs. It may share a machine with another such node.");
    if (!m_isReadOnly)
        lines << tr("Right-click to stop, kill, pause or start this node");
    if (m_isMovable && !plan().frames.empty())
        lines << tr("Drag it to another machine or zone");
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Returns an empty string if there is nothing to click at `position`.
QString TopologyView::tipAt(const QPointF& position) const
{
    const auto node = std::ranges::find(m_snapshot->nodes, nodeAt(position).toStdString(), &lab::NodeView::name);
    if (node != m_snapshot->nodes.end())
        return nodeTip(*node);
    if (m_isStill)
        return {};
    if (const auto* card = plan().cardOf(cardAt(position)))
        return tr("%1\nClick to choose one of them").arg(shownLine(card->stateText));
    if (auto message = messageAt(position); !message.isEmpty())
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
    const auto tip = tipAt(event->position());
    setCursor(tip.isEmpty() || m_isStill ? Qt::ArrowCursor : Qt::PointingHandCursor);
    setToolTip(tip);
}

void TopologyView::leaveEvent(QEvent* /*event*/) { setHovered({}); }

void TopologyView::contextMenuEvent(QContextMenuEvent* event)
{
    if (m_isStill || !m_snapshot)
        return;
    if (event->reason() == QContextMenuEvent::Keyboard)
        return openSelected(true);
    if (const auto name = nodeAt(event->pos()); !name.isEmpty())
        return Q_EMIT menuWanted(name, mapToGlobal(event->pos()));
    click(event->pos(), true);
}

void TopologyView::moveSelection(const QPointF& direction)
{
    const auto& places = m_scene.layout.places;
    if (places.empty())
        return;
    const auto select = [this](const std::string& card) {
        const auto* job = plan().jobOf(card);
        selectPart({}, {});
        Q_EMIT nodeSelected(QString::fromStdString(job ? job->dots.front().node : card));
    };
    const auto selected = places.find(cardName(m_selected));
    if (selected == places.end())
        return select(plan().nodes.front().name);
    const qreal detour =
        direction.x() != 0 ? 0.25 : 2; // horizontally, prefer the next column regardless of vertical offset
    const std::string* best = nullptr;
    qreal bestCost = 0;
    for (const auto& [name, place] : places) {
        const QPointF delta = pointOf(place.card.middle()) - pointOf(selected->second.card.middle());
        const qreal along = QPointF::dotProduct(delta, direction);
        const qreal cost = std::round(along + detour * std::abs(delta.x() * direction.y() - delta.y() * direction.x()));
        const qreal row = std::min(selected->second.card.height, place.card.height); // a phone is taller than a row
        const qreal least = direction.x() != 0 ? 1 : row / 2; // skip cards in the same row
        if (along > least && (!best || cost < bestCost)) {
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
    const auto card = cardName(m_selected);
    const auto looked = focus();
    const auto links = linksBehind([&](const lab::LinkView& line) {
        return (line.from == card || line.to == card) && howShown(plan(), line, looked) != lab::picture::Shown::Not;
    });
    const auto isSelected = [&](const lab::LinkView& link) { return topology_input_detail::isSameLink(link, *m_link); };
    auto next = m_link ? std::ranges::find_if(links, isSelected) : links.end();
    next = next == links.end() ? links.begin() : next + 1;
    selectPart(next == links.end() ? std::nullopt : std::optional(*next), {});
}

/// Cycles through the frames, starting with the selected node's machine.
void TopologyView::selectNextFrame()
{
    const auto& frames = plan().frames;
    const auto* card = plan().cardOf(m_selected.toStdString());
    const auto isOwn = [&](const auto& frame) { return card && !frame.isZone && frame.name == card->machine; };
    auto next = std::size_t(std::ranges::find_if(frames, isOwn) - frames.begin());
    if (const auto* now = focus().frame)
        next = std::size_t(now - frames.data()) + 1;
    if (frames.empty())
        return;
    selectPart({}, frames[next % frames.size()]);
    m_port->reveal(titleOf(next % frames.size()));
}

/// Activates the selection or opens its menu. Links, machines and zones always open their menu.
void TopologyView::openSelected(bool forMenu)
{
    const auto* job = plan().jobOf(cardName(m_selected));
    const auto at = mapToGlobal(cardOf(m_selected).center().toPoint());
    if (const auto* frame = focus().frame)
        chooseFrame(*frame, mapToGlobal(titleOf(std::size_t(frame - plan().frames.data())).bottomLeft().toPoint()));
    else if (m_link)
        chooseLink({*m_link}, mapToGlobal(wayOf(*m_link).pointAtPercent(0.5).toPoint()));
    else if (job && !forMenu)
        chooseOnCard(cardName(m_selected), at, false);
    else if (!m_selected.isEmpty())
        forMenu ? Q_EMIT menuWanted(m_selected, at) : Q_EMIT nodeSelected(m_selected);
}

void TopologyView::keyPressEvent(QKeyEvent* event)
{
    const bool hasPart = m_link || m_frame;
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
        return openSelected(false);
    case Qt::Key_M:
    case Qt::Key_Menu:
        return openSelected(true);
    case Qt::Key_Delete:
        if (!m_selected.isEmpty() && !hasPart)
            Q_EMIT stopWanted(m_selected);
        return;
    case Qt::Key_Escape:
        if (const auto press = std::exchange(m_press, {}); hasPart || (press && press->isDrag)) {
            update();
            return selectPart({}, {});
        }
        if (m_selected.isEmpty())
            return QWidget::keyPressEvent(event);
        Q_EMIT clusterSelected();
        return;
    default:
        QWidget::keyPressEvent(event);
    }
}

void TopologyView::focusInEvent(QFocusEvent* event)
{
    if (m_selected.isEmpty() && (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason))
        moveSelection({});
    invalidateCard(cardName(m_selected));
}

void TopologyView::focusOutEvent(QFocusEvent* /*event*/) { invalidateCard(cardName(m_selected)); }

} // namespace halab::app
