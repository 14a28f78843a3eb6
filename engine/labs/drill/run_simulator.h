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
    /// Returns true if the failures of `run` may end, given the result so far.
    using EndCondition = std::function<bool(const DrillRun& run, const RunResult& result)>;
    /// Decides how long the failures of a run last. An empty condition keeps the plan.
    struct EndConditions {
        EndCondition onTime = {}; ///< Asked when the failures are due to end. If it is false, they last another minute.
        EndCondition early = {}; ///< Asked once a minute before that, if the Alertmanagers have nothing left to do.
    };

    /// Starts the simulated cluster of `scenario`, which must outlive the simulator. `listener` receives every trace
    /// event.
    explicit RunSimulator(const Scenario& scenario, const Trace::Subscriber& listener = {});

    /// Returns an error if a node failed to start.
    const Status& startStatus() const { return m_startStatus; }
    /// Advances the simulation to `time`, performing the actions scheduled before it.
    void runUntil(const DrillRun& run, Duration time);
    /// Does the same, but returns an error as soon as `isCancelled` returns true. `isCancelled` may be empty.
    Status runUnlessCancelled(const DrillRun& run, Duration time, const std::function<bool()>& isCancelled);
    /// Simulates up to 30 more seconds of `run`, and returns true once the run has ended. `conditions` may move the end
    /// of its failures, and with it the end of the run.
    bool advance(DrillRun& run, const EndConditions& conditions);
    const RunResult& result() { return m_recorder.result(); }

private:
    /// Applies Scenario::readMetrics to the running servers.
    void hideUnreadMetrics();
    /// Returns true if each Alertmanager that has a process keeps receiving each test alert, and has either silenced it
    /// or logged its notification. Without a further failure, none of them then sends more than a reminder.
    bool areAlertmanagersSettled();

    const Scenario& m_scenario;
    RunRecorder m_recorder;
    lab::HeadlessCluster m_stage; ///< The simulated cluster. Declared after m_recorder, which its listeners write to.
    Status m_startStatus;
    Duration m_elapsed{};
};

} // namespace halab::drill
