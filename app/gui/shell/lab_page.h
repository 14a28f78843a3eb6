#pragma once

// A lab being worked on: the guide, or what builds a cluster of one's own; the panes of its run; and the head with time
// and speed. What each of them does is in a class of its own; here they are put together, and here a lab begins.

#include "exercise/snapshot.h"
#include "gui/learn/course/lab_info.h"
#include "gui/shell/lab_head.h"
#include "gui/workspace/panes/run_panes.h"

#include <QWidget>

#include <memory>

namespace halab::app {

class Announcer;
class Branching;
class ClusterTools;
class FailurePage;
class GuidePanel;
class LabController;
class LabStatus;
class LayerBar;
class MessageBar;
class PaneKeys;
class StepStory;
class Variations;
struct ClusterStart;

class LabPage : public QWidget {
    Q_OBJECT

public:
    explicit LabPage(LabController& controller, QWidget* parent = nullptr);
    ~LabPage() override;

    /// `count`: how many of its kind the course has, exercises or challenges.
    void begin(const LabInfo& lab, int count);
    /// A cluster of one's own, which has no steps: nothing of the guide is there.
    void begin(const ClusterStart& cluster);
    void startAgain();
    /// The same lab from a step on; it does those before itself.
    void startAt(int step);
    /// This run was shown on a projector: it is nobody's progress.
    void notePresented() { m_isPresented = true; }
    /// Asks first where points would be lost.
    void askToStartAgain();
    /// The same lab in the other world, "loopback" or "simulated", at the step that was reached.
    void changeWorld(const std::string& runtime);

    /// Empty: no node, the inspector shows the cluster as a whole.
    void select(const QString& node) { m_run->select(node); }
    /// "picture", "node", or a page of what has happened; gives it the keyboard.
    void showPage(const QString& id);
    /// Of the chosen Prometheus, or else of the first.
    void showExpression();
    void showChart(const QString& node, const QString& expression);
    /// A line of a node's file, or without one its flags.
    void showLine(const QString& node, const QString& file, int line);
    /// Everything that happens, or the calm view of an exercise. Remembered; a cluster of one's own has all details.
    void setDetails(bool on);
    bool hasDetails() const;
    /// F6: to the next pane.
    void cyclePanes(int by);
    /// Puts the stops of Tab in the order in which they stand now.
    void orderStops();

    const lab::SnapshotPtr& snapshot() const { return m_snapshot; } ///< null before the lab runs
    RunPanes* run() const { return m_run; }
    LabPanes* panes() const { return m_run->panes(); }
    TopologyView* topology() const { return m_run->topology(); }
    NodeTable* table() const { return m_run->table(); }
    InspectorPanel* inspector() const { return m_run->inspector(); }
    EventsPanel* events() const { return m_run->events(); }
    HistoryPanel* history() const { return m_run->history(); }
    Rewind* rewind() const { return m_run->rewind(); }
    GuidePanel* guide() const { return m_guide; }
    ClusterTools* cluster() const { return m_cluster; }
    LabHead* head() const { return m_head; }
    Announcer* announcer() const { return m_announcer; } ///< what a screen reader is told
    Branching* branching() const { return m_branching; } ///< other runs from a moment of this one
    Variations* variations() const { return m_variations; } ///< of a slider or a “What if”

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void exportWanted();
    void drillWanted();
    void filesWanted(); ///< others than those of this cluster
    void kindChanged(); ///< a cluster or an exercise; with a small head or a large one

protected:
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();
    void connectLab();
    void connectGuide();
    void connectParts();
    void connectStory();
    void start();
    void forgetRun();
    void fit();
    void showDetails(bool on);
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void showFailure(const QString& message);
    void keepProgress(const lab::GuideView& guide);

    LabController& m_controller;
    LabInfo m_lab;
    LabHead::Place m_place;
    lab::SnapshotPtr m_snapshot;
    QString m_savedProgress;
    bool m_isPresented = false;
    bool m_hasStartedOver = false; ///< the student wanted it: what was kept of the attempt before may go
    bool m_hasDetails; ///< of exercises

    QStackedWidget* m_left; ///< the guide, or what builds a cluster
    GuidePanel* m_guide;
    RunPanes* m_run;
    Branching* m_branching;
    Variations* m_variations;
    LabHead* m_head;
    ClusterTools* m_cluster;
    LayerBar* m_layers;
    MessageBar* m_message;
    StepStory* m_story;
    FailurePage* m_failure;
    LabStatus* m_status;
    Announcer* m_announcer;
    std::unique_ptr<PaneKeys> m_keys;
};

} // namespace halab::app
