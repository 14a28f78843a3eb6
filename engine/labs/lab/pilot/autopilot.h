#pragma once

// Performs everything that the lab does automatically within one run: the setup before the first step, the replay of
// finished steps on resume, a step's solution, and the actions behind a step's button. Owned by the session.

#include "lab/pilot/exercise_setup.h"
#include "lab/pilot/resumer.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"
#include "lab/session.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace halab::lab {

struct DrillTrials;

class Autopilot {
public:
    /// Creates the autopilot, which performs the session's automatic actions, such as setup and step solutions. All
    /// arguments must outlive the autopilot.
    Autopilot(Session& session, Runner& runner, Clock& clock, const Solver::Resolve& resolve, const SavedRun& resume);
    Autopilot(const Autopilot&) = delete;
    Autopilot& operator=(const Autopilot&) = delete;

    /// Returns who is driving the lab: LabMode::Student, Solving, Preparing or Resuming. The other modes involve a
    /// second run, which LessonController manages.
    LabMode mode() const;
    /// Advances any automatic activity, such as solving a step or resuming a saved run. Call it after each evaluation
    /// of the exercise's checks.
    void tick();
    /// Adds the autopilot's mode, progress and errors to the Runner's guide view.
    void fillGuideView(GuideView& guide) const;

    ExerciseSetup& setup() { return m_setup; }
    Resumer& resumer() { return m_resumer; }
    /// Sets a callback that is called shortly before each action of a solution or of a step's button.
    void setBeforeAction(const std::function<void(const Action&)>& callback);
    /// Sets what begins a try of an incident, and what gives a check's drill the state of that try.
    void setTryHooks(
        std::function<void(std::function<void()> done)> begin, std::function<DrillWish(DrillWish)> adaptDrill);
    /// Called when the student saves this node's silences to a file. Stores a copy, which a solution may need to import
    /// later.
    void noteSavedSilences(const std::string& node);

    // These implement the Session methods of the same names.
    Status solveStep();
    Status play();
    Status tryFork(std::size_t index);
    bool isSolving() const { return m_solver.isBusy() || m_queuedStep >= 0; }
    std::string solveError() const;
    /// Returns true while a solution or the actions of a step's button are running.
    bool isActing() const { return isSolving() || m_playSolver.isBusy(); }

private:
    void beginSolving();
    void updatePreparation();
    void updateDrills();

    const Exercise& m_exercise;
    Runner& m_runner;
    /// The executors of scripted actions. m_setupSolver runs the lab's setup, m_playSolver runs a step's `play`
    /// actions, and m_solver runs a step's solution. They are separate so that one can act while another waits.
    Solver m_setupSolver, m_playSolver, m_solver;
    Solver m_preparationSolver;
    Solver m_drillSolver; ///< Runs the drills that checks need.
    std::map<int, std::shared_ptr<const DrillTrials>> m_trialsByStep;
    std::function<DrillWish(DrillWish)> m_adaptDrill;
    const Step* m_playedStep = nullptr; ///< The step whose button was pressed last.
    EventId m_lastDrillEnd = 0;
    int m_stepAtLastTick = -1;
    ExerciseSetup m_setup;
    Resumer m_resumer;
    int m_lastStartedStep = -1; ///< Index of the step that m_solver started last, or -1.
    int m_queuedStep = -1; ///< Index of the step to solve once it is prepared and m_solver is idle, or -1.
    int m_preparedStep = -1; ///< Index of the step whose preparation has begun last, or -1.
};

} // namespace halab::lab
