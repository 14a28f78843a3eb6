#pragma once

// Controls who drives a lab: the student or the lab itself. Restarting a step needs a new run, so the LessonController
// owns the run and replaces it. The GUI, `halab run` and the tests send it requests and receive the results through a
// Listener.
//
// Call it on the lab's thread, between events.

#include "lab/journal/step_restart.h"
#include "lab/pilot/input_repeater.h"
#include "lab/pilot/solution_supervisor.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace halab::lab {

class LessonController {
public:
    /// Callback interface for the LessonController. The methods are declared in the order in which they are called when
    /// a step restarts.
    class Listener {
    public:
        virtual ~Listener() = default;

        /// Reports progress, from 0 to 1, while a run is replayed or a step is tried out in a hidden run. Return false
        /// to cancel.
        virtual bool onProgress(double /*done*/) { return true; }
        /// Called instead of restarting if retrying the step would overwrite the student's own files or flags.
        virtual void onEditsWouldBeLost() { }
        virtual void onStepRestarting() { }
        /// Called just before the current run is destroyed.
        virtual void onRunEnding() { }
        /// Called before the next run opens. All later events belong to that run.
        virtual void onRunOpening() { }
        /// Called when the new run is ready. A run that was restored by a replay starts out paused.
        virtual void onRunStarted() { }
        /// Called if the run could not be opened or replayed. There is no run afterwards.
        virtual void onRunFailed(const Error& /*error*/) { }
        /// Called if a request could not be carried out.
        virtual void onRequestRejected(const std::string& /*reason*/) { }
        /// Called if a request was carried out differently than the student would expect.
        virtual void onNotice(const std::string& /*text*/) { }
    };

    /// Creates a controller that reports to `listener`, which must outlive the controller.
    explicit LessonController(Listener& listener)
        : m_listener(listener)
    {
    }

    LabMode mode() const;
    /// Returns the current run. Returns nullptr if there is none, or during a replay, when callers must not act on it.
    journal::JournaledSession* run() const { return m_modeOverride == LabMode::Replaying ? nullptr : m_run.get(); }
    /// Returns a snapshot of the run, which must exist. Also works during a replay.
    Snapshot snapshot() const;

    // Each of the following methods ends the previous run.

    void open(const SessionOptions& options);
    /// Takes over a run that the caller has opened with `options`.
    void adopt(std::unique_ptr<journal::JournaledSession> run, const SessionOptions& options);
    /// Replays `journal` up to `until` in a new run.
    void replay(const journal::Journal& journal, const journal::JournalPosition& until, const SessionOptions& options);
    void close();

    // If one of the following methods needs a new run, it only queues the request. processRequests() carries it out.

    /// Runs the solution until the current step passes, restarting the step if necessary.
    void solveStep();
    /// Restarts the current step from a state in which it can be passed. That state is chosen by first trying the
    /// step's solution in a hidden run. If the restart would discard the student's earlier edits, calls
    /// Listener::onEditsWouldBeLost() instead.
    void retryStep();
    /// Restarts the current step after replaying the finished steps with the lab's own solutions.
    void replayFinishedSteps();
    void restartStep(journal::StepRestartMode beginning);
    /// Takes back the last move of a challenge.
    void undoMove() { restartStep(journal::StepRestartMode::UndoLastMove); }
    void skipStep();
    void setLabPauses(bool on);
    /// Sets whether the lab pauses before a timed exercise step until the guide displays that step. Applies to this run
    /// and later runs.
    void setWaitsForReader(bool on);

    /// Sets whether this run and later runs pause for the scenes of a demo (Snapshot::scenes).
    void setPresenting(bool on);
    /// Does what leads to the demo's next scene. The caller lets lab time run first, with RunUntil::Scene. The lab may
    /// pause without a new scene, and the caller then continues again.
    void continueDemo();
    /// Starts the demo again at the zero-based `step`, in a new run.
    void returnDemoTo(int step);

    /// Returns true if a restart is pending that will replace the current run. First polls the automatic step solution,
    /// which may request such a restart. This lets the caller release the old run before calling processRequests().
    bool needsNewRun();
    /// Carries out pending restarts. Call it after each request, and a few times per second.
    void processRequests();

private:
    /// Advances a new run to the point where the student takes over.
    using FastForward = std::function<Status(journal::JournaledSession&, const journal::ReplayProgressCallback&)>;

    /// A pending restart of the step, with the messages to show to the student afterwards.
    struct PendingRestart {
        journal::StepRestartMode beginning = journal::StepRestartMode::ExactReplay;
        std::string notice = {}, error = {};
        std::vector<journal::JournalEntry> edits = {}; ///< Written to the nodes again, but not loaded.
        int earlierStep = -1; ///< If not negative, the lab returns to this step with its own solutions instead.
    };

    void endRun();
    void repeatOpenEdits();
    void startRun(const SessionOptions& options, const FastForward& play = {});
    Status fastForward(const FastForward& play);
    void restartRun(const PendingRestart& pending);

    Listener& m_listener;
    std::unique_ptr<journal::JournaledSession> m_run;
    std::unique_ptr<InputRepeater> m_inputRepeater;
    SessionOptions m_options; ///< The options with which the current run was opened.
    /// The value that mode() returns during a replay or a hidden trial run of the current step. std::nullopt at other
    /// times.
    std::optional<LabMode> m_modeOverride;
    SolutionSupervisor m_solutionSupervisor;
    std::optional<PendingRestart> m_pendingRestart;
    std::uint64_t m_endedRunCount = 0;
    bool m_waitsForReader = false;
    std::optional<DemoStart> m_demoStart; ///< For the next run. std::nullopt unless the lab is being presented.
};

} // namespace halab::lab
