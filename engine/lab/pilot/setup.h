#pragma once

// What a lab does before the first step, for the student to find out (`setup` in lab.yaml).

#include "exercise/exercise.h"
#include "lab/runner/solver.h"

namespace halab::lab {

class Setup {
public:
    /// `solver` acts as Actor::Setup.
    Setup(const Exercise& exercise, Solver& solver)
        : m_actions(exercise.setup)
        , m_solver(solver)
    {
    }

    /// Files and flags at the head of the list: the nodes find them at their first start.
    Status layOut();
    /// Does the rest when it is asked first, which is once everything is ready. True when that is done.
    bool isDone();
    /// It is at it: what happens now is its own doing.
    bool isBusy() const { return m_isBusy; }

private:
    std::vector<Action> m_actions; ///< that are still to be done
    Solver& m_solver;
    bool m_hasBegun = false, m_isBusy = false;
};

} // namespace halab::lab
