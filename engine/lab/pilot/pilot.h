#pragma once

// Controls who drives a lab: the student or the lab itself. Restarting a step needs a new run, so the LessonController
// owns the run and replaces it. The GUI, `halab run` and the tests send it requests and receive the results through a
// Listener.
//
// Call it on the lab's thread, between events.

#include "lab/journal/again.h"
#include "lab/pilot/solving.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace halab::lab {

class Pilot {
public:
    /// Receives the controller's notifications. They are declared in the order in which they occur when a step
    /// restarts.
    class Listener {
    public:
        virtual ~Listener() = default;

        /// Reports the progress of a rehearsal or replay, from 0 to 1. Return false to cancel.
        virtual bool goesOn(double /*done*/) { return true; }
        /// Called instead of restarting if retrying the step would overwrite the student's own files or flags.
        virtual void editsAreAtStake() { }
        virtual void stepBeginsAgain() { }
        /// Called just before the current run is destroyed.
        virtual void runEnds() { }
        /// Called before the next run opens. All later events belong to that run.
        virtual void runOpens() { }
        /// Called when the new run is ready. It is paused if it was replayed to this point.
        virtual void runBegins() { }
        /// Called if the run could not be opened or replayed. There is no run afterwards.
        virtual void runFailed(const Error& /*error*/) { }
        /// Called if a request could not be carried out.
        virtual void declined(const std::string& /*why*/) { }
        /// Called if a request was carried out differently than the student would expect.
        virtual void noticed(const std::string& /*text*/) { }
    };

    /// `listener` must outlive the controller.
    explicit Pilot(Listener& listener)
        : m_listener(listener)
    {
    }

    LabMode mode() const;
    /// Returns the current run. Returns nullptr if there is none, or during a replay, when callers must not act on it.
    journal::JournaledSession* run() const { return m_unseen == LabMode::Repeating ? nullptr : m_run.get(); }
    /// Returns a snapshot of the run, which must exist. Also works during a replay.
    Snapshot snapshot() const;

    // Each of the following methods ends the previous run.

    void open(const SessionOptions& options);
    /// Takes over a run that the caller has opened with `options`.
    void adopt(std::unique_ptr<journal::JournaledSession> run, const SessionOptions& options);
    /// Replays `journal` up to `until` in a new run. If `fork` ≥ 0, plays that fork there and continues to `end`.
    void repeat(const journal::Journal& journal, const journal::Place& until, int fork, const journal::Place& end,
        const SessionOptions& options);
    /// Opens a simulated lab and runs its solution from the first step to the last.
    void openSolved(const SessionOptions& options);
    void close();

    // The following methods only queue a request if it needs a new run; processRequests() carries it out.

    /// Runs the solution until the current step passes, restarting the step if necessary.
    void solveStep();
    /// Restarts the current step from a state in which it can be passed, as determined by a rehearsal.
    void tryStepAgain();
    /// Restarts the current step after replaying the finished steps with the lab's own solutions.
    void replayFinishedSteps();
    void beginStepAgain(journal::Beginning beginning);
    void skipStep();
    void setLabPauses(bool on);
    /// Sets whether the lab pauses before a time-dependent step until it is displayed, in this and later runs.
    void setWaitsForReader(bool on);

    /// Polls a running solution and returns true if the run must be replaced. It lets a caller release the run before
    /// processRequests().
    bool needsNewRun();
    /// Carries out pending restarts. Call it after each request, and a few times per second.
    void attend();

private:
    /// Advances a new run to the point where the student takes over.
    using Play = std::function<Status(journal::JournaledSession&, const journal::GoOn&)>;

    /// A pending restart of the step, with the messages to show to the student afterwards.
    struct Restart {
        journal::Beginning beginning = journal::Beginning::AsItWas;
        std::string notice = {}, error = {};
    };

    void endRun();
    void start(const SessionOptions& options, const Play& play = {});
    Status playUnseen(const Play& play);
    void restart(journal::Beginning beginning);

    Listener& m_listener;
    std::unique_ptr<journal::JournaledSession> m_run;
    SessionOptions m_options; ///< The options of m_run.
    std::optional<LabMode> m_unseen; ///< Set while a rehearsal or replay is in progress; overrides mode().
    Solving m_solving;
    std::optional<Restart> m_restart;
    std::uint64_t m_runsEnded = 0;
    bool m_waitsForReader = false;
};

} // namespace halab::lab
