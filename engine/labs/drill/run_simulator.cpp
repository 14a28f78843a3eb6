#include "drill/run_simulator.h"

#include "drill/scheduled_actions.h"

#include <algorithm>

namespace halab::drill {

RunSimulator::RunSimulator(const Scenario& scenario, const Trace::Subscriber& listener)
    : m_scenario(scenario)
    , m_stage(scenario.cluster.nodes, scenario.cluster.site, scenario.seed)
{
    for (const std::string_view kind : RunRecorder::eventKinds())
        m_stage.subscribe(kind, [this](const Event& event) { m_recorder.onEvent(event); });
    if (listener)
        m_stage.subscribe({}, listener);
    m_startStatus = m_stage.start();
}

void RunSimulator::runUntil(const DrillRun& run, Duration time)
{
    const auto advanceClockTo = [this](Duration at) {
        if (const Duration remaining = SimulatedOptions().start + at - m_stage.now(); remaining > Duration{})
            m_stage.advanceTime(remaining);
    };
    for (const ScheduledAction& action : scheduleActions(m_scenario, run)) {
        if (action.at < m_elapsed || action.at >= time)
            continue;
        advanceClockTo(action.at);
        if (action.silenceJson.empty())
            (void)m_stage.applyFault(action.command); // in a pair, the other failure may have done this already
        else
            m_stage.post(action.command.node, silencesPath, action.silenceJson);
    }
    advanceClockTo(time);
    m_elapsed = std::max(m_elapsed, time);
}

Status RunSimulator::runUnlessCancelled(const DrillRun& run, Duration time, const std::function<bool()>& isCancelled)
{
    constexpr Duration slice = std::chrono::seconds{5};
    while (m_elapsed < time) {
        if (isCancelled && isCancelled())
            return fail(ErrorKind::Canceled, "the simulation was cancelled");
        runUntil(run, std::min(m_elapsed + slice, time));
    }
    return {};
}

bool RunSimulator::advance(DrillRun& run, const ShouldExtend& shouldExtend)
{
    constexpr Duration slice = std::chrono::seconds{30}, extension = std::chrono::minutes{1};
    const bool isBeforeFailureEnd = m_elapsed < run.failureEnd;
    runUntil(run, std::min(m_elapsed + slice, isBeforeFailureEnd ? run.failureEnd : run.end));
    if (isBeforeFailureEnd && m_elapsed == run.failureEnd && shouldExtend && shouldExtend(run, result())) {
        run.failureEnd += extension;
        run.end += extension;
    }
    m_recorder.result().failureEnd = run.failureEnd;
    m_recorder.result().end = run.end;
    return m_elapsed >= run.end;
}

} // namespace halab::drill
