#pragma once

// Resumes a saved run at the step where the student left: replays the `solve` actions of each finished step with the
// student's answers and edits, and restores the points. The session fast-forwards meanwhile.

#include "exercise/exercise.h"
#include "lab/saved_run.h"

namespace halab::lab {

class Runner;
class Solver;

class Resumer {
public:
    /// Prepares to replay the steps of the saved `run`; tick() performs the replay. If a saved step's id no longer
    /// matches the exercise, drops that step and all later steps.
    Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver);

    void tick();
    /// Returns the number of steps still to replay.
    int remainingSteps() const { return static_cast<int>(m_steps.size() - m_nextStep); }
    bool isBusy() const { return remainingSteps() > 0; }
    /// Returns true once the student is back at the saved step and its hints are shown again.
    bool isFinished() const { return m_isFinished; }
    bool isReplayingStep() const { return m_isStepStarted && !m_isFinished; }
    const std::string& note() const { return m_note; } ///< See GuideView::resumeNote.

private:
    void replayStep(const SavedStep& saved);
    void finish();
    std::string describeFiles(const SavedRun& run) const;

    const Exercise& m_exercise;
    Runner& m_runner;
    Solver& m_solver;
    std::vector<SavedStep> m_steps;
    std::vector<std::vector<Action>> m_plan; ///< The actions that replay each of `m_steps`.
    std::size_t m_nextStep = 0;
    std::vector<int> m_hints; ///< Indices of the hints to show again after the replay.
    int m_hintCost = 0;
    std::string m_note;
    bool m_withholdsPoints = false; ///< See SavedRun::hasFailedWithEdits.
    bool m_isStepStarted = false; ///< True once the replay of the saved exercise step at index m_nextStep has started.
    bool m_isFinished = false;
};

} // namespace halab::lab
