#pragma once

// Performs the `setup` actions of lab.yaml before the first step. They create the situation that the student
// investigates.

#include "exercise/exercise.h"
#include "lab/runner/solver.h"

namespace halab::lab {

class ExerciseSetup {
public:
    /// `solver` acts as Actor::ExerciseSetup.
    ExerciseSetup(const Exercise& exercise, Solver& solver)
        : m_actions(exercise.setup)
        , m_solver(solver)
    {
    }

    /// Performs the file and flag changes at the beginning of the setup actions, so that the nodes have them at their
    /// first start.
    Status applyInitialConfiguration();
    /// Starts the remaining actions on the first call, which must come once the lab is ready. Returns true when they
    /// have all succeeded.
    bool pollDone();
    /// Returns true while the setup actions run, so that events can be attributed to them.
    bool isBusy() const { return m_isBusy; }

private:
    std::vector<Action> m_actions; ///< The setup actions, without those that applyInitialConfiguration() has performed.
    Solver& m_solver;
    bool m_hasStarted = false, m_isBusy = false;
};

} // namespace halab::lab
