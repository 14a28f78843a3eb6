#pragma once

// A past that can be changed: takes a lab back to a moment, from which it goes on in another way, and to the runs that
// were left. Stands between the lab, its time line and the page of its runs.

#include "gui/workspace/runs/runs.h"

namespace halab::lab {
struct Recording;
}

namespace halab::app {

class LabController;
class Rewind;
class RunsPage;

class Branching : public QObject {
    Q_OBJECT

public:
    Branching(LabController& controller, Rewind& rewind, QWidget* parent);

    RunsPage* page() const { return m_page; }
    const Runs& runs() const { return m_runs; }

    /// Another lab begins, or the same anew.
    void begin();
    void show(const lab::SnapshotPtr& snapshot);
    /// From the moment that the time line shows. In a lab on real time it offers the other world.
    void goOnFromHere();
    /// A recorded run of the open lab goes on from a moment. It stays, as the first one.
    void goOnFrom(const lab::Recording& recording, Time moment);
    /// One of the exercise's “What if”: its step once more, and something else in it.
    void tryFork(int index, const lab::GuideView& guide);

Q_SIGNALS:
    /// The views are to forget the run that they show: another one is told from its beginning.
    void restarting();
    void worldWanted();
    void refused(const QString& why);
    void compared(); ///< there are two runs to look at beside each other

private:
    void branchAt(Duration at);
    void leaveAt(Duration at, const lab::journal::Journal& journal, const lab::journal::Place& now);
    void showRun(int run);
    void bringBack(); ///< the current run, as it was left
    void beginFork();

    /// That waits until there is a run to leave.
    struct Fork {
        int index = -1;
        QString title;
        TriedStep step;
    };

    LabController& m_controller;
    Rewind& m_rewind;
    Runs m_runs;
    RunsPage* m_page;
    Fork m_fork;
};

} // namespace halab::app
