#pragma once

#include <QObject>
#include <QString>

class QStackedWidget;
class QVBoxLayout;
class QWidget;

namespace halab::app {

class EventsPanel;
class HistoryPanel;
class InspectorPanel;
class LabAccess;
class LabPanes;
class NodeTable;
class PictureLegend;
class Rewind;
class TopologyView;

/// A run with its panes, whether it goes on or is a recording: the picture or its twin, the table, the inspector, and
/// what has happened. They all show the same moment and the same node. A page has the left pane for itself.
class RunPanes : public QObject {
    Q_OBJECT

public:
    /// `lab` answers what the panes ask. They belong to `page`, which puts panes() in its place.
    RunPanes(LabAccess& lab, QWidget* left, QWidget* page);

    /// Its nodes are only looked at: nothing is offered that could be done to them.
    void setReadOnly();
    /// The run is over: its last moment is of the past, too, and nothing can be done to its nodes.
    void setOver();
    /// The calm view of an exercise: a click on a node opens its panel, which is closed again.
    void setCalm(bool isCalm);
    /// Forgets the run, and shows nothing until another one tells of itself.
    void clear();
    /// Empty: the cluster as a whole.
    void select(const QString& node);
    /// The picture, or the same as a table; nothing while another page stands there.
    void toggleTable();
    bool hasPicture() const; ///< or the table
    void focusPicture();

    LabPanes* panes() const { return m_panes; }
    QStackedWidget* canvas() const { return m_canvas; } ///< picture, table, and what a page puts in their place
    QVBoxLayout* canvasColumn() const { return m_canvasColumn; } ///< a page has more above and below the picture
    QStackedWidget* right() const { return m_right; } ///< the inspector, and what a page puts in its place
    TopologyView* topology() const { return m_topology; }
    NodeTable* table() const { return m_table; }
    InspectorPanel* inspector() const { return m_inspector; }
    EventsPanel* events() const { return m_events; }
    HistoryPanel* history() const { return m_history; }
    Rewind* rewind() const { return m_rewind; } ///< between the run and the panes that can show its past

Q_SIGNALS:
    void nodeSelected();
    void tableToggled(bool isTable);

private:
    void makeCanvas(QWidget* page);
    void connectPanes();
    void showPicture();
    void choose(const QString& node);
    void open(const QString& node);
    void closeNode();

    QStackedWidget* m_right;
    InspectorPanel* m_inspector;
    EventsPanel* m_events;
    HistoryPanel* m_history;
    QVBoxLayout* m_canvasColumn = nullptr;
    QStackedWidget* m_canvas = nullptr;
    TopologyView* m_topology = nullptr;
    NodeTable* m_table = nullptr;
    PictureLegend* m_legend = nullptr;
    Rewind* m_rewind = nullptr;
    LabPanes* m_panes = nullptr;
    bool m_isTable = false;
};

} // namespace halab::app
