#pragma once

// The panel below the topology view that shows the timeline of the current step: one row per node on a linear time
// axis. The timeline stops updating while the student has to answer a question about its events.

#include "exercise/snapshot.h"
#include "gui/views/sequence/step_timeline_view.h"
#include "lab/words/step_timeline.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace halab::app {

class ElidedLabel;
struct TrialPicture;

class StepTimelinePanel : public QWidget {
    Q_OBJECT

public:
    const lab::StepTimelineBuilder& timeline() const { return m_reader; }
    explicit StepTimelinePanel(QWidget* parent = nullptr);

    using QWidget::show;
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    void clear();
    /// Shows the timeline of a finished step that the user is reviewing. `step` is 0-based; -1 switches back to the
    /// current step.
    void setReviewedStep(int step);
    /// Ends the timeline at `time`, when the finished step was decided. zeroTime lets it advance again.
    void setHeldTime(Time time);
    /// Shows the timeline of a simulated copy instead of the lab's, or the lab's again if `copy` is nullptr.
    void showCopy(const TrialPicture* copy);

    /// Returns true while the step's timeline stops advancing, because the student has yet to answer a question about
    /// what it shows.
    bool isFrozen() const { return !isZero(m_frozenAt); }
    /// Returns the header row, which holds a note and the step's timer. The row is above the timeline, unless the
    /// panel's owner moves it elsewhere.
    QWidget* tools() const { return m_tools; }
    StepTimelineView* view() const { return m_view; }

Q_SIGNALS:
    void eventRequested(quint64 event);
    void nodeSelected(const QString& node);

protected:
    void showEvent(QShowEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void refreshView();
    void refreshHeader();
    void applyTheme();
    void updateFrozenState();

    lab::StepTimelineBuilder m_reader, m_copyReader;
    lab::SnapshotPtr m_snapshot;
    QWidget* m_tools;
    ElidedLabel* m_note;
    QLabel* m_clock;
    StepTimelineView* m_view;
    StepTimelineView* m_copyView = nullptr; ///< Exists only while a copy is shown.
    QTimer m_refreshTimer;
    Time m_frozenAt = zeroTime, m_heldTime = zeroTime;
    /// The ID of the exercise step for which the timeline is frozen. The timeline freezes when the step's question
    /// becomes visible.
    std::string m_frozenStepId;
    /// The 0-based index of the finished step that the user is reviewing, or -1 to show the current step.
    int m_reviewedStep = -1;
    /// The revision of the timeline data (m_reader) that the panel currently shows. Used to skip needless updates.
    std::uint64_t m_shownRevision = 0;
    Time m_shownTime = zeroTime;
};

} // namespace halab::app
