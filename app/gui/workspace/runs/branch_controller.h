#pragma once

// Implements “Go on from here”: replaces the run with a replay of itself, or of a recording, up to a past moment.

#include "base/time.h"

#include <QObject>

namespace halab::lab {
struct Recording;
}

namespace halab::lab::journal {
struct Journal;
}

namespace halab::app {

class LabController;
class RewindController;

class BranchController : public QObject {
    Q_OBJECT

public:
    BranchController(LabController& controller, RewindController& rewind, QWidget* parent);

    /// Called when a lab is opened or started over.
    void reset();
    /// Continues `recording`, which must be of the open lab, from the time `moment`.
    void branchFromRecording(const lab::Recording& recording, Time moment);
    /// Returns true if the run began with the actions of a recording. It then does not count as the student's progress.
    bool continuesRecording() const { return m_continuesRecording; }

Q_SIGNALS:
    /// Emitted just before the replay. The views must discard the data of the run that they show.
    void restarting();
    /// Emitted instead of branching if the lab runs in real time, which cannot be replayed.
    void simulatedWorldRequested();
    void branchRejected(const QString& reason);

private:
    void confirmBranchFromPlayhead();
    void replayUntil(const lab::journal::Journal& journal, Time moment, Time labStart);

    LabController& m_controller;
    RewindController& m_rewind;
    bool m_continuesRecording = false;
};

} // namespace halab::app
