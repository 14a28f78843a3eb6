#include "gui/operate/cluster/node_tile.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/touch_gestures.h"
#include "gui/operate/cluster/kind_label.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QLabel>
#include <QMouseEvent>

namespace halab::app {

NodeTile::NodeTile(lab::NodeKind kind, QWidget* parent)
    : QToolButton(parent)
    , m_kind(kind)
{
    setObjectName(QStringLiteral("add:") + QString::fromUtf8(lab::kindOf(kind).keyword));
    setAccessibleName(tr("Add a node: %1").arg(nodeKindLabel(kind)));
    setToolTip(accessibleName() + u'\n' + tr("Click it, or drag it into the topology"));
    TouchGestures::disableDragScrolling(*this);
    connect(this, &QToolButton::clicked, this, [this] { Q_EMIT addRequested(m_kind, {}); });
}

void NodeTile::mousePressEvent(QMouseEvent* event)
{
    m_pressPos = event->pos();
    QToolButton::mousePressEvent(event);
}

/// Implements dragging without QDrag, which blocks until the drop. The drag never leaves this window.
void NodeTile::mouseMoveEvent(QMouseEvent* event)
{
    const bool exceedsDragDistance = (event->pos() - m_pressPos).manhattanLength() >= QApplication::startDragDistance();
    if (!(event->buttons() & Qt::LeftButton) || (!m_dragIcon && !exceedsDragDistance))
        return QToolButton::mouseMoveEvent(event);
    if (!m_dragIcon) {
        setDown(false); // cancel the click
        m_dragIcon = new QLabel(window());
        m_dragIcon->setAttribute(Qt::WA_TransparentForMouseEvents);
        m_dragIcon->setPixmap(nodeKindPixmap(m_kind, 2 * Theme::letter()));
        m_dragIcon->adjustSize();
        m_dragIcon->show();
    }
    const auto windowPos = mapTo(window(), event->pos());
    m_dragIcon->move(windowPos - m_dragIcon->rect().center());
    auto* widget = window()->childAt(windowPos);
    while (widget && !qobject_cast<TopologyView*>(widget))
        widget = widget->parentWidget();
    setDropTarget(qobject_cast<TopologyView*>(widget));
}

void NodeTile::setDropTarget(TopologyView* view)
{
    if (view == m_dropTarget)
        return;
    if (m_dropTarget)
        m_dropTarget->setDropHighlight(false);
    m_dropTarget = view;
    if (m_dropTarget)
        m_dropTarget->setDropHighlight(true);
}

void NodeTile::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragIcon)
        return QToolButton::mouseReleaseEvent(event);
    delete m_dragIcon;
    const auto view = m_dropTarget;
    setDropTarget(nullptr);
    if (!view)
        return;
    const auto* frame = view->frameAt(view->mapFromGlobal(event->globalPosition()), false);
    Q_EMIT addRequested(m_kind, frame && !frame->isZone ? frame->name : std::string());
}

} // namespace halab::app
