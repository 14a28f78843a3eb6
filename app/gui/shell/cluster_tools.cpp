#include "gui/shell/cluster_tools.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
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
    , m_fire(new FirePanel(controller, panes.right()))
{
    panes.right()->addWidget(m_fire);
    connect(m_panel, &ClusterPanel::addWanted, this, &ClusterTools::addNode);
    connect(m_panel, &ClusterPanel::redesignWanted, this, &ClusterTools::redesign);
    connect(panes.topology(), &TopologyView::nodeDropped, this, [this](const QString& node, const QString& place) {
        redesign({.verb = lab::Redesign::move, .name = node.toStdString(), .to = place.toStdString()});
    });
    connect(m_panel, &ClusterPanel::openWanted, this, &ClusterTools::filesWanted);
    connect(m_panel, &ClusterPanel::said, this, &ClusterTools::said);
    connect(m_panel, &ClusterPanel::marksWanted, this,
        [this](const NodeMarks& nodes, const std::vector<lab::LinkView>& missing) {
            m_panes.topology()->setMarks(nodes);
            m_panes.topology()->setMissing(missing);
        });
    connect(&panes, &RunPanes::nodeSelected, this, [this] { showFire(false); });
    connect(&controller, &LabController::changed, this, [this] {
        m_isChanged = m_isUnsaved = true;
        m_isLetGo = false;
    });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        m_isFinished = snapshot->guide.finished;
        if (std::exchange(m_step, snapshot->guide.currentStep) != snapshot->guide.currentStep && !m_isCluster)
            m_isUnsaved = false;
    });
    connect(m_fire, &FirePanel::closeWanted, this, [this] {
        showFire(false);
        // Don't focus the topology view: if the user keeps typing after Esc, a key could stop a node there.
        const auto* tabs = m_panes.inspector()->tabs();
        if (auto* tab = tabs->button(tabs->current()))
            tab->setFocus(Qt::OtherFocusReason);
    });
    addKeys();
}

bool ClusterTools::hasUnsentText() const { return !m_panes.inspector()->configuration()->unsent().empty(); }

bool ClusterTools::hasWork() const
{
    if (!m_controller.isOpen() || m_isLetGo || (m_isFinished && !m_isCluster))
        return false;
    return m_isUnsaved || hasUnsentText();
}

void ClusterTools::addKeys()
{
    const auto key = [this](const QKeySequence& keys, auto action) {
        for (QWidget* pane : std::initializer_list<QWidget*>{m_panel, m_panes.canvas()->parentWidget()})
            connect(new QShortcut(keys, pane, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
                this, [this, action] {
                    if (m_isCluster)
                        action();
                });
    };
    key(Qt::Key_Insert, [this] {
        m_panes.panes()->showPage(QStringLiteral("guide"));
        m_panel->focusTiles();
    });
    key(Qt::Key_F8, [this] { m_panel->goToFinding(1); });
    key(Qt::SHIFT | Qt::Key_F8, [this] { m_panel->goToFinding(-1); });
}

void ClusterTools::begin(const ClusterStart& cluster)
{
    setCluster(true);
    m_panel->begin(cluster);
    if (cluster.fires.empty())
        return;
    showFire(true);
    m_fire->fireWhenReady(cluster.fires);
}

void ClusterTools::beginAgain()
{
    setCluster(true);
    m_panel->beginAgain();
}

void ClusterTools::leave() { setCluster(false); }

void ClusterTools::setCluster(bool isCluster)
{
    m_isCluster = isCluster;
    m_isChanged = m_isUnsaved = m_isFinished = m_isLetGo = false;
    m_step = -1;
    m_panes.topology()->setMovable(isCluster);
    Q_EMIT kindChanged(isCluster);
    m_panes.panes()->setGuideTitle(isCluster ? tr("Build") : tr("Guide"));
    m_fire->clear();
    showFire(false);
}

void ClusterTools::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_snapshot = snapshot;
    m_panel->showSnapshot(snapshot);
    m_fire->showSnapshot(snapshot);
}

void ClusterTools::showFire(bool on)
{
    const bool isShown = on && m_isCluster;
    Q_EMIT fireShown(isShown);
    auto* right = m_panes.right();
    if ((right->currentWidget() == m_fire) == isShown)
        return;
    right->setCurrentWidget(isShown ? static_cast<QWidget*>(m_fire) : m_panes.inspector());
    if (!isShown)
        return;
    m_panes.panes()->showPage(QStringLiteral("node"));
    m_fire->begin();
}

void ClusterTools::fillMenu(QMenu* menu, const QString& node)
{
    if (!m_isCluster)
        return;
    menu->addSeparator();
    if (m_snapshot)
        addMoveMenu(*menu, *m_snapshot, node.toStdString(), [this](const lab::Redesign& change) { redesign(change); });
    auto* remove = menu->addAction(tr("Remove &from the cluster"));
    remove->setObjectName(QStringLiteral("Remove"));
    remove->setToolTip(tr("Stops this node and removes it from the configuration of the others."));
    connect(remove, &QAction::triggered, this, [this, node] { removeNode(node); });
}

void ClusterTools::addNode(lab::NodeKind kind)
{
    if (!m_panes.rewind()->isLive())
        return Q_EMIT said(tr("You cannot add a node in the past. Go back to live first."));
    m_controller.addNode(kind, this, [this, kind](const QString& name) {
        const auto said = kind == lab::NodeKind::Receiver
            ? tr("%1 was added. A new route of the Alertmanagers sends all alerts to it, too.")
            : tr("%1 was added to the cluster and to the configuration of the others.");
        Q_EMIT undoOffered(said.arg(shownLine(name)), [this, name] { m_controller.removeNode(name, this, [] {}); });
    });
}

void ClusterTools::redesign(const lab::Redesign& change)
{
    if (!m_panes.rewind()->isLive())
        return Q_EMIT said(tr("You cannot change machines and zones in the past. Go back to live first."));
    m_controller.redesign(change, this, [this, change](const QString& result) {
        Q_EMIT undoOffered(redesignText(change, result),
            [this] { m_controller.redesign({.verb = lab::Redesign::undo}, this, [](const QString&) {}); });
    });
}

void ClusterTools::removeNode(const QString& node)
{
    const bool isReceiver = m_snapshot && std::ranges::any_of(m_snapshot->nodes, [&](const lab::NodeView& one) {
        return one.name == node.toStdString() && one.kind == lab::NodeKind::Receiver;
    });
    m_controller.removeNode(node, this, [this, node, isReceiver] {
        if (m_panes.inspector()->node() == node)
            m_panes.select({});
        const auto said = isReceiver
            ? tr("%1 was removed. Of the routes to it, only one that HA Lab has added is removed.")
            : tr("%1 was removed from the cluster and from the configuration of the others.");
        Q_EMIT undoOffered(said.arg(shownLine(node)), [this, node] { m_controller.restoreNode(node); });
    });
}

} // namespace halab::app
