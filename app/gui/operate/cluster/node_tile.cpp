#include "gui/operate/cluster/node_tile.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/touch.h"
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
    setObjectName(QStringLiteral("add:") + QString::fromUtf8(lab::kindOf(kind).word));
    setText(kindText(kind));
    setAccessibleName(tr("Add a node: %1").arg(text()));
    setToolTip(tr("Click it, or drag it into the picture"));
    setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    setProperty("kind", "tile");
    setFocusPolicy(Qt::StrongFocus);
    Touch::keepDrags(*this);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(this, &QToolButton::clicked, this, [this] { Q_EMIT wanted(m_kind); });
    connect(&Theme::instance(), &Theme::changed, this, &NodeTile::dress);
    dress();
}

void NodeTile::dress()
{
    constexpr double side = 2; // in multiples of the font size
    const int pixels = qRound(side * Theme::letter());
    setFont(Theme::font(0.88));
    setIcon(QIcon(kindPixmap(m_kind, pixels)));
    setStyleSheet(QStringLiteral("qproperty-iconSize: %1px; padding: 4px 1px;").arg(pixels));
    setMinimumWidth(QFontMetrics(font()).horizontalAdvance(text()) + 4); // Qt 6.8 would make it narrower
}

void NodeTile::mousePressEvent(QMouseEvent* event)
{
    m_pressedAt = event->pos();
    QToolButton::mousePressEvent(event);
}

/// Implements dragging without QDrag, which blocks until the drop. The drag never leaves this window.
void NodeTile::mouseMoveEvent(QMouseEvent* event)
{
    const bool isFar = (event->pos() - m_pressedAt).manhattanLength() >= QApplication::startDragDistance();
    if (!(event->buttons() & Qt::LeftButton) || (!m_dragged && !isFar))
        return QToolButton::mouseMoveEvent(event);
    if (!m_dragged) {
        setDown(false); // cancel the click
        m_dragged = new QLabel(window());
        m_dragged->setAttribute(Qt::WA_TransparentForMouseEvents);
        m_dragged->setPixmap(icon().pixmap(iconSize()));
        m_dragged->adjustSize();
        m_dragged->show();
    }
    const auto at = mapTo(window(), event->pos());
    m_dragged->move(at - m_dragged->rect().center());
    auto* under = window()->childAt(at);
    while (under && !qobject_cast<TopologyView*>(under))
        under = under->parentWidget();
    dragOver(qobject_cast<TopologyView*>(under));
}

void NodeTile::dragOver(TopologyView* picture)
{
    if (picture == m_over)
        return;
    if (m_over)
        m_over->setDropWanted(false);
    m_over = picture;
    if (m_over)
        m_over->setDropWanted(true);
}

void NodeTile::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragged)
        return QToolButton::mouseReleaseEvent(event);
    delete m_dragged;
    const bool isWanted = m_over != nullptr;
    dragOver(nullptr);
    if (isWanted)
        Q_EMIT wanted(m_kind);
}

} // namespace halab::app
