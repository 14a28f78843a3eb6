#pragma once

// Runs a “What if” fork, or one value of a slider, in a separate simulated lab, so it cannot affect the student's run.
// The preceding steps are completed with the lab's solutions.

#include "exercise/snapshot.h"
#include "lab/loading/variation.h"
#include "lab/session.h"

#include <memory>

namespace halab::lab {

struct VariationResult {
    /// All trace events of the run, including those of the exercise steps before the “What if” scenario.
    std::vector<Event> events;
    std::vector<SnapshotPtr> frames; ///< Snapshots of the lab, from the variation's first action to the end of the run.
    TopologyDisplayOptions diagram;
    std::string summary; ///< The run's outcome in one line, such as "2 notifications in 20.0 s".
    /// Display text that lists the arrival times of the notifications. Empty if no notification arrived.
    std::string details;
};

class VariationRun {
public:
    static constexpr std::size_t eventsMax = 100'000, framesMax = 200;

    static Result<std::unique_ptr<VariationRun>> open(const Variation& variation);
    /// Runs the whole variation at once.
    static Result<VariationResult> runToEnd(const Variation& variation);

    /// Runs a short slice of lab time, so that the caller can do other work in between. Returns true when the run is
    /// finished.
    Result<bool> advance();
    /// Moves the result out. Call it once, after advance() has returned true.
    VariationResult takeResult();

private:
    VariationRun() = default;

    Status advanceToFork();
    void captureFrame() { m_result.frames.push_back(std::make_shared<const Snapshot>(m_session->snapshot())); }

    VariationResult m_result;
    /// The lab session that runs the “What if” scenario. It writes its events into m_result.
    std::unique_ptr<Session> m_session;
    /// How long the simulation keeps running after an action, so that the action's effects can appear.
    Duration m_settleTime{};
    Time m_end = zeroTime; ///< When the run ends. It is zeroTime until the actions of the what-if scenario start.
    int m_lastStartedStep = -1; ///< Index of the last step whose solution was started, or -1.
};

} // namespace halab::lab
