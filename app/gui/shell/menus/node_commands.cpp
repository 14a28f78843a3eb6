#include "gui/shell/menus/node_commands.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/menus/fault_menu.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QDesktopServices>
#include <QUrl>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns the URL of a node's web page, or an invalid URL if a browser cannot reach it.
QUrl webUrlOf(const lab::Snapshot& snapshot, const QString& name)
{
    const auto* node = snapshot.node(name.toStdString());
    return node == nullptr ? QUrl() : QUrl(QString::fromStdString(node->webUrl));
}

} // namespace

NodeCommands::NodeCommands(LabController& controller, RunPanes& panes, QWidget* page)
    : QObject(page)
    , m_controller(controller)
    , m_panes(panes)
    , m_page(page)
{
    const auto stop = [this](const QString& node) {
        perform({.fault = "stop", .node = node.toStdString(), .otherNode = {}});
    };
    connect(&panes, &RunPanes::nodeActionRequested, this, [this](const QString& node, const std::string& fault) {
        perform({.fault = fault, .node = node.toStdString(), .otherNode = {}});
    });
    connect(&panes, &RunPanes::nodeMenuRequested, this, &NodeCommands::showMenu);
    attach(panes.topology());
    connect(panes.topology(), &TopologyView::stopRequested, this, stop);
    connect(panes.topology(), &TopologyView::browserRequested, this, &NodeCommands::openInBrowser);
    connect(panes.table(), &NodeTable::menuWanted, this, &NodeCommands::showMenu);
    connect(panes.table(), &NodeTable::stopWanted, this, stop);
}

/// Returns the window that asked for a menu, so that the menu and its dialogs do not open behind the projector.
QWidget* NodeCommands::menuParent() const
{
    const auto* source = qobject_cast<QWidget*>(sender());
    return source && source->window() != m_page->window() ? source->window() : m_page;
}

void NodeCommands::perform(const lab::LabCommand& command)
{
    if (m_panes.rewind()->isLive())
        return m_panes.inspector()->configurationPage()->performWithEdits(command);
    Q_EMIT rejected(tr("You cannot change %1 in the past. Go back to live first.").arg(sanitizeLine(command.node)));
}

void NodeCommands::openInBrowser(const QString& node)
{
    const auto snapshot = m_controller.snapshot();
    const auto url = snapshot ? webUrlOf(*snapshot, node) : QUrl();
    if (url.isValid() && !QDesktopServices::openUrl(url))
        Q_EMIT rejected(tr("No browser could be started. Open %1 yourself.").arg(sanitizeLine(url.toString())));
}

void NodeCommands::showMenu(const QString& node, const QPoint& globalPosition)
{
    m_panes.selectNode(node);
    const auto snapshot = m_controller.snapshot();
    auto* menu = snapshot
        ? makeNodeMenu(*snapshot, node, menuParent(), [this](const lab::LabCommand& command) { perform(command); })
        : nullptr;
    if (!menu)
        return;
    if (const auto url = webUrlOf(*snapshot, node); url.isValid()) {
        menu->addSeparator();
        menu->addAction(tr("Open %1 in a browser").arg(url.authority()), this, [this, node] { openInBrowser(node); })
            ->setObjectName(QStringLiteral("openInBrowser"));
    }
    Q_EMIT nodeMenuAboutToShow(menu, node);
    disableIfViewingPast(*menu);
    menu->setActiveAction(menu->actions().value(0));
    menu->popup(globalPosition);
}

void NodeCommands::showLinkMenu(const QString& nodeA, const QString& nodeB, const QPoint& globalPosition)
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot)
        return;
    auto* menu = makeLinkMenu(
        *snapshot, nodeA, nodeB, menuParent(), [this](const lab::LabCommand& command) { perform(command); });
    Q_EMIT linkMenuAboutToShow(menu, nodeA, nodeB);
    disableIfViewingPast(*menu);
    auto* title = new QAction(sanitizeLabel(QStringLiteral("%1 – %2").arg(nodeA, nodeB)), menu); // links may cross
    title->setEnabled(false);
    menu->insertAction(menu->actions().value(0), title);
    menu->popup(globalPosition);
}

void NodeCommands::showMachineOrZoneMenu(const QString& name, bool isZone, const QPoint& globalPosition)
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot)
        return;
    auto* menu = new QMenu(menuParent());
    menu->setObjectName(QStringLiteral("placeMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(sanitizeLine(name));
    fillMachineOrZoneMenu(*menu, *snapshot,
        isZone ? lab::FaultDefinition::Target::Zone : lab::FaultDefinition::Target::Machine, name,
        [this](const lab::LabCommand& command) { perform(command); });
    Q_EMIT placeMenuAboutToShow(menu, name);
    disableIfViewingPast(*menu);
    menu->popup(globalPosition);
}

void NodeCommands::disableIfViewingPast(QMenu& menu)
{
    if (m_panes.rewind()->isLive())
        return;
    menu.setToolTipsVisible(true);
    const auto actions = menu.actions();
    for (auto* action : actions) {
        action->setEnabled(false);
        action->setToolTip(tr("Go back to live first"));
    }
    auto* live = menu.addAction(tr("&Back to live\tAlt+End"));
    live->setIcon(symbolIcon(Symbol::Live, Theme::instance().colors().text));
    connect(live, &QAction::triggered, &m_panes.rewind()->playhead(), &Playhead::goLive);
    menu.insertAction(actions.value(0), live); // move it to the top
}

} // namespace halab::app
