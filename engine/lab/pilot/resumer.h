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

    /// Prepares to replay the saved steps; tick() performs the replay. Drops all steps from the first id that no longer
    /// matches the exercise. Speeds up the clock if there is anything to replay.
    Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver, World& world);

    void tick();
    /// Returns the number of steps still to replay.
    int remainingSteps() const { return static_cast<int>(m_steps.size() - m_nextStep); }
    bool isBusy() const { return remainingSteps() > 0; }
    /// Returns true once the student is back at the saved step and its hints are shown again.
    bool isFinished() const { return m_isFinished; }
    /// Returns the speed to use when the user asks for `requested`. During the replay, the result is at least
    /// replaySpeed, and the requested speed takes effect afterwards. A request to pause takes effect immediately.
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
    bool m_isStepStarted = false; ///< True once the replay of m_nextStep has started.
    bool m_isFinished = false;
};

} // namespace halab::lab
