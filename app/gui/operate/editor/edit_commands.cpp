#include "gui/operate/editor/edit_commands.h"

#include "cluster/design/link_settings.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/views/topology/topology_view.h"

#include <QKeyEvent>
#include <QMenu>

#include <algorithm>

namespace halab::app {

using lab::DesignEdit;

EditCommands::EditCommands(TopologyView& view, TopologyEditor& editor, RedesignHandler request)
    : QObject(&view)
    , m_view(view)
    , m_editor(editor)
    , m_request(std::move(request))
{
}

bool EditCommands::handleGroupKey(const QKeyEvent& event)
{
    auto& overlay = m_editor.overlay();
    const auto selected = m_view.selectedNode().toStdString();
    if (event.matches(QKeySequence::SelectAll)) {
        std::vector<std::string> all;
        std::ranges::transform(m_editor.nodes(), std::back_inserter(all), &lab::NodeSpec::name);
        overlay.setGroup(std::move(all));
    } else if (event.key() == Qt::Key_X && event.modifiers() == Qt::NoModifier && !selected.empty()) {
        m_editor.toggleInGroup(selected);
    } else if (event.key() == Qt::Key_Escape && !overlay.group().empty()) {
        overlay.setGroup({});
    } else if (event.key() == Qt::Key_Delete && !overlay.group().empty()) {
        m_request({.verb = DesignEdit::remove, .name = overlay.group().front()});
        return true;
    } else {
        return false;
    }
    const QString message = tr("Selected together: %1").arg(overlay.group().size());
    Q_EMIT statusMessage(message);
    return true;
}

bool EditCommands::handleKey(const QKeyEvent& event)
{
    if (handleGroupKey(event))
        return true;
    if (event.matches(QKeySequence::Paste)) {
        paste();
        return true;
    }
    const auto* frame = m_view.focus().highlightedFrame;
    const auto node = m_view.selectedNode().toStdString(), selected = frame ? frame->name : node;
    const auto& link = m_view.selectedLink();
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    const int plainKey = modifiers == Qt::NoModifier ? event.key() : 0;
    const bool isDelete = plainKey == Qt::Key_Delete || plainKey == Qt::Key_Backspace;
    const bool isMove = modifiers == Qt::ControlModifier && (event.key() == Qt::Key_Up || event.key() == Qt::Key_Down);
    if (isDelete && link)
        m_request(lab::makeLinkEdit(DesignEdit::unlink, {.from = link->from, .to = link->to, .layer = link->layer}));
    else if (isDelete && !selected.empty())
        m_request({.verb = DesignEdit::remove, .name = selected});
    else if (plainKey == Qt::Key_F2)
        rename(selected);
    else if (event.matches(QKeySequence::Copy) && !node.empty())
        copy(node);
    else if (plainKey == Qt::Key_C && !node.empty())
        showConnectMenu(m_view.selectedNode(), m_view.mapToGlobal(m_editor.overlay().handleCenter(node).toPoint()));
    else if (const auto swap = isMove ? swapWithNeighbour(node, event.key() == Qt::Key_Up ? -1 : 1) : std::nullopt)
        m_request(*swap);
    else
        return false;
    return true;
}

QAction* EditCommands::addCommand(
    QMenu& menu, const char* name, const QString& text, const QKeySequence& keys, const std::function<void()>& perform)
{
    auto* action = menu.addAction(sanitizeLabel(text) + u'\t' + keys.toString(QKeySequence::NativeText));
    action->setObjectName(QString::fromLatin1(name));
    connect(action, &QAction::triggered, this, perform);
    return action;
}

void EditCommands::addEdit(QMenu& menu, const QString& text, const DesignEdit& edit)
{
    auto* action = menu.addAction(sanitizeLabel(text));
    action->setObjectName(QString::fromStdString(
        edit.verb + ":" + edit.layer + ":" + edit.name + ":" + edit.to + (edit.onlyNode.empty() ? "" : ":only")));
    connect(action, &QAction::triggered, this, [this, edit] { m_request(edit); });
}

void EditCommands::fillNodeMenu(QMenu& menu, const std::string& node)
{
    menu.addSeparator();
    auto* connectMenu = menu.addMenu(tr("Add a link") + QStringLiteral("\tC"));
    connectMenu->setObjectName(QStringLiteral("connectMenu"));
    fillConnectMenu(*connectMenu, node);
    auto* deleteMenu = menu.addMenu(tr("Delete a link"));
    bool hasGossipEntry = false;
    for (auto link : lab::listDesignLinks(m_editor.nodes())) {
        const bool isGossip = link.layer == lab::LinkLayer::Gossip;
        if (!link.touches(node) || (isGossip && std::exchange(hasGossipEntry, true)))
            continue;
        if (isGossip && link.from == node)
            std::swap(link.from, link.to);
        const auto edit = lab::makeLinkEdit(DesignEdit::unlink, link);
        addEdit(*deleteMenu, isGossip ? describeDesignEdit(edit) : describeDesignLink(link), edit);
    }
    deleteMenu->setEnabled(!deleteMenu->isEmpty());
    if (m_view.snapshot())
        addMoveMenu(menu, *m_view.snapshot(), node, m_request);
    for (const int direction : {-1, 1})
        if (const auto swap = swapWithNeighbour(node, direction))
            addCommand(menu, direction < 0 ? "moveUp" : "moveDown", direction < 0 ? tr("Move up") : tr("Move down"),
                Qt::CTRL | (direction < 0 ? Qt::Key_Up : Qt::Key_Down), [this, swap] { m_request(*swap); });
    addCommand(menu, "Rename", tr("Rename…"), Qt::Key_F2, [this, node] { rename(node); });
    addCommand(menu, "Copy", tr("Copy"), QKeySequence::Copy, [this, node] { copy(node); });
    addCommand(menu, "Paste", tr("Paste as a replica"), QKeySequence::Paste, [this] {
        paste();
    })->setEnabled(!m_copiedNode.empty());
    addRemoval(menu, node);
}

void EditCommands::fillConnectMenu(QMenu& menu, const std::string& node)
{
    for (const auto& link : lab::listPossibleLinks(m_editor.nodes(), node))
        addEdit(menu, describeDesignLink(link), lab::makeLinkEdit(DesignEdit::link, link));
    const auto own = std::ranges::find(m_editor.nodes(), node, &lab::NodeSpec::name);
    if (!menu.isEmpty() && !lab::findNodesSharingFile(m_editor.nodes(), *own, lab::mainConfigPathOf(*own)).empty()) {
        auto* only = menu.addMenu(sanitizeLabel(tr("Only %1").arg(sanitizeLine(node))));
        for (const auto& link : lab::listPossibleLinks(m_editor.nodes(), node)) {
            auto edit = lab::makeLinkEdit(DesignEdit::link, link);
            edit.onlyNode = node;
            if (link.from == node && link.layer != lab::LinkLayer::Gossip)
                addEdit(*only, describeDesignLink(link), edit);
        }
        only->menuAction()->setVisible(!only->isEmpty());
    }
    if (menu.isEmpty())
        menu.addAction(tr("It has every link that it can have"))->setEnabled(false);
}

void EditCommands::showConnectMenu(const QString& node, const QPoint& globalPosition)
{
    auto* menu = new QMenu(&m_view);
    menu->setObjectName(QStringLiteral("connectMenu"));
    menu->setAccessibleName(tr("Add a link"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillConnectMenu(*menu, node.toStdString());
    menu->setActiveAction(menu->actions().front());
    menu->popup(globalPosition);
}

void EditCommands::fillLinkMenu(QMenu& menu, const std::string& nodeA, const std::string& nodeB)
{
    menu.addSeparator();
    for (const auto& link : lab::listDesignLinks(m_editor.nodes())) {
        if (!link.touches(nodeA) || !link.touches(nodeB))
            continue;
        auto edit = lab::makeLinkEdit(DesignEdit::unlink, link);
        addEdit(menu, describeDesignEdit(edit), edit);
        std::swap(edit.name, edit.to);
        if (link.layer == lab::LinkLayer::Gossip)
            addEdit(menu, describeDesignEdit(edit), edit);
    }
}

void EditCommands::fillPlaceMenu(QMenu& menu, const std::string& machineOrZone)
{
    menu.addSeparator();
    if (m_view.snapshot() &&
        std::ranges::contains(m_view.snapshot()->site.machines, machineOrZone, &lab::MachineView::name))
        addCommand(
            menu, "Settings", tr("Settings"), {}, [this, machineOrZone] { Q_EMIT machineChosen(machineOrZone); });
    addCommand(menu, "Rename", tr("Rename…"), Qt::Key_F2, [this, machineOrZone] { rename(machineOrZone); });
    addRemoval(menu, machineOrZone);
}

void EditCommands::addRemoval(QMenu& menu, const std::string& name)
{
    auto* action = menu.addAction(tr("Remove &from the cluster\tDel"));
    action->setObjectName(QStringLiteral("Remove"));
    connect(action, &QAction::triggered, this, [this, name] { m_request({.verb = DesignEdit::remove, .name = name}); });
}

/// Asks for the new name of a node, machine or zone, or of the cluster if `name` is empty.
void EditCommands::rename(const std::string& name)
{
    if (const auto& snapshot = m_view.snapshot())
        askForNewName(m_view.window(), name, name.empty() ? snapshot->guide.title : name, m_request);
}

void EditCommands::copy(const std::string& node) { m_copiedNode = node; }

void EditCommands::paste()
{
    if (!std::ranges::contains(m_editor.nodes(), m_copiedNode, &lab::NodeSpec::name))
        return Q_EMIT statusMessage(tr("Select a node and copy it first."));
    m_request({.verb = DesignEdit::replicate, .name = m_copiedNode});
}

std::optional<DesignEdit> EditCommands::swapWithNeighbour(const std::string& node, int direction) const
{
    const auto& plan = m_view.plan();
    const auto* own = plan.cardOf(node);
    if (!own || own->name != node) // several targets share the card
        return std::nullopt;
    const lab::NodeView* nearest = nullptr;
    const auto distanceTo = [&](const lab::NodeView& card) {
        return direction * (m_view.boxOf(card).center().y() - m_view.boxOf(*own).center().y());
    };
    for (const auto& card : plan.nodes)
        if (card.kind == own->kind && !card.isGuest && !card.name.starts_with('*') && distanceTo(card) > 0 &&
            (!nearest || distanceTo(card) < distanceTo(*nearest)))
            nearest = &card;
    return nearest ? std::optional(DesignEdit{.verb = DesignEdit::swap, .name = node, .to = nearest->name})
                   : std::nullopt;
}

} // namespace halab::app
