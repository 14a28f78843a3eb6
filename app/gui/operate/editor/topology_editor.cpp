#include "gui/operate/editor/topology_editor.h"

#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QMouseEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

const std::string& otherEndOf(const lab::DesignLink& link, const std::string& node)
{
    return link.from == node ? link.to : link.from;
}

} // namespace

TopologyEditor::TopologyEditor(TopologyView& view)
    : QObject(&view)
    , m_view(view)
    , m_overlay(new EditorOverlay(view))
{
    m_overlay->hide();
}

void TopologyEditor::setEnabled(bool isEnabled)
{
    endDrag();
    m_overlay->setVisible(isEnabled);
    if (isEnabled)
        m_view.installEventFilter(this);
    else
        m_view.removeEventFilter(this);
}

void TopologyEditor::setNodes(std::vector<lab::NodeSpec> nodes)
{
    m_nodes = std::move(nodes);
    m_overlay->setDeadAddresses(lab::findDeadAddresses(m_nodes));
    auto group = m_overlay->group();
    std::erase_if(group, [&](const auto& node) { return !std::ranges::contains(m_nodes, node, &lab::NodeSpec::name); });
    m_overlay->setGroup(std::move(group));
}

void TopologyEditor::toggleInGroup(const std::string& node)
{
    auto group = m_overlay->group();
    if (std::erase(group, node) == 0)
        group.push_back(node);
    m_overlay->setGroup(std::move(group));
}

lab::DesignEdit TopologyEditor::extendToGroup(lab::DesignEdit edit) const
{
    const bool isMove = edit.verb == lab::DesignEdit::move;
    if ((!isMove && edit.verb != lab::DesignEdit::remove) || !std::ranges::contains(m_overlay->group(), edit.name))
        return edit;
    for (const lab::NodeSpec& node : m_nodes)
        if (node.name != edit.name && std::ranges::contains(m_overlay->group(), node.name) &&
            !(isMove && (node.isDerived || node.machine == edit.to)))
            edit.others.push_back(node.name);
    return edit;
}

bool TopologyEditor::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (!m_view.snapshot())
        return false;
    switch (event->type()) {
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
        return press(*static_cast<QMouseEvent*>(event));
    case QEvent::MouseMove:
        return move(*static_cast<QMouseEvent*>(event));
    case QEvent::MouseButtonRelease:
        return release(*static_cast<QMouseEvent*>(event));
    case QEvent::KeyPress:
        if (!m_drag || !m_drag->hasMoved || static_cast<QKeyEvent*>(event)->key() != Qt::Key_Escape)
            return false;
        endDrag();
        return true;
    default:
        return false;
    }
}

bool TopologyEditor::press(const QMouseEvent& event)
{
    endDrag();
    if (event.button() != Qt::LeftButton)
        return false;
    if (const auto* mark = m_overlay->markAt(event.position())) {
        Q_EMIT markPressed(mark->spot, event.globalPosition().toPoint());
        return true;
    }
    const auto handle = m_overlay->handleAt(event.position());
    const auto node = handle.empty() ? m_view.nodeAt(event.position()).toStdString() : handle;
    if (!node.empty() && handle.empty() && event.modifiers().testAnyFlags(Qt::ControlModifier | Qt::ShiftModifier)) {
        if (const auto selected = m_view.selectedNode().toStdString();
            m_overlay->group().empty() && !selected.empty() && selected != node)
            toggleInGroup(selected);
        toggleInGroup(node);
        if (m_view.selectedNode().isEmpty())
            m_view.setSelectedNode(QString::fromStdString(node));
        m_view.setFocus();
        return true;
    }
    if (!std::ranges::contains(m_overlay->group(), node))
        m_overlay->setGroup({});
    if (!node.empty())
        m_drag = Drag{.node = node, .start = event.position(), .isFromHandle = !handle.empty()};
    return !handle.empty();
}

bool TopologyEditor::move(const QMouseEvent& event)
{
    const QPointF position = event.position();
    if (!m_drag || !event.buttons().testFlag(Qt::LeftButton)) {
        const bool isOnHandle = !m_overlay->handleAt(position).empty();
        if (event.buttons() != Qt::NoButton || (!isOnHandle && !m_overlay->markAt(position)))
            return false;
        m_view.setCursor(isOnHandle ? Qt::CrossCursor : Qt::PointingHandCursor);
        m_view.setToolTip(isOnHandle ? tr("Drag to another card to draw a link") : tr("Click to watch or fix it"));
        return true;
    }
    Drag& drag = *m_drag;
    if (!drag.hasMoved && (position - drag.start).manhattanLength() < QApplication::startDragDistance())
        return true;
    if (!std::exchange(drag.hasMoved, true)) {
        m_view.cancelPress();
        drag.possibleLinks = lab::listPossibleLinks(m_nodes, drag.node);
    }
    m_view.scrollTowards(position);
    DragPicture picture{.node = drag.node, .position = position, .drawsLine = drag.isFromHandle};
    auto edit = findDrop(drag, picture);
    if (edit && edit->verb == lab::DesignEdit::link && event.modifiers().testFlag(Qt::ShiftModifier)) {
        edit->onlyNode = edit->name;
        picture.label = tr("Only %1").arg(sanitizeLine(edit->name));
    }
    drag.refusal =
        drag.isFromHandle && !edit ? explainRefusal(drag.node, m_view.nodeAt(position).toStdString()) : QString();
    if (!drag.refusal.isEmpty())
        picture.label = drag.refusal;
    m_view.setCursor(drag.isFromHandle ? Qt::CrossCursor : Qt::ClosedHandCursor);
    m_overlay->setDrag(std::move(picture));
    if (std::exchange(drag.edit, edit) == edit)
        return true;
    if (edit && edit->verb == lab::DesignEdit::link)
        Q_EMIT linkPreviewed(*edit);
    else
        Q_EMIT previewEnded();
    return true;
}

bool TopologyEditor::release(const QMouseEvent& event)
{
    if (!m_drag || event.button() != Qt::LeftButton)
        return false;
    const Drag drag = *m_drag;
    endDrag();
    if (drag.edit)
        Q_EMIT editRequested(*drag.edit);
    else if (!drag.refusal.isEmpty())
        Q_EMIT dropRefused(drag.refusal);
    else if (drag.isFromHandle && !drag.hasMoved)
        Q_EMIT linkMenuRequested(QString::fromStdString(drag.node), event.globalPosition().toPoint());
    return drag.hasMoved || drag.isFromHandle;
}

void TopologyEditor::endDrag()
{
    const auto drag = std::exchange(m_drag, {});
    if (!drag || !drag->hasMoved)
        return;
    m_overlay->setDrag({});
    m_view.unsetCursor();
    Q_EMIT previewEnded();
}

std::optional<lab::DesignLink> TopologyEditor::linkAt(const Drag& drag, const QPointF& position) const
{
    // The handle sticks out of its card, and users aim at it.
    const auto handle = m_overlay->handleAt(position);
    const auto card = handle.empty() ? m_view.cardAt(position) : m_view.cardName(QString::fromStdString(handle));
    const auto node = m_view.nodeAt(position).toStdString();
    for (const auto& link : drag.possibleLinks) {
        const auto& end = otherEndOf(link, drag.node);
        if (node.empty() ? !card.empty() && m_view.cardName(QString::fromStdString(end)) == card : end == node)
            return link;
    }
    return std::nullopt;
}

std::optional<lab::DesignEdit> TopologyEditor::findDrop(const Drag& drag, DragPicture& picture) const
{
    const auto* own = m_view.snapshot()->node(drag.node);
    const auto* other = m_view.snapshot()->node(m_view.nodeAt(picture.position).toStdString());
    picture.label = sanitizeLine(drag.node);
    if (!own || !QRectF(m_view.rect()).contains(picture.position))
        return std::nullopt;
    const bool isOnSibling = other && other != own && other->kind == own->kind;
    for (const auto& link : drag.isFromHandle ? drag.possibleLinks : std::vector<lab::DesignLink>())
        picture.validEnds.push_back(otherEndOf(link, drag.node));
    if (const auto link = linkAt(drag, picture.position); link && (drag.isFromHandle || !isOnSibling)) {
        picture.drawsLine = true;
        picture.target = m_view.cardRect(QString::fromStdString(otherEndOf(*link, drag.node)));
        picture.label = linkLabel(*link);
        return lab::makeLinkEdit(lab::DesignEdit::link, *link);
    }
    if (drag.isFromHandle) {
        picture.label = drag.possibleLinks.empty() ? tr("It has every link that it can have")
                                                   : tr("Drop it on a card with a green outline");
        return std::nullopt;
    }
    std::optional<lab::DesignEdit> edit;
    const auto* frame = m_view.frameAt(picture.position, false);
    if (isOnSibling && other->machine == own->machine) {
        picture.target = m_view.cardRect(QString::fromStdString(other->name));
        edit = {.verb = lab::DesignEdit::swap, .name = drag.node, .to = other->name};
    } else if (frame && (frame->isZone || frame->name != own->machine)) {
        picture.target = m_view.frameRect(std::size_t(frame - m_view.plan().frames.data()));
        edit = {.verb = lab::DesignEdit::move, .name = drag.node, .to = frame->name};
    }
    if (edit)
        picture.label = describeDesignEdit(*edit);
    return edit;
}

QString TopologyEditor::explainRefusal(const std::string& from, const std::string& to) const
{
    if (to.empty() || to == from)
        return {};
    for (const auto& link : lab::listDesignLinks(m_nodes))
        if (link.touches(from) && link.touches(to))
            return tr("%1 and %2 are linked already.").arg(sanitizeLine(from), sanitizeLine(to));
    const auto first = std::ranges::find(m_nodes, from, &lab::NodeSpec::name),
               second = std::ranges::find(m_nodes, to, &lab::NodeSpec::name);
    QString text = tr("No link can be drawn between %1 and %2.").arg(sanitizeLine(from), sanitizeLine(to));
    if (first != m_nodes.end() && second != m_nodes.end())
        text += u' ' + sanitizeLine(lab::explainImpossibleLink(*first, *second));
    return text.trimmed();
}

QString TopologyEditor::linkLabel(const lab::DesignLink& link) const
{
    const auto from = std::ranges::find(m_nodes, link.from, &lab::NodeSpec::name);
    const auto replicas = from == m_nodes.end() || link.layer == lab::LinkLayer::Gossip
        ? std::vector<std::string>()
        : lab::findNodesSharingFile(m_nodes, *from, lab::mainConfigPathOf(*from));
    return describeDesignLink(link) +
        (replicas.empty()
                ? QString()
                : u'\n' + tr("This applies to %1, too, unless you hold Shift").arg(sanitizeLine(joined(replicas))));
}

} // namespace halab::app
