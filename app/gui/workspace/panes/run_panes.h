#pragma once

#include "exercise/step_display.h"

#include <QObject>
#include <QPoint>
#include <QString>

#include <optional>
#include <string>

class QHBoxLayout;
class QStackedWidget;
class QVBoxLayout;
class QWidget;

namespace halab::app {

class EventsPanel;
class BottomPane;
class InspectorPanel;
class LabAccess;
class LabPanes;
class NodeActions;
class NodeTable;
class TopologyLegend;
class RewindController;
class StoryPage;
class TopologyView;

/// Creates and connects the panes of a live or recorded run. These are the topology view (or the node table), the
/// inspector and the history. All panes show the same moment and the same selected node. The owning page supplies the
/// left pane.
class RunPanes : public QObject {
    Q_OBJECT

public:
    /// Creates the panes that show a run, such as the topology, the inspector and the event history. The panes get
    /// their data from `lab`. `page` owns the widgets and must add panes() to its layout.
    RunPanes(LabAccess& lab, QWidget* leftPane, QWidget* page);

    NodeActions* nodeActions() const { return m_actions; }
    /// Removes all actions that could change the nodes.
    void setReadOnly();
    /// Hides the pages that are drawn from the trace, and keeps the node's pages in their place.
    void setHasOpenIncident(bool isOpen);
    /// Leaves out what the calm view has not revealed yet. std::nullopt shows everything.
    void setCalmStage(const std::optional<lab::CalmStage>& stage);
    /// Brings the picture to the front and selects `node`. With `opensActions`, also offers the node's actions.
    void pointAtNode(const QString& node, bool opensActions);
    /// Marks the run as finished. The nodes become read-only, and even the end of the timeline is shown as history
    /// instead of live state.
    void markRunFinished();
    /// Restores the bottom pane's normal size, and selects its first tab other than the node inspector. A pane
    /// that opens only on demand closes.
    void showOverview();
    /// Discards the run and leaves the panes empty until another run sends data.
    void clear();
    /// Selects `node` in all panes. An empty name selects the entire cluster.
    void selectNode(const QString& node);
    /// Switches between the topology view and the node table. Has no effect while another view is shown in their place.
    void toggleTable();
    bool showsTopologyOrTable() const;
    void focusCanvas();
    /// Deselects the node, and returns to the picture.
    void closeNodePanel();
    /// Opens the page "Why?", which explains the notifications so far. The optional `group`, `receiver` and `received`
    /// (a time in RFC 3339) select one notification.
    void explain(const QString& group = {}, const QString& receiver = {}, const QString& received = {});
    StoryPage* whyPage() const { return m_whyPage; }

    LabPanes* panes() const { return m_panes; }
    /// Returns the widget stack that shows the topology view or the table view. The owning page may add other views to
    /// it.
    QStackedWidget* canvas() const { return m_canvas; }
    /// Returns the vertical layout that holds the topology view and the node table. The owning page can add widgets
    /// above and below them.
    QVBoxLayout* canvasColumn() const { return m_canvasColumn; }
    QHBoxLayout* canvasRow() const { return m_canvasRow; } ///< Holds canvasColumn().
    TopologyView* topology() const { return m_topology; }
    TopologyLegend* legend() const { return m_legend; }
    NodeTable* table() const { return m_table; }
    InspectorPanel* inspector() const { return m_inspector; }
    EventsPanel* events() const { return m_events; }
    BottomPane* bottomPane() const { return m_bottomPane; }
    RewindController* rewind() const { return m_rewind; }

Q_SIGNALS:
    /// Emitted when the user clicks a node action, such as Stop. `fault` is the action's command keyword.
    void nodeActionRequested(const QString& node, const std::string& fault);
    void nodeMenuRequested(const QString& node, const QPoint& globalPosition);
    void nodeSelected(const QString& node); ///< An empty name stands for the whole cluster.

private:
    void makeCanvas(QWidget* page);
    void connectPanes();
    void showTopologyOrTable();
    void connectActions();
    void updateFooters();
    void addWhyPage();
    void showEvidenceTab(const QString& title);
    void onNodePressed(const QString& node);
    bool offersActions() const;

    InspectorPanel* m_inspector;
    EventsPanel* m_events;
    BottomPane* m_bottomPane;
    QHBoxLayout* m_canvasRow = nullptr;
    QVBoxLayout* m_canvasColumn = nullptr;
    QStackedWidget* m_canvas = nullptr;
    TopologyView* m_topology = nullptr;
    NodeTable* m_table = nullptr;
    TopologyLegend* m_legend = nullptr;
    RewindController* m_rewind = nullptr;
    LabPanes* m_panes = nullptr;
    NodeActions* m_actions = nullptr;
    StoryPage* m_whyPage = nullptr;
    /// The bottom pane's page that was open before the user clicked a node. The pane returns to this page after an
    /// action on the node, to show the action's effect.
    QString m_pageBeforeClick;
    std::optional<lab::CalmStage> m_calmStage;
    bool m_showsTable = false, m_isReadOnly = false, m_hasOpenIncident = false;
};

} // namespace halab::app
