#pragma once

// Brings somebody who comes back to the step that they had left: does the `solve` of each finished step once more, with
// the student's own answers, and gives the points back. It plays faster; only waiting is sped up.

#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/saved_run.h"

namespace halab::lab {

class Runner;
class Solver;

class Resumer {
public:
    static constexpr double speed = 10;

    /// Steps that the exercise has no more end the run there.
    Resumer(const SavedRun& run, const Exercise& exercise, Runner& runner, Solver& solver, World& world);

    void tick();
    /// Steps that are still to be played.
    int left() const { return static_cast<int>(m_steps.size() - m_next); }
    bool isBusy() const { return left() > 0; }
    /// The student is at the step that was left, with the hints that were shown in it.
    bool isOver() const { return m_isOver; }
    /// What time runs at where somebody asks for `wanted`: steps are played quickly, and then it counts.
    double speedFor(double wanted);

private:
    void begin(const SavedStep& saved);
    void showHints();
    void end();

    const Exercise& m_exercise;
    Runner& m_runner;
    Solver& m_solver;
    World& m_world;
    std::vector<SavedStep> m_steps;
    std::size_t m_next = 0;
    std::vector<int> m_hints; ///< to show then
    int m_hintCost = 0;
    double m_speedBefore = 1;
    bool m_hasBegun = false; ///< the step m_next
    bool m_isOver = false;
};

} // namespace halab::lab
