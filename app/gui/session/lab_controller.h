#pragma once

// The GUI thread's interface to a running lab. The lab itself runs on an engine thread. The controller sends it
// requests and receives immutable values: a snapshot and a batch of events, up to 25 times a second. No node code runs
// on the GUI thread. All views get their updates from here, in step with the message animations of the topology view
// (see PresentationQueue).

#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/session/lab_access.h"
#include "gui/session/presentation_queue.h"
#include "host/http/message.h"
#include "lab/journal/journal.h"
#include "lab/session.h"

#include <QSet>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace halab::app {

class EngineWorker;

/// Opens and controls a lab on the engine thread, and forwards its snapshots and events to the views.
class LabController : public LabAccess {
    Q_OBJECT

public:
    explicit LabController(QObject* parent = nullptr);
    ~LabController() override;

    /// Opens a lab asynchronously, closing any running one first. Emits snapshotChanged() on success, or failed().
    void open(const lab::SessionOptions& options);
    /// Restarts the current lab from the beginning.
    void reset();
    void close();

    /// Returns true if the lab is simulated, so that it can be fast-forwarded and rewound.
    bool isSimulated() const { return m_options.runtime == "simulated"; }
    /// Returns true if the lab can be paused and its speed changed. Real binaries run on the system clock and allow
    /// neither.
    bool canControlTime() const { return m_options.runtime != "binaries"; }
    /// Calls `done` with the journal of the actions in this run and the current position in it.
    void fetchJournal(QObject* context,
        std::function<void(const lab::journal::Journal&, const lab::journal::JournalPosition& now)> done);
    /// Replays `journal` up to `until` and pauses there, showing `pauseText`. The replayed history is delivered without
    /// delay, through the same signals as live updates. Emits opened() on success, or failed().
    void openReplay(
        const lab::journal::Journal& journal, const lab::journal::JournalPosition& until, const QString& pauseText);

    const lab::SessionOptions& options() const override { return m_options; }
    bool isOpen() const { return m_open; }
    lab::SnapshotPtr snapshot() const override { return m_snapshot; }

    void perform(const lab::LabCommand& command) override;
    /// Sets the speed of lab time. Takes effect immediately, or when the current pause ends.
    void setSpeed(double factor);
    /// Returns true if the current step only waits for a clock, and that wait is long.
    bool canSkipWait() const;
    /// Runs lab time faster until the step's timed checks are decided, or the student acts.
    void skipWait();
    void setPaused(bool paused); ///< Pauses or resumes the lab. Resuming restores the previous speed.
    /// Returns true if lab time is paused: by the user, at an awaited event, or at a pause defined by the exercise.
    bool isPaused() const override { return m_isPaused; }
    /// Returns why the lab paused itself. The text is empty if the lab is running or the user pressed Pause.
    lab::PauseView pauseReason() const { return m_isPaused ? m_pause : lab::PauseView(); }
    /// Lets the lab run until the condition `until` is met. RunUntil::NextEvent is special if the lab is paused and
    /// message animations are holding back updates. The call then only completes those animations, and the lab stays
    /// paused.
    void runUntil(lab::RunUntil until);
    /// Sets whether the lab pauses for the scenes of a demo (lab::Snapshot::scenes).
    void setPresenting(bool on);
    /// Lets the lab run to the next scene of the demo. See lab::LessonController::continueDemo().
    /// Does nothing if the lab has paused for a scene after `lastSceneNumber` meanwhile.
    void continueDemo(std::uint64_t lastSceneNumber);
    void returnDemoTo(int step); ///< See LessonController::returnDemoTo().
    /// Enables or disables the pauses that the exercise defines.
    void setLabPauses(bool on);
    /// Sets whether the lab pauses before a time-sensitive step. The pause ends when the guide shows that step or the
    /// student acts. Enable this if the guide keeps showing a finished step until the student continues.
    void setWaitsForReader(bool on);
    bool waitsForReader() const { return m_waitsForReader; }
    /// Returns true if the lab is paused until the guide shows the next step. See setWaitsForReader().
    bool waitsBeforeStep() const { return m_isPaused && m_pause.beforeStep >= 0; }
    void onStepShown(int step); ///< Called by the guide when it displays `step` (zero-based).
    /// Returns the current step, or the finished one before it if the student has not opened the current one yet.
    int openedStep() const;
    /// Replays the animation of the last significant message in slow motion.
    void replayLastMessage();
    /// Shows `event` and all earlier events now, even if the messages that caused them are still being animated.
    void showEventsThrough(EventId event);
    /// Runs a lab that is still starting up to the opening scene of its demo.
    void runToFirstScene();
    bool hasMessageToReplay() const { return m_presentation.hasMessageToReplay(); }
    /// Returns true if updates are withheld from the views because the message that caused them is still being
    /// animated.
    bool hasDelayedUpdates() const { return m_presentation.hasDelayedUpdates(); }
    void noteOpened(const QString& what) override;
    void answerQuestion(const QString& questionId, const QString& value);
    void showHint(int index);
    /// Restarts the current step from the state in which the step began. The replayed history is delivered without
    /// delay, through the same signals as live updates.
    /// Falls back to replayFinishedSteps() if that state cannot be restored, or if the step cannot be passed from it.
    /// If the fallback would overwrite the student's earlier edits, only emits retryWouldDiscardEdits().
    void tryStepAgain();
    /// Takes back the last move of a challenge.
    void undoMove();
    /// Restarts the current step after replaying the reference solutions of the finished steps. Their points are kept.
    void replayFinishedSteps();
    /// Plays the reference solution of the current step, restarting the step first if the student has already acted in
    /// it.
    void solveStep();
    void skipStep();
    void play(); ///< Runs the actions that the current step offers as a button.

    using LabAccess::request;
    quint64 request(const Request& nodeRequest, QObject* context, std::function<void(const Answer&)> done) override;
    void cancel(quint64 request) override;

    /// Fires an alert the way Prometheus does, until it is resolved or ends. `done` receives the error if an
    /// Alertmanager rejected it, or an empty string if all accepted it.
    void fireAlert(const lab::PostedAlert& alert, QObject* context, std::function<void(const QString& error)> done);
    void resolveAlert(quint64 alertId);

    // Editing the cluster of a playground.
    struct RedesignResult {
        QString name; ///< What Session::redesign() returned.
        std::shared_ptr<const lab::DesignState> before, after;
    };
    /// Applies an edit of the cluster. On failure, reports the error and does not call `done`.
    void redesign(const lab::DesignEdit& change, QObject* context, std::function<void(const RedesignResult&)> done);
    /// Calls `done` with the design, to which `pendingEdits` are applied. See Session::designState().
    void fetchDesign(QObject* context, std::function<void(const lab::DesignState&)> done,
        const std::vector<lab::LabCommand>& pendingEdits = {});
    /// Exports the current cluster as a lab folder and calls `done` with the file contents by path.
    void fetchLabFiles(QObject* context, std::function<void(const std::map<std::string, std::string>&)> done);

    /// Calls `done` with the run so far as a recording file (lab/recording/recording.h). On failure, reports the error
    /// to the user and passes an empty array.
    void fetchRecording(QObject* context, std::function<void(const QByteArray& file)> done);

    void settings(const QString& node, QObject* context, std::function<void(const lab::NodeSettings&)> done) override;

Q_SIGNALS:
    /// Emitted when the engine has accepted a command.
    void performed(const halab::lab::LabCommand& command);
    void redesigned(); ///< Emitted after redesign() has changed the cluster.
    /// Delivers each snapshot as the engine produced it, without waiting for animations. Meant for recording the
    /// history.
    void rawSnapshotReceived(const halab::lab::SnapshotPtr& snapshot);
    /// Emitted with new trace events immediately, without waiting for message animations. It is emitted before the
    /// snapshot that includes the effects of these events.
    void rawEventsReceived(const halab::lab::EventBatch& events);
    /// Delivers events once the views may show them, in step with the message animations.
    void eventsArrived(const halab::lab::EventBatch& events);
    /// Emitted for each animation frame while messages are in flight, and once more after the last one has arrived.
    void messagesMoved(const std::vector<halab::app::MovingGlyph>& messages);
    void pauseChanged();
    void opened();
    /// Emitted when the current step restarts. Views must discard the run that they show.
    void restarting();
    /// Emitted if tryStepAgain() did nothing, to protect the student's work. A retry would overwrite files or flags
    /// that were edited before the step.
    void retryWouldDiscardEdits();
    void notice(const QString& text); ///< Informs the student that a request was carried out in an unexpected way.
    void replayProgress(double fraction); ///< Reports the progress of openReplay() or of a step restart, from 0 to 1.
    void failed(const QString& message); ///< Emitted if the lab could not be opened.
    /// Emitted when the student changes a file, a flag or the set of nodes.
    void labModified();

private:
    /// Emits the updates that m_presentation has released, and the positions of the animated messages.
    void updateViews();
    /// Runs lab time at `speed` (0 pauses) until the given condition. With `afterScene`, also continues the demo.
    void run(double speed, lab::RunUntil until, std::optional<std::uint64_t> afterScene = {});
    /// Resets the state for a new run and returns the run's generation number.
    quint64 beginOpening();
    void resetRunState();
    void stopSkipping();
    /// Marks the lab as paused and shows `pauseText`. Sends no command to the engine.
    void enterPausedState(const QString& pauseText);
    /// Resumes the lab if it was paused to wait for the guide to show the next step.
    void stopWaitingBeforeStep();
    /// Returns a function with which the engine thread posts a callback to the GUI thread. The callback is dropped if
    /// `context` has been destroyed or the lab closed by then.
    std::function<void(std::function<void()>)> makeGuiDispatcher(QObject* context);
    /// Sets the text shown while the lab is paused to a description of the first notable event in `events`. Called when
    /// the user steps to the next event and animated messages reach their destination.
    void describeArrivalInPauseText(const std::vector<Event>& events);
    /// Updates the pause state if `snapshot` shows that the engine has paused itself.
    void handleEnginePause(const lab::Snapshot& snapshot);

    EngineWorker* m_worker = nullptr; ///< The worker that runs the lab engine. It lives on m_thread.
    std::unique_ptr<EngineThread> m_thread;
    lab::SessionOptions m_options;
    lab::SnapshotPtr m_snapshot; ///< The snapshot that the views currently show.
    PresentationQueue m_presentation;
    QTimer m_frameTimer;
    /// The number of run() calls that the engine has not handled yet. While this is nonzero, the speed and pause in the
    /// engine's snapshots are stale.
    int m_pendingRunCommands = 0;
    lab::PauseView m_pause; ///< The most recent pause that the lab initiated.
    lab::RunUntil m_until = lab::RunUntil::Nothing; ///< Condition at which lab time will pause.
    bool m_isPaused = false;
    int m_furthestShownStep = -1; ///< -1 if no guide has shown a step of this run.
    int m_skippedStep = -1; ///< The index of the step whose wait is being skipped, or -1.
    /// True while a run is restored by replaying it. A pause reported by the next snapshot is then outdated, and is
    /// ignored.
    bool m_isRestoringRun = false;
    /// True while the paused lab waits for animated messages to arrive, after the user stepped to the next event. The
    /// pause text then describes the arrival.
    bool m_isAwaitingArrival = false;
    bool m_lastFrameHadMessages = false;
    bool m_waitsForReader = false;
    quint64 m_lastRequestId = 0;
    /// IDs of cancelled requests. Their responses may already be queued and must be dropped.
    QSet<quint64> m_cancelledRequests;
    /// Incremented on each open and close, so that results from an earlier lab can be dropped.
    quint64 m_generation = 0;
    bool m_open = false;
};

} // namespace halab::app
