#include "gui/shell/cluster_tools.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QMenu>
#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

ClusterTools::ClusterTools(LabController& controller, RunPanes& panes, QWidget* left)
    : QObject(left)
    , m_controller(controller)
    , m_panes(panes)
    , m_panel(new ClusterPanel(controller, left))
    , m_firePanel(new FirePanel(controller, panes.bottomPane()))
{
    constexpr double formHeightEm = 18;
    panes.bottomPane()->addPage({.id = QStringLiteral("fire"),
        .title = tr("Fire an alert"),
        .page = m_firePanel,
        .visibility = BottomPane::Visibility::Hidden,
        .heightEm = formHeightEm});
    connect(m_panel, &ClusterPanel::addNodeRequested, this, &ClusterTools::addNode);
    connect(m_panel, &ClusterPanel::redesignRequested, this, &ClusterTools::redesign);
    connect(panes.topology(), &TopologyView::nodeDropped, this, [this](const QString& node, const QString& place) {
        redesign({.verb = lab::SiteEdit::move, .name = node.toStdString(), .to = place.toStdString()});
    });
    connect(m_panel, &ClusterPanel::openFilesRequested, this, &ClusterTools::openFilesRequested);
    connect(m_panel, &ClusterPanel::statusMessage, this, &ClusterTools::statusMessage);
    connect(m_panel, &ClusterPanel::marksRequested, this,
        [this](const NodeMarks& nodes, const std::vector<lab::LinkView>& missing) {
            m_panes.topology()->setMarks(nodes);
            m_panes.topology()->setMissingLinks(missing);
        });
    connect(panes.bottomPane()->tabs(), &TabStrip::currentChanged, this,
        [this](const QString& page) { Q_EMIT firePanelVisibilityChanged(page == u"fire"); });
    connect(&controller, &LabController::labModified, this, [this] {
        m_isChanged = m_isUnsaved = true;
        m_isDiscardConfirmed = false;
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        m_isFinished = snapshot->guide.finished;
        if (std::exchange(m_step, snapshot->guide.currentStep) != snapshot->guide.currentStep && !m_isCluster)
            m_isUnsaved = false;
    });
    connect(m_firePanel, &FirePanel::closeRequested, this, [this] {
        setFirePanelVisible(false);
        // Don't focus the topology view: if the user keeps typing after Esc, a key could stop a node there.
        const auto* tabs = m_panes.panes()->isTabbed() ? m_panes.panes()->tabs() : m_panes.bottomPane()->tabs();
        if (auto* tab = tabs->button(tabs->current()))
            tab->setFocus(Qt::OtherFocusReason);
    });
    connect(&controller, &LabController::refused, this, [this] { m_history.cancelPending(); });
    connect(&controller, &LabController::restarting, this, [this] { m_history.clear(); });
    addShortcuts();
}

bool ClusterTools::hasUnappliedEdits() const
{
    return !m_panes.inspector()->configurationPage()->unsentCommands().empty();
}

bool ClusterTools::hasUnsavedWork() const
{
    if (!m_controller.isOpen() || m_isDiscardConfirmed || (m_isFinished && !m_isCluster))
        return false;
    return m_isUnsaved || hasUnappliedEdits();
}

void ClusterTools::addShortcuts()
{
    const auto addShortcut = [this](const QKeySequence& keys, auto action) {
        for (QWidget* pane : std::initializer_list<QWidget*>{m_panel, m_panes.canvas()->parentWidget()})
            connect(new QShortcut(keys, pane, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
                this, [this, action] {
                    if (m_isCluster)
                        action();
                });
    };
    addShortcut(Qt::Key_Insert, [this] {
        m_panes.panes()->showPage(QStringLiteral("guide"));
        m_panel->focusTiles();
    });
    addShortcut(Qt::Key_F8, [this] { m_panel->goToFinding(1); });
    addShortcut(Qt::SHIFT | Qt::Key_F8, [this] { m_panel->goToFinding(-1); });
}

void ClusterTools::begin(const ClusterStart& cluster)
{
    setCluster(true);
    m_panel->setCluster(cluster);
    m_savedFolder = cluster.savedFolder;
    if (cluster.initialAlertLabels.empty())
        return;
    setFirePanelVisible(true);
    m_firePanel->fireWhenReady(cluster.initialAlertLabels);
}

void ClusterTools::restart()
{
    setCluster(true);
    m_panel->resetToOriginal();
}

void ClusterTools::deactivate() { setCluster(false); }

void ClusterTools::setCluster(bool isCluster)
{
    m_isCluster = isCluster;
    m_isChanged = m_isUnsaved = m_isFinished = m_isDiscardConfirmed = false;
    m_step = -1;
    m_history.clear();
    m_title.clear();
    m_panes.topology()->setMovable(isCluster);
    Q_EMIT kindChanged(isCluster);
    m_panes.panes()->setGuideTitle(isCluster ? tr("Build") : tr("Guide"));
    m_firePanel->clear();
    setFirePanelVisible(false);
}

void ClusterTools::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_snapshot = snapshot;
    if (const auto before = std::exchange(m_title, snapshot->guide.title);
        before != m_title && !(before.empty() && m_savedFolder.isEmpty()))
        Q_EMIT renamed(sanitizeLine(m_title));
    m_panel->showSnapshot(snapshot);
    m_firePanel->showSnapshot(snapshot);
}

void ClusterTools::setFirePanelVisible(bool on)
{
    const bool isShown = on && m_isCluster;
    Q_EMIT firePanelVisibilityChanged(isShown);
    using enum BottomPane::Visibility;
    const auto page = QStringLiteral("fire");
    if (!isShown && m_panes.bottomPane()->currentPage() == page)
        m_panes.showOverview();
    m_panes.bottomPane()->setPageVisibility(page, isShown ? Always : Hidden);
    if (m_panes.panes()->showPage(page))
        m_firePanel->activate();
}

void ClusterTools::fillMenu(QMenu* menu, const QString& node)
{
    if (!m_isCluster)
        return;
    menu->addSeparator();
    if (m_snapshot)
        addMoveMenu(*menu, *m_snapshot, node.toStdString(), [this](const lab::SiteEdit& change) { redesign(change); });
    auto* remove = menu->addAction(tr("Remove &from the cluster"));
    remove->setObjectName(QStringLiteral("Remove"));
    remove->setToolTip(tr("Stops this node and removes it from the configuration of the others."));
    connect(remove, &QAction::triggered, this, [this, node] { removeNode(node); });
}

void ClusterTools::markSaved(const QString& folder)
{
    m_isUnsaved = false;
    m_savedFolder = folder;
}

void ClusterTools::recordEdit(const QString& message, DesignHistory::Operation undo, DesignHistory::Operation redo)
{
    m_history.record(std::move(undo), std::move(redo));
    Q_EMIT undoOffered(message, [this] { stepHistory(-1); });
}

void ClusterTools::stepHistory(int direction)
{
    if (!m_panes.rewind()->isLive())
        return Q_EMIT statusMessage(tr("You cannot change machines and zones in the past. Go back to live first."));
    // An edit that the engine is still working on must enter the history first.
    m_controller.afterPendingCommands(this, [this, direction] { m_history.requestStep(direction); });
}

DesignHistory::Operation ClusterTools::removalOf(const QString& node)
{
    return [this, node](const std::function<void()>& done) {
        if (m_panes.inspector()->node() == node)
            m_panes.selectNode({});
        m_controller.removeNode(node, this, done);
    };
}

DesignHistory::Operation ClusterTools::restorationOf(const QString& node)
{
    return [this, node](const std::function<void()>& done) { m_controller.restoreNode(node, this, done); };
}

void ClusterTools::recordFault(const lab::LabCommand& command)
{
    if (!m_isCluster || command.machineOrZone.empty())
        return;
    const auto operationFor = [&](std::string_view fault) {
        auto step = command;
        step.fault = fault;
        return [this, step](const std::function<void()>& done) { m_controller.perform(step, this, done); };
    };
    const auto* fault = lab::faultNamed(command.fault);
    const auto undone = std::ranges::find(lab::faults(), fault->keyword, &lab::FaultDefinition::undoKeyword);
    if (const auto inverse = undone == lab::faults().end() ? fault->undoKeyword : undone->keyword; !inverse.empty())
        recordEdit(QStringLiteral("%1: %2").arg(
                       sanitizeLine(command.machineOrZone), sanitizeLine(I18n::tr(fault->label.data()))),
            operationFor(inverse), operationFor(command.fault));
}

void ClusterTools::addNode(lab::NodeKind kind)
{
    if (!m_panes.rewind()->isLive())
        return Q_EMIT statusMessage(tr("You cannot add a node in the past. Go back to live first."));
    m_controller.addNode(kind, this, [this, kind](const QString& name) {
        const auto message = kind == lab::NodeKind::Receiver
            ? tr("%1 was added. A new route of the Alertmanagers sends all alerts to it, too.")
            : tr("%1 was added to the cluster and to the configuration of the others.");
        recordEdit(message.arg(sanitizeLine(name)), removalOf(name), restorationOf(name));
    });
}

void ClusterTools::redesign(const lab::SiteEdit& change)
{
    if (!m_panes.rewind()->isLive())
        return Q_EMIT statusMessage(tr("You cannot change machines and zones in the past. Go back to live first."));
    m_controller.redesign(change, this, [this, change](const QString& result) {
        const auto operationFor = [this](const lab::SiteEdit& edit) {
            return [this, edit](const std::function<void()>& done) {
                m_controller.redesign(edit, this, [done](const QString&) { done(); });
            };
        };
        recordEdit(redesignText(change, result), operationFor({.verb = lab::SiteEdit::undo}), operationFor(change));
    });
}

void ClusterTools::removeNode(const QString& node)
{
    const bool isReceiver = m_snapshot && std::ranges::any_of(m_snapshot->nodes, [&](const lab::NodeView& nodeView) {
        return nodeView.name == node.toStdString() && nodeView.kind == lab::NodeKind::Receiver;
    });
    m_controller.removeNode(node, this, [this, node, isReceiver] {
        if (m_panes.inspector()->node() == node)
            m_panes.selectNode({});
        const auto message = isReceiver
            ? tr("%1 was removed. Of the routes to it, only one that HA Lab has added is removed.")
            : tr("%1 was removed from the cluster and from the configuration of the others.");
        recordEdit(message.arg(sanitizeLine(node)), restorationOf(node), removalOf(node));
    });
}

} // namespace halab::app
