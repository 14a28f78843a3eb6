#pragma once

// Resumes a saved run at the step where the student left: replays the `solve` actions of each finished step with the
// student's own answers, and restores the points. The clock runs faster meanwhile, which only shortens waits.

#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/saved_run.h"

namespace halab::lab {

class Runner;
class Solver;

class Resumer {
public:
    static constexpr double replaySpeed = 10;

    /// Prepares to replay the steps of the saved `run`; tick() performs the replay. If a saved step's id no longer
    /// matches the exercise, drops that step and all later steps. Speeds up the lab's clock if there is anything to
    /// replay.
    Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver, World& world);

    void tick();
    /// Returns the number of steps still to replay.
    int remainingSteps() const { return static_cast<int>(m_steps.size() - m_nextStep); }
    bool isBusy() const { return remainingSteps() > 0; }
    /// Returns true once the student is back at the saved step and its hints are shown again.
    bool isFinished() const { return m_isFinished; }
    /// Returns the lab speed to apply when the user asks for `requested`. While the finished steps of a saved run are
    /// replayed, the result is at least replaySpeed. The requested speed then takes effect after the replay. A request
    /// to pause takes effect immediately.
    double speedFor(double requested);

private:
    void replayStep(const SavedStep& saved);
    void showHints();
    void finish();

    const Exercise& m_exercise;
    Runner& m_runner;
    Solver& m_solver;
    World& m_world;
    std::vector<SavedStep> m_steps;
    std::size_t m_nextStep = 0;
    std::vector<int> m_hints; ///< Indices of the hints to show again after the replay.
    int m_hintCost = 0;
    double m_speedToRestore = 1;
    bool m_isStepStarted = false; ///< True once the replay of the saved exercise step at index m_nextStep has started.
    bool m_isFinished = false;
};

} // namespace halab::lab
