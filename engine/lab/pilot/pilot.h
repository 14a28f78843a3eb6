#pragma once

// Who drives a lab: the student, or the lab itself. A step that begins again does so in a new run, so the Pilot owns
// the run and replaces it. The window, `halab run` and the tests ask it, and hear what came of that as its Listener.
//
// Call it on the lab's thread, between two events.

#include "lab/journal/again.h"
#include "lab/pilot/solving.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace halab::lab {

class Pilot {
public:
    /// In the order in which they come when a step begins again.
    class Listener {
    public:
        virtual ~Listener() = default;

        /// How far the lab is while it is Rehearsing or Repeating, from 0 to 1. False ends that.
        virtual bool goesOn(double /*done*/) { return true; }
        /// Nothing has happened: to try the step again would replace the student's own files or flags.
        virtual void editsAreAtStake() { }
        virtual void stepBeginsAgain() { }
        /// It is still there.
        virtual void runEnds() { }
        /// The events from now on are those of the next run.
        virtual void runOpens() { }
        /// Time stands still if it was played to here.
        virtual void runBegins() { }
        /// There is no run now.
        virtual void runFailed(const Error& /*error*/) { }
        /// What was asked for could not be done.
        virtual void declined(const std::string& /*why*/) { }
        /// It was done, but in another way than the student expects.
        virtual void noticed(const std::string& /*text*/) { }
    };

    /// `listener` has to outlive it.
    explicit Pilot(Listener& listener)
        : m_listener(listener)
    {
    }

    LabMode mode() const;
    /// Null while there is none, and while the lab is Repeating: nobody may act in it then.
    journal::JournaledSession* run() const { return m_unseen == LabMode::Repeating ? nullptr : m_run.get(); }
    /// Of a run that is there or is being repeated.
    Snapshot snapshot() const;

    // Each of these ends the run before it.

    void open(const SessionOptions& options);
    /// Goes on with a run that somebody else has opened with these options.
    void adopt(std::unique_ptr<journal::JournaledSession> run, const SessionOptions& options);
    /// The run of a journal as far as `until`. With a `fork` (≥ 0), that is tried there, and the run goes on to `end`.
    void repeat(const journal::Journal& journal, const journal::Place& until, int fork, const journal::Place& end,
        const SessionOptions& options);
    /// A simulated lab that is solved by its own solution, from the first step to the last.
    void openSolved(const SessionOptions& options);
    void close();

    // These only ask. attend() does what needs another run.

    /// The lab does the current step until it has passed, from its beginning where something is in the way.
    void solveStep();
    /// The current step begins again so that it can be passed, which is rehearsed first.
    void tryStepAgain();
    /// The current step begins again after the lab's own solutions of the finished ones.
    void replayFinishedSteps();
    void beginStepAgain(journal::Beginning beginning);
    void skipStep();
    void setLabPauses(bool on);
    void setWaitsForReader(bool on); ///< in this run and the next ones

    /// Looks after a solution. True if the run has to be replaced: for a caller who must let go of it before attend().
    bool needsNewRun();
    /// Call after asking for something, and then a few times a second.
    void attend();

private:
    using Play = std::function<Status(journal::JournaledSession&, const journal::GoOn&)>;

    /// A step that is to begin again, and what the student is told once it has.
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
    SessionOptions m_options; ///< of m_run
    std::optional<LabMode> m_unseen; ///< Rehearsing or Repeating, while a call of this class does that
    Solving m_solving;
    std::optional<Restart> m_restart;
    std::uint64_t m_runsEnded = 0;
    bool m_waitsForReader = false;
};

} // namespace halab::lab
