#include "gui/workspace/panes/node_actions.h"

#include "gui/inspector/panel/inspector_header.h"
#include "gui/inspector/panel/node_action_bar.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/card_placement.h"

#include <QApplication>
#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

NodeActions::NodeActions(TopologyView& topology, InspectorHeader& header, QWidget* parent)
    : QFrame(parent)
    , m_topology(topology)
    , m_header(header)
    , m_pane(*parent)
    , m_actionBar(new NodeActionBar(this))
{
    setObjectName(QStringLiteral("nodeActions"));
    hide();
    m_doubleClickTimer.setSingleShot(true);
    connect(
        &m_doubleClickTimer, &QTimer::timeout, this, [this] { setAttribute(Qt::WA_TransparentForMouseEvents, false); });
    connect(&topology, &TopologyView::contentChanged, this, &NodeActions::refresh);
    // Queued, because the header also reports while it is hidden on its way to destruction.
    connect(&header, &InspectorHeader::freeAreaChanged, this, &NodeActions::refresh, Qt::QueuedConnection);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget* /*old*/, const QWidget* now) {
        if (now && now->window() == window() && now != &m_topology && !isAncestorOf(now) && m_isFloating)
            hide();
    });
}

void NodeActions::open()
{
    m_node = m_topology.selectedNode();
    m_cardRect = {};
    show();
    raise();
    refresh();
    if (!geometry().contains(parentWidget()->mapFromGlobal(QCursor::pos())))
        return;
    setAttribute(Qt::WA_TransparentForMouseEvents);
    m_doubleClickTimer.start(QApplication::doubleClickInterval());
}

void NodeActions::setOuterSlot(QWidget* slot)
{
    m_outerSlot = slot;
    slot->installEventFilter(this);
}

bool NodeActions::eventFilter(QObject* /*watched*/, QEvent* event)
{
    // Queued, because the slot is also hidden on its way to destruction.
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide || event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, &NodeActions::refresh, Qt::QueuedConnection);
    return false;
}

QRect NodeActions::footer() const
{
    constexpr qreal heightMinEm = 1.3; // the picture may be zoomed out
    const QRect box = m_topology.footerRect(m_node).toRect();
    const bool isUsable = m_topology.rect().contains(box) && box.height() >= heightMinEm * Theme::letter();
    return isUsable ? box.translated(m_topology.mapTo(&m_pane, QPoint())) : QRect();
}

QRect NodeActions::sidebarSlot() const
{
    const QRect area = m_header.freeArea();
    const int height = Theme::target(2 * Theme::letter());
    return area.height() >= height && m_topology.isVisible() && !Theme::instance().accessibility().largeTargets
        ? QRect(area.topLeft(), QSize(area.width(), height))
        : QRect();
}

void NodeActions::refresh()
{
    if (isHidden())
        return;
    const auto& snapshot = m_topology.snapshot();
    if (!snapshot || m_topology.selectedNode() != m_node || m_topology.selectedLink())
        return hide();
    const auto* node = snapshot->node(m_node.toStdString());
    if (node == nullptr || node->isGuest)
        return hide();
    m_actionBar->setRules(snapshot->guide.moveRules());
    if (const int step = snapshot->guide.currentStep; step >= 0)
        m_actionBar->setNeededFaults(snapshot->guide.steps[std::size_t(step)].stage.faults);
    m_actionBar->showNode(m_node, node->state, node->pod.has_value());
    const bool isInSlot = m_outerSlot && m_outerSlot->isVisible(),
               isInSidebar = !isInSlot && footer().isNull() && !sidebarSlot().isNull();
    if (QWidget* host = isInSlot ? m_outerSlot.data() : isInSidebar ? &m_header : &m_pane; host != parentWidget()) {
        setParent(host);
        m_cardRect = {};
        show();
    }
    const QRect box = isInSlot ? m_outerSlot->rect() : isInSidebar ? sidebarSlot() : footer();
    m_isFloating = box.isNull();
    setLook(this, "card", m_isFloating ? QStringLiteral("current") : QStringLiteral("footer"));
    m_actionBar->setMenuVisible(!isInSidebar); // the sidebar has its own
    m_actionBar->setCompact(!m_isFloating);
    const auto card = m_topology.cardRect(m_node);
    const bool hasMoved = std::exchange(m_cardRect, card) != card;
    if (!m_isFloating) {
        setGeometry(box);
        m_actionBar->setGeometry(rect());
    } else if (hasMoved || !underMouse()) { // never move a button away from under the pointer without need
        placeBesideCard();
    }
}

/// Chooses the side of the card on which the actions hide the smallest area of cards. Prefers the side facing away from
/// the diagram's centre, because the links run through the centre.
void NodeActions::placeBesideCard()
{
    constexpr int padding = 6, distance = cardPlacementDistance;
    const QRect bounds =
        QRect(m_topology.mapTo(parentWidget(), QPoint()), m_topology.size()).adjusted(distance, 0, -distance, 0);
    m_actionBar->setGeometry(padding, padding, std::min(m_actionBar->sizeHint().width(), bounds.width() - 2 * padding),
        m_actionBar->sizeHint().height());
    const QSize size = m_actionBar->size().grownBy({padding, padding, padding, padding});
    // In a low view, the actions may have to reach into the strips above and below it.
    setGeometry(findPlaceBesideCard(m_pane, m_topology,
        {.node = m_node,
            .size = size,
            .areas = {bounds, m_pane.rect().adjusted(distance, 0, -distance, 0)},
            .prefersBelow = cardRectIn(m_pane, m_topology, m_node).center().y() > bounds.center().y(),
            .padding = padding}));
}

void NodeActions::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape)
        return QFrame::keyPressEvent(event);
    m_topology.setFocus(Qt::OtherFocusReason);
    setVisible(!m_isFloating);
}

} // namespace halab::app
