#pragma once

// Creates a new run that branches from a past moment of a simulated lab, and switches between such runs. It connects
// the lab controller, the timeline and the page that lists the runs.

#include "gui/workspace/runs/runs.h"

namespace halab::lab {
struct Recording;
}

namespace halab::app {

class LabController;
class RewindController;
class RunsPage;

class BranchController : public QObject {
    Q_OBJECT

public:
    BranchController(LabController& controller, RewindController& rewind, QWidget* parent);

    RunsPage* page() const { return m_page; }
    const Runs& runs() const { return m_runs; }

    /// Discards all runs. Call when a lab is opened or started over.
    void reset();
    void updateRunEnd(const lab::SnapshotPtr& snapshot);
    /// Starts a new run that branches off the current run at the timeline's playhead. A real-time lab cannot branch; in
    /// that case, emits simulatedWorldRequested() instead.
    void branchFromPlayhead();
    /// Starts a new run that branches off `recording` at the time `moment`. The recording must be of the open lab. It
    /// becomes the first entry in the list of runs.
    void branchFromRecording(const lab::Recording& recording, Time moment);
    /// Runs one of the exercise's "What if" variants, which repeats a step with a different action.
    void tryFork(int index, const lab::GuideView& guide);

Q_SIGNALS:
    /// Emitted just before a lab run is replayed from its start. The views must discard the data of the run that they
    /// currently show.
    void restarting();
    void simulatedWorldRequested();
    void branchRejected(const QString& reason);
    void comparisonReady(); ///< Emitted when there are two runs to show side by side.

private:
    void branchAt(Duration at);
    void saveRunAndBranch(Duration at, const lab::journal::Journal& journal, const lab::journal::JournalPosition& now);
    void switchToRun(int run);
    void restoreCurrentRun(); ///< Restores the current run to the state in which the user left it.
    void startPendingFork();

    /// A "What if" scenario that the user has requested but that has not started yet. It starts once there is a
    /// simulated run to branch from.
    struct PendingFork {
        /// The requested “What if” variation, as an index into GuideView::forks. -1 if no request is pending.
        int index = -1;
        QString title;
        WhatIfStep step;
    };

    LabController& m_controller;
    RewindController& m_rewind;
    Runs m_runs;
    RunsPage* m_page;
    PendingFork m_pendingFork;
};

} // namespace halab::app
