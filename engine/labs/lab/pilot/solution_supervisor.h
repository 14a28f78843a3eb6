#pragma once

// Runs the current step's solution until the step passes, regardless of the student's earlier actions. If the step must
// be restarted, the supervisor asks the LessonController for a new run.

#include "lab/journal/step_restart.h"

#include <optional>
#include <string>

namespace halab::lab {

class SolutionSupervisor {
public:
    /// Requests the solution of the current step. Has no effect while a step is being solved.
    void begin();
    bool isBusy() const { return m_state != State::Idle; }

    /// Continues solving the current step automatically. If the caller must restart the step, returns how to restart
    /// it; otherwise returns std::nullopt. Call this function between events: after begin(), for each new run, and
    /// periodically.
    std::optional<journal::StepRestartMode> poll(journal::JournaledSession& run);
    /// Returns the reason why the supervisor gave up, and clears it. Returns an empty string if it has not given up.
    /// Giving up also restarts the step.
    std::string takeError();

private:
    enum class State { Idle, Requested, WaitingToStart, Running };

    void start(journal::JournaledSession& run);
    /// Returns how to restart the step for the next attempt at solving it automatically. If all restart modes have been
    /// tried, gives up: stores an error with `reason`, and returns ExactReplay to reset the step for the student.
    std::optional<journal::StepRestartMode> requestRestart(const std::string& reason);
    std::string failureReason(journal::JournaledSession& run) const;

    State m_state = State::Idle;
    int m_step = -1;
    std::size_t m_restartCount = 0; ///< How many times the exercise step being solved (m_step) has been restarted.
    Time m_deadline = zeroTime; ///< The solution counts as failed after this time.
    std::string m_error;
};

} // namespace halab::lab
