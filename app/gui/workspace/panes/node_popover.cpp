#include "gui/workspace/panes/node_popover.h"

#include "gui/inspector/panel/node_action_bar.h"
#include "gui/views/topology/sentence_banner.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QKeyEvent>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

NodePopover::NodePopover(TopologyView& topology, QWidget* parent)
    : QFrame(parent)
    , m_topology(topology)
    , m_actionBar(new NodeActionBar(this))
{
    setObjectName(QStringLiteral("nodePopover"));
    setProperty("card", "current");
    hide();
    connect(&topology, &TopologyView::contentChanged, this, &NodePopover::refresh);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget* /*old*/, const QWidget* now) {
        if (now && now->window() == window() && now != &m_topology && !isAncestorOf(now))
            hide();
    });
}

void NodePopover::open()
{
    m_node = m_topology.selectedNode();
    m_cardRect = {};
    show();
    raise();
    refresh();
}

void NodePopover::refresh()
{
    if (isHidden())
        return;
    const auto& snapshot = m_topology.snapshot();
    if (!snapshot || m_topology.selectedNode() != m_node || m_topology.selectedLink())
        return hide();
    const auto node = std::ranges::find(snapshot->nodes, m_node.toStdString(), &lab::NodeView::name);
    if (node == snapshot->nodes.end() || node->isGuest)
        return hide();
    m_actionBar->setRules(snapshot->guide.moveRules());
    m_actionBar->showNode(m_node, node->state, node->pod.has_value());
    // Never move a button away from under the pointer, unless the card itself has moved.
    if (const auto card = m_topology.cardRect(m_node); std::exchange(m_cardRect, card) != card || !underMouse())
        place();
}

/// Positions the popover next to its node's card. Chooses the side on which the popover hides the smallest area of node
/// cards and the banner. Prefers the side facing away from the diagram's centre, because the links run through the
/// centre.
void NodePopover::place()
{
    constexpr int padding = 6, distance = 4;
    const QRect bounds = parentWidget()->rect().adjusted(distance, 0, -distance, 0);
    m_actionBar->setGeometry(
        padding, padding, std::min(m_actionBar->singleRowWidth(), bounds.width() - 2 * padding), m_actionBar->height());
    const QSize size = m_actionBar->size().grownBy({padding, padding, padding, padding});
    const auto cardOf = [this](const QString& node) {
        return m_topology.cardRect(node).toRect().translated(m_topology.mapTo(parentWidget(), QPoint()));
    };
    QRegion occupied;
    for (const auto& node : m_topology.plan().nodes)
        occupied += cardOf(QString::fromStdString(node.name));
    if (const auto* banner = parentWidget()->findChild<SentenceBanner*>(); banner && !banner->isHidden())
        occupied += banner->geometry();

    const QRect card = cardOf(m_node);
    const QPoint centered = card.center() - QPoint(size.width() / 2, size.height() / 2);
    std::array positions{QPoint(centered.x(), card.top() - distance - size.height()),
        QPoint(centered.x(), card.bottom() + distance), QPoint(card.right() + distance, centered.y()),
        QPoint(card.left() - distance - size.width(), centered.y())};
    if (card.center().y() > bounds.center().y())
        std::swap(positions[0], positions[1]);
    for (auto& position : positions)
        position = {std::max(bounds.left(), std::min(position.x(), bounds.right() - size.width())),
            std::max(bounds.top(), std::min(position.y(), bounds.bottom() - size.height()))};
    const auto coveredArea = [&](const QPoint& position) {
        int area = 0;
        for (const QRect& part : occupied.intersected(QRect(position, size).adjusted(0, padding, 0, -padding)))
            area += part.width() * part.height();
        return area;
    };
    setGeometry({std::ranges::min(positions, {}, coveredArea), size});
}

void NodePopover::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape)
        return QFrame::keyPressEvent(event);
    m_topology.setFocus(Qt::OtherFocusReason);
    hide();
}

} // namespace halab::app
