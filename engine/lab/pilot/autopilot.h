#pragma once

// All that the lab does by itself within one run: its setup before the first step, the finished steps of a student who
// comes back, a step's solution, and what a step's button plays. The session owns it.

#include "lab/pilot/resumer.h"
#include "lab/pilot/setup.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"
#include "lab/session.h"

#include <functional>
#include <string>

namespace halab::lab {

class Autopilot {
public:
    /// All of these have to outlive it.
    Autopilot(Session& session, Runner& runner, Clock& clock, const Solver::Resolve& resolve, const SavedRun& resume);
    Autopilot(const Autopilot&) = delete;
    Autopilot& operator=(const Autopilot&) = delete;

    /// Student, Solving or Resuming. The other modes replace the run or lie beside it: see pilot.h.
    LabMode mode() const;
    /// Call whenever the checks have looked.
    void tick();
    /// Adds what it is doing to the Runner's view.
    void describe(GuideView& guide) const;

    Setup& setup() { return m_setup; }
    Resumer& resumer() { return m_resumer; }
    /// Is told of each question before a solution answers it.
    void setBeforeAnswer(std::function<void(const std::string& question)> tell);
    /// The student has saved this node's silences to a file. A solution may have to import them later.
    void noteSavedSilences(const std::string& node);

    // As the functions of Session.
    Status solveStep();
    Status play();
    Status tryFork(std::size_t index);
    bool isSolving() const { return m_solver.isBusy() || m_solvedNext >= 0; }
    std::string solveError() const;

private:
    void beginSolving();

    const Exercise& m_exercise;
    Runner& m_runner;
    Solver m_preparer, m_player, m_solver; ///< each may act while another one waits
    Setup m_setup;
    Resumer m_resumer;
    int m_solved = -1; ///< the step that m_solver has begun last
    int m_solvedNext = -1; ///< that it does when it has ended
};

} // namespace halab::lab
