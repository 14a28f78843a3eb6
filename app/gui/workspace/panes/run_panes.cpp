#include "gui/workspace/panes/run_panes.h"

#include "gui/inspector/panel/inspector_panel.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/timeline/time_line.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/picture_legend.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/history_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"

#include <QStackedWidget>
#include <QVBoxLayout>

namespace halab::app {

RunPanes::RunPanes(LabAccess& lab, QWidget* left, QWidget* page)
    : QObject(page)
    , m_right(new QStackedWidget(page))
    , m_inspector(new InspectorPanel(lab, m_right))
    , m_events(new EventsPanel(page))
    , m_history(new HistoryPanel(page))
{
    // lets the style sheet draw the border of a floating inspector
    m_right->setObjectName(QStringLiteral("inspectorPanel"));
    m_right->addWidget(m_inspector);
    makeCanvas(page);
    m_rewind = new Rewind(
        {.picture = *m_topology, .table = *m_table, .inspector = *m_inspector, .events = *m_events}, m_history);
    m_history->setTimeLine(m_rewind->timeLine());
    m_rewind->timeLine()->lower(); // also makes it first in the tab order
    m_history->addPage(QStringLiteral("sequence"), tr("Sequence"), m_rewind->sequence(), m_rewind->sequence()->tools());
    m_history->addPage(QStringLiteral("events"), tr("Events"), m_events, m_events->tools());
    m_panes = new LabPanes(left, m_canvas->parentWidget(), m_right, m_history, page);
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
    m_legend = new PictureLegend(*m_topology, box);
    m_canvasColumn->addWidget(m_legend);
}

void RunPanes::connectPanes()
{
    connect(m_rewind, &Rewind::nodeChosen, this, &RunPanes::select);
    connect(m_topology, &TopologyView::nodeSelected, this, &RunPanes::choose);
    connect(m_topology, &TopologyView::nodePressed, this, &RunPanes::open);
    connect(m_topology, &TopologyView::clusterSelected, this, [this] { select({}); });
    connect(m_legend, &PictureLegend::replayWanted, m_rewind, &Rewind::replay);
    connect(m_table, &NodeTable::nodeSelected, this, &RunPanes::select);
    connect(m_table, &NodeTable::clusterSelected, this, [this] { select({}); });
    connect(m_table, &NodeTable::activated, this, [this] { m_panes->showPage(QStringLiteral("node")); });
    connect(m_events, &EventsPanel::nodeChosen, this, &RunPanes::select);
    connect(m_events, &EventsPanel::titleChanged, this,
        [this](const QString& title) { m_history->setTitle(QStringLiteral("events"), title); });
    connect(m_inspector, &InspectorPanel::momentWanted, &m_rewind->playhead(), &Playhead::goTo);
    connect(m_inspector, &InspectorPanel::marksWanted, m_topology, &TopologyView::setMarks);
    connect(m_inspector, &InspectorPanel::wideWanted, m_panes, &LabPanes::widenInspector);
    connect(m_inspector, &InspectorPanel::tallWanted, m_panes, &LabPanes::heightenInspector);
    connect(m_inspector, &InspectorPanel::closeWanted, this, &RunPanes::closeNode);
    connect(m_panes, &LabPanes::panelRoomChanged, m_topology, &TopologyView::setPanelRoom);
    connect(m_panes, &LabPanes::closeWanted, this, &RunPanes::closeNode);
    const auto showFold = [this] { m_inspector->setAlone(m_panes->fold() == LabPanes::Fold::Everything); };
    connect(m_panes, &LabPanes::foldChanged, this, showFold);
    showFold();
}

void RunPanes::setReadOnly()
{
    m_inspector->setReadOnly();
    m_topology->setReadOnly(true);
    m_rewind->timeLine()->refuseGoOn();
}

void RunPanes::setOver()
{
    m_inspector->setReadOnly();
    m_topology->setReadOnly(true);
    m_rewind->playhead().setOver(true);
}

void RunPanes::setCalm(bool isCalm)
{
    m_panes->setCalm(isCalm);
    m_inspector->setClosable(isCalm);
    m_legend->setWanted(isCalm);
}

void RunPanes::clear()
{
    m_panes->openNode(false);
    showPicture();
    m_inspector->clear();
    m_rewind->clear();
    m_topology->clear();
    m_events->clear();
    m_panes->setNode({});
}

void RunPanes::select(const QString& node)
{
    if (!node.isEmpty() && !m_rewind->hasNode(node))
        return; // events for the student's own actions have no node
    if (node.isEmpty())
        m_panes->openNode(false);
    else
        Q_EMIT nodeSelected();
    m_topology->setSelected(node);
    m_table->setSelected(node);
    m_inspector->setNode(node);
    m_panes->setNode(node);
    m_rewind->sequence()->view()->setSelectedNode(node);
}

/// The first click selects a node. A second click, or Enter, opens the inspector if it is hidden.
void RunPanes::choose(const QString& node)
{
    const bool again = m_inspector->node() == node;
    select(node);
    if (again && (m_panes->isCalm() || m_panes->fold() != LabPanes::Fold::Nothing))
        m_panes->showPage(QStringLiteral("node"));
}

/// In the calm view a single click opens the panel. The node stays selected when the panel closes.
void RunPanes::open(const QString& node)
{
    if (m_inspector->node() == node)
        m_panes->openNode(true);
}

void RunPanes::closeNode()
{
    m_panes->openNode(false);
    focusPicture();
}

void RunPanes::showPicture() { m_canvas->setCurrentWidget(m_isTable ? static_cast<QWidget*>(m_table) : m_topology); }

bool RunPanes::hasPicture() const
{
    const auto* shown = m_canvas->currentWidget();
    return shown == m_topology || shown == m_table;
}

void RunPanes::toggleTable()
{
    if (!hasPicture())
        return Q_EMIT tableToggled(m_isTable); // resets a checkable button that has already toggled itself
    m_isTable = !m_isTable;
    showPicture();
    focusPicture();
    m_inspector->showTablesAlone(m_isTable);
    Q_EMIT tableToggled(m_isTable);
}

void RunPanes::focusPicture() { m_canvas->currentWidget()->setFocus(Qt::OtherFocusReason); }

} // namespace halab::app
