#pragma once

// The page of a running lab: the guide or the cluster-building panel, the panes of the run, and the header with time
// and speed. Each part is a separate class. LabPage creates and connects the parts, and resets them when a lab starts.

#include "exercise/snapshot.h"
#include "gui/learn/course/lab_info.h"
#include "gui/shell/lab_header.h"
#include "gui/workspace/panes/run_panes.h"
#include "lab/session.h"

#include <QWidget>

#include <memory>

namespace halab::app {

class Announcer;
class BranchController;
class CalmView;
class ClusterTools;
class FailurePage;
class GuidePanel;
class IncidentControls;
class LabController;
class LabEnding;
class LabStatus;
class MessageBar;
class MomentHold;
class PaneNavigator;
class StepDirector;
class StepTimelinePanel;
class Variations;
class NodeCommands;
struct ClusterStart;

class LabPage : public QWidget {
    Q_OBJECT

public:
    explicit LabPage(LabController& controller, QWidget* parent = nullptr);
    ~LabPage() override;

    /// Sets up the page for `lab`. `count` is the number of labs of its kind (exercises or challenges) in the course.
    /// `place` replaces the lab's number in the header, unless it is empty.
    void begin(const LabInfo& lab, int count, const QString& place = {});
    /// Sets up the page for a user's own cluster, which has no steps and no guide.
    void begin(const ClusterStart& cluster);
    void restart();
    /// Restarts the lab at `step`, playing the earlier steps automatically.
    void startAt(int step);
    /// Marks this run as a presentation, so that it is not saved as progress.
    void markPresented() { m_isPresented = true; }
    bool isPresented() const { return m_isPresented; }
    /// Restarts the lab, asking for confirmation first if points or changes would be lost.
    void confirmRestart();
    /// Reopens the lab at the current step with another runtime, such as "loopback" or "simulated".
    void changeWorld(const std::string& runtime);

    /// Selects a node and opens its pages. An empty name opens those of the whole cluster.
    void select(const QString& node);
    /// Shows and focuses a pane. `id` is "picture", "node" or the ID of a page of the bottom pane.
    void showPage(const QString& id);
    /// Opens the expression page of the selected Prometheus. Falls back to the lab's first Prometheus, and does nothing
    /// if the lab has no Prometheus.
    void showExpression();
    void showChart(const QString& node, const QString& expression);
    /// Shows a line of a node's file in the inspector, or the node's flags if `file` is empty.
    void showLine(const QString& node, const QString& file, int line);
    /// Switches the detailed view on or off, and saves the choice. That view adds more tabs and time controls. It is
    /// always on for a user's own cluster.
    void setDetails(bool on);
    bool hasDetails() const;
    /// Moves the focus to the next (1) or previous (-1) pane, as F6 does.
    void cyclePanes(int direction);
    /// Updates the tab order to match the current layout.
    void updateTabOrder();

    /// Returns the latest snapshot of the lab, or nullptr until the lab runs.
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    bool hasOpenIncident() const { return m_snapshot && m_snapshot->guide.hasOpenIncident(); }
    RunPanes* run() const { return m_run; }
    LabPanes* panes() const { return m_run->panes(); }
    TopologyView* topology() const { return m_run->topology(); }
    NodeTable* table() const { return m_run->table(); }
    InspectorPanel* inspector() const { return m_run->inspector(); }
    EventsPanel* events() const { return m_run->events(); }
    BottomPane* bottomPane() const { return m_run->bottomPane(); }
    RewindController* rewind() const { return m_run->rewind(); }
    GuidePanel* guide() const { return m_guide; }
    ClusterTools* cluster() const { return m_cluster; }
    NodeCommands* nodeCommands() const { return m_nodeCommands; }
    LabHeader* header() const { return m_header; }
    Announcer* announcer() const { return m_announcer; } ///< Returns the object that makes screen reader announcements.
    BranchController* branching() const { return m_branching; }
    /// Returns the object that plays variations of the run. A slider or a “What if” in the guide starts a variation.
    Variations* variations() const { return m_variations; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void exportRequested();
    void openFilesRequested(); ///< The user wants to open the files of another cluster.
    /// Emitted when the page switches between showing an exercise and showing a user's own cluster.
    void modeChanged();
    void incidentEnded();
    /// Asks to start the cluster again in `runtime`, with its unsaved changes.
    void clusterRuntimeRequested(const std::string& runtime);

protected:
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildLayout();
    void connectLab();
    void connectGuide();
    void connectParts();
    void connectEditing();
    void connectTimeline();
    void connectIncidents();
    void prepareForNewRun();
    void restartCluster(lab::SessionOptions options);
    void resetRunState();
    void updateLayout();
    void showDetails(bool on);
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void showFailure(const QString& message);
    bool isOwnWork() const;
    void saveProgress(const lab::Snapshot& snapshot);
    void updateEnding(int shownStep);

    LabController& m_controller;
    LabInfo m_lab;
    LabHeader::CoursePosition m_coursePosition;
    lab::SnapshotPtr m_snapshot;
    /// Identifies the progress that was saved last, to avoid saving it again.
    ProgressRecorder m_progressRecorder;
    bool m_isPresented = false;
    /// True if the student chose to restart the exercise from the beginning. The saved run of the earlier attempt may
    /// then be overwritten.
    bool m_hasStartedOver = false;
    bool m_hasDetails; ///< Whether exercises use the detailed view.

    QStackedWidget* m_left; ///< Holds the guide and the cluster-building panel.
    GuidePanel* m_guide;
    RunPanes* m_run;
    StepDirector* m_director;
    MomentHold* m_momentHold;
    BranchController* m_branching;
    Variations* m_variations;
    LabHeader* m_header;
    ClusterTools* m_cluster;
    MessageBar* m_message;
    StepTimelinePanel* m_timeline;
    FailurePage* m_failure;
    LabStatus* m_status;
    Announcer* m_announcer;
    std::unique_ptr<PaneNavigator> m_keys;
    CalmView* m_calmView;
    LabEnding* m_ending;
    NodeCommands* m_nodeCommands = nullptr;
    IncidentControls* m_incident = nullptr;
};

} // namespace halab::app
