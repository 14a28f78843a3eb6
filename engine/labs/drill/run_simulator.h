#pragma once

// Executes one drill run in its own simulated world. The result depends only on the scenario and the run, not on the
// size of the time steps.

#include "cluster/nodes/headless_cluster.h"
#include "drill/run_result.h"
#include "drill/scenario.h"

#include <functional>

namespace halab::drill {

class RunSimulator {
public:
    /// Callback that is called when the injected failures are due to end. Return true to keep them in place for one
    /// more minute.
    using ShouldExtend = std::function<bool(const DrillRun& run, const RunResult& result)>;

    /// Starts the simulated cluster of `scenario`, which must outlive the simulator. `listener` receives every trace
    /// event.
    explicit RunSimulator(const Scenario& scenario, const Trace::Subscriber& listener = {});

    /// Returns an error if a node failed to start.
    const Status& startStatus() const { return m_startStatus; }
    /// Advances the simulation to `time`, performing the actions scheduled before it.
    void runUntil(const DrillRun& run, Duration time);
    /// Does the same, but returns an error as soon as `isCancelled` returns true. `isCancelled` may be empty.
    Status runUnlessCancelled(const DrillRun& run, Duration time, const std::function<bool()>& isCancelled);
    /// Simulates up to 30 more seconds of `run`, and returns true once the run has ended. When the injected failures
    /// are due to end, calls `shouldExtend`. If that returns true, both the failures and the run are extended by a
    /// minute.
    bool advance(DrillRun& run, const ShouldExtend& shouldExtend);
    const RunResult& result() { return m_recorder.result(); }

private:
    const Scenario& m_scenario;
    RunRecorder m_recorder;
    lab::HeadlessCluster m_stage; ///< The simulated cluster. Declared after m_recorder, which its listeners write to.
    Status m_startStatus;
    Duration m_elapsed{};
};

} // namespace halab::drill
