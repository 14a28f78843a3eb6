#pragma once

// Performs the `setup` actions of lab.yaml before the first step. They create the situation that the student
// investigates.

#include "exercise/exercise.h"
#include "lab/runner/solver.h"

namespace halab::lab {

class ExerciseSetup {
public:
    /// Prepares to run the exercise's setup actions through `solver`, which must act as Actor::Setup.
    ExerciseSetup(const Exercise& exercise, Solver& solver)
        : m_actions(exercise.setup)
        , m_solver(solver)
    {
    }

    /// Applies the setup's leading file and flag changes, so that they are in place when the nodes first start. Stops
    /// at the first action of any other kind.
    Status applyInitialConfiguration();
    /// Returns true once all remaining setup actions have succeeded. The first call starts these actions, so do not
    /// call it before the lab is ready.
    bool pollDone();
    /// Returns true while the setup actions run, so that events can be attributed to them.
    bool isBusy() const { return m_isBusy; }

private:
    std::vector<Action> m_actions; ///< The setup actions, without those that applyInitialConfiguration() has performed.
    Solver& m_solver;
    bool m_hasStarted = false, m_isBusy = false;
};

} // namespace halab::lab
