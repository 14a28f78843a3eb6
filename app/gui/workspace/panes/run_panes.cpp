#include "gui/workspace/panes/run_panes.h"

#include "gui/inspector/panel/inspector_panel.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/timeline/time_line.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_legend.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/history_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"

#include <QStackedWidget>
#include <QVBoxLayout>

namespace halab::app {

RunPanes::RunPanes(LabAccess& lab, QWidget* leftPane, QWidget* page)
    : QObject(page)
    , m_rightStack(new QStackedWidget(page))
    , m_inspector(new InspectorPanel(lab, m_rightStack))
    , m_events(new EventsPanel(page))
    , m_history(new HistoryPanel(page))
{
    // lets the style sheet draw the border of a floating inspector
    m_rightStack->setObjectName(QStringLiteral("inspectorPanel"));
    m_rightStack->addWidget(m_inspector);
    makeCanvas(page);
    m_rewind = new RewindController(
        {.topology = *m_topology, .table = *m_table, .inspector = *m_inspector, .events = *m_events}, m_history);
    m_history->setTimeLine(m_rewind->timeLine());
    m_rewind->timeLine()->lower(); // also makes it first in the tab order
    m_history->addPage(
        QStringLiteral("sequence"), tr("Sequence"), m_rewind->sequence(), m_rewind->sequence()->toolBar());
    m_history->addPage(QStringLiteral("events"), tr("Events"), m_events, m_events->tools());
    m_panes = new LabPanes(leftPane, m_canvas->parentWidget(), m_rightStack, m_history, page);
    connectPanes();
}

void RunPanes::makeCanvas(QWidget* page)
{
    auto* box = new QWidget(page);
    m_canvasColumn = new QVBoxLayout(box);
    m_canvasColumn->setContentsMargins(0, 0, 0, 0);
    m_canvasColumn->setSpacing(0);
    m_canvas = new QStackedWidget(box);
    m_topology = new TopologyView(m_canvas);
    m_table = new NodeTable(m_canvas);
    m_canvas->addWidget(m_topology);
    m_canvas->addWidget(m_table);
    m_canvasColumn->addWidget(m_canvas, 1);
    m_legend = new TopologyLegend(*m_topology, box);
    m_canvasColumn->addWidget(m_legend);
}

void RunPanes::connectPanes()
{
    connect(m_rewind, &RewindController::nodeSelected, this, &RunPanes::selectNode);
    connect(m_topology, &TopologyView::nodeSelected, this, &RunPanes::onNodeSelected);
    connect(m_topology, &TopologyView::nodePressed, this, &RunPanes::onNodePressed);
    connect(m_topology, &TopologyView::clusterSelected, this, [this] { selectNode({}); });
    connect(m_legend, &TopologyLegend::replayRequested, m_rewind, &RewindController::replayLastSeconds);
    connect(m_table, &NodeTable::nodeSelected, this, &RunPanes::selectNode);
    connect(m_table, &NodeTable::clusterSelected, this, [this] { selectNode({}); });
    connect(m_table, &NodeTable::activated, this, [this] { m_panes->showPage(QStringLiteral("node")); });
    connect(m_events, &EventsPanel::nodeChosen, this, &RunPanes::selectNode);
    connect(m_events, &EventsPanel::titleChanged, this,
        [this](const QString& title) { m_history->setPageTitle(QStringLiteral("events"), title); });
    connect(m_inspector, &InspectorPanel::seekRequested, &m_rewind->playhead(), &Playhead::goTo);
    connect(m_inspector, &InspectorPanel::nodeMarksRequested, m_topology, &TopologyView::setMarks);
    connect(m_inspector, &InspectorPanel::wideRequested, m_panes, &LabPanes::setInspectorWide);
    connect(m_inspector, &InspectorPanel::fullHeightRequested, m_panes, &LabPanes::setInspectorTall);
    connect(m_inspector, &InspectorPanel::closeRequested, this, &RunPanes::closeNodePanel);
    connect(m_panes, &LabPanes::panelSpaceChanged, m_topology, &TopologyView::setPanelSpace);
    connect(m_panes, &LabPanes::closeRequested, this, &RunPanes::closeNodePanel);
    const auto applyCollapseLevel = [this] {
        m_inspector->setOnlyPane(m_panes->collapseLevel() == LabPanes::CollapseLevel::Everything);
    };
    connect(m_panes, &LabPanes::collapseLevelChanged, this, applyCollapseLevel);
    applyCollapseLevel();
}

void RunPanes::setReadOnly()
{
    m_inspector->setReadOnly();
    m_topology->setReadOnly(true);
    m_rewind->timeLine()->disableBranching();
}

void RunPanes::markRunFinished()
{
    m_inspector->setReadOnly();
    m_topology->setReadOnly(true);
    m_rewind->playhead().setFinished(true);
}

void RunPanes::setCalm(bool isCalm)
{
    m_panes->setCalm(isCalm);
    m_inspector->setClosable(isCalm);
    m_legend->setVisibleIfFits(isCalm);
}

void RunPanes::clear()
{
    m_panes->setNodeOpen(false);
    showTopologyOrTable();
    m_inspector->clear();
    m_rewind->clear();
    m_topology->clear();
    m_events->clear();
    m_panes->setNodeName({});
}

void RunPanes::selectNode(const QString& node)
{
    if (!node.isEmpty() && !m_rewind->hasNode(node))
        return; // events for the student's own actions have no node
    if (node.isEmpty())
        m_panes->setNodeOpen(false);
    else
        Q_EMIT nodeSelected();
    m_topology->setSelectedNode(node);
    m_table->setSelected(node);
    m_inspector->setNode(node);
    m_panes->setNodeName(node);
    m_rewind->sequence()->view()->setSelectedNode(node);
}

/// The first click selects a node. A second click, or Enter, opens the inspector if it is hidden.
void RunPanes::onNodeSelected(const QString& node)
{
    const bool wasSelected = m_inspector->node() == node;
    selectNode(node);
    if (wasSelected && (m_panes->isCalm() || m_panes->collapseLevel() != LabPanes::CollapseLevel::Nothing))
        m_panes->showPage(QStringLiteral("node"));
}

/// Opens the node's panel on a single click in the calm (simplified) view. The node stays selected when the panel
/// closes.
void RunPanes::onNodePressed(const QString& node)
{
    if (m_inspector->node() == node)
        m_panes->setNodeOpen(true);
}

void RunPanes::closeNodePanel()
{
    m_panes->setNodeOpen(false);
    focusCanvas();
}

void RunPanes::showTopologyOrTable()
{
    m_canvas->setCurrentWidget(m_showsTable ? static_cast<QWidget*>(m_table) : m_topology);
}

bool RunPanes::showsTopologyOrTable() const
{
    const auto* shown = m_canvas->currentWidget();
    return shown == m_topology || shown == m_table;
}

void RunPanes::toggleTable()
{
    if (!showsTopologyOrTable())
        return Q_EMIT tableToggled(m_showsTable); // resets a checkable button that has already toggled itself
    m_showsTable = !m_showsTable;
    showTopologyOrTable();
    focusCanvas();
    m_inspector->setTablesOnly(m_showsTable);
    Q_EMIT tableToggled(m_showsTable);
}

void RunPanes::focusCanvas() { m_canvas->currentWidget()->setFocus(Qt::OtherFocusReason); }

} // namespace halab::app
