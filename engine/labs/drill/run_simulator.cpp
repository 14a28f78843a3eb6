#include "drill/run_simulator.h"

#include "alertmanager/server.h"
#include "drill/scheduled_actions.h"
#include "prometheus/server.h"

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
    hideUnreadMetrics();
}

void RunSimulator::hideUnreadMetrics()
{
    for (const lab::Fleet::NodeSlot& slot : m_stage.fleet().slots())
        if (slot.node && !m_scenario.readMetrics.empty()) {
            alertmanager::exposeOnlyMetrics(*slot.node, m_scenario.readMetrics);
            prometheus::exposeOnlyMetrics(*slot.node, m_scenario.readMetrics);
        }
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
        hideUnreadMetrics();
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

bool RunSimulator::areAlertmanagersSettled()
{
    const Time now = m_stage.now();
    const auto isSettled = [&](const model::HeldAlert& alert) {
        const bool isRefreshed = now - alert.expiry.start < alert.expiry.end - now;
        return isRefreshed && !alert.isResolved && (alert.isSilenced || alert.hasLogEntry) &&
            alert.phase < model::AlertPhase::PeerWait;
    };
    for (const lab::Fleet::NodeSlot& slot : m_stage.fleet().slots()) {
        const auto held = slot.node
            ? alertmanager::heldAlertsOf(*slot.node, SimulatedOptions().start, slot.skew, RunRecorder::notificationsMax)
            : std::nullopt;
        for (std::size_t i = 0; held && i < m_scenario.alerts.size(); ++i) {
            const auto alert = std::ranges::find(*held, m_scenario.alerts[i].labels, &model::HeldAlert::labels);
            if (alert == held->end() ? m_scenario.alerts[i].role != DrillTestAlert::Role::LongHold : !isSettled(*alert))
                return false;
        }
    }
    return true;
}

bool RunSimulator::advance(DrillRun& run, const EndConditions& conditions)
{
    constexpr Duration slice = std::chrono::seconds{30}, minute = std::chrono::minutes{1};
    const auto moveEnd = [](DrillRun& moved, Duration offset) {
        moved.failureEnd += offset;
        moved.end += offset;
    };
    const bool isBeforeFailureEnd = m_elapsed < run.failureEnd;
    // Counting the minutes back from the planned end keeps its place in the cycles of scrapes and resends.
    const Duration checkpoint = conditions.early && isBeforeFailureEnd
        ? run.failureEnd - (run.failureEnd - m_elapsed - Duration{1}) / minute * minute
        : run.failureEnd;
    runUntil(run, std::min(m_elapsed + slice, isBeforeFailureEnd ? checkpoint : run.end));
    if (isBeforeFailureEnd && m_elapsed == run.failureEnd) {
        if (conditions.onTime && !conditions.onTime(run, result()))
            moveEnd(run, minute);
    } else if (m_elapsed == checkpoint && m_elapsed > run.failureStart && areAlertmanagersSettled()) {
        DrillRun shortened = run;
        moveEnd(shortened, m_elapsed - run.failureEnd);
        if (conditions.early(shortened, result()))
            run = std::move(shortened);
    }
    m_recorder.result().failureEnd = run.failureEnd;
    m_recorder.result().end = run.end;
    return m_elapsed >= run.end;
}

} // namespace halab::drill
