#pragma once

#include "common/node_state/state_history.h"
#include "gui/session/lab_access.h"
#include "gui/session/past_moment.h"

#include <QStackedWidget>

namespace halab::app {

class EvidenceView;
class LiveChart;
class LogPage;

/// Shows the evidence that a step names, unless that is its timeline: the samples, the pods, its charts or a node's
/// log. Used below the topology view in lessons and in recordings.
class EvidencePane : public QStackedWidget {
    Q_OBJECT

public:
    /// `lab` and `history` must outlive the pane.
    EvidencePane(LabAccess& lab, const StateHistory& history, QWidget* parent);

    void addEvents(const lab::EventBatch& events);
    /// `past` is the displayed moment, or nullptr in the live view.
    void showSnapshot(const lab::SnapshotPtr& snapshot, const TopologyState& state, const PastMomentPtr& past = {});
    /// Redraws the lanes now. Call it when the time jumps, or they contradict the picture until their next update.
    void refreshLanes();
    void clear();
    /// Returns the name of the evidence, or an empty string if the step's evidence is its timeline.
    const QString& title() const { return m_title; }

Q_SIGNALS:
    void titleChanged(const QString& title);
    void nodeSelected(const QString& node);

private:
    void setCharts(const std::vector<lab::StepChart>& charts);
    void setPage(QWidget* page, const QString& title);

    LabAccess& m_lab;
    const tracking::AlertingModel& m_model;
    EvidenceView* m_lanes;
    QWidget* m_chartRow;
    LogPage* m_log;
    std::vector<lab::StepChart> m_chartDefinitions;
    QList<LiveChart*> m_charts;
    QString m_title;
};

} // namespace halab::app
