#include "lab/live/drill_recording.h"

#include "cluster/design/lab_text.h"
#include "drill/run_simulator.h"
#include "drill/scheduled_actions.h"
#include "lab/recording/recording.h"
#include "lab/runner/drill_action_runner.h"
#include "lab/session.h"
#include "lab/silence_request.h"

#include <algorithm>
#include <memory>

namespace halab::lab {

namespace {

constexpr Duration simulatedTimePerStep = std::chrono::seconds{5};

/// Replays one drill run in a lab session, in order to record it.
class DrillReplay {
public:
    DrillReplay(const drill::Scenario& scenario, const drill::DrillRun& run, const std::string& title)
        : m_actions(drill::scheduleActions(scenario, run))
        , m_runDuration(run.end)
    {
        m_lab.id = labIdFromTitle(title);
        m_lab.seed = scenario.seed;
        m_lab.files = generateLabFiles(
            {.title = title, .timingsYaml = {}, .notes = scenario.assumptions, .site = scenario.cluster.site},
            scenario.cluster.nodes);
    }

    /// Replays the scripted trial of `trialLab`, which comes from makeTrialExercise().
    DrillReplay(const Exercise& trialLab, const drill::DrillRun& run, const std::string& title)
        : m_script(trialLab.steps.front().solve)
        , m_runDuration(run.end)
    {
        Action waitUntilReady;
        waitUntilReady.duration = run.failureStart;
        m_script.insert(m_script.begin(), waitUntilReady);
        m_lab.id = labIdFromTitle(title);
        m_lab.seed = trialLab.seed;
        m_lab.files =
            generateLabFiles({.title = title, .timingsYaml = {}, .notes = {}, .site = trialLab.site}, trialLab.nodes);
    }

    /// Simulates the next time slice of the drill run that is being recorded. Returns std::nullopt if more calls are
    /// needed. Otherwise returns the finished recording or an error.
    std::optional<Result<std::string>> advance()
    {
        if (!m_session) {
            HALAB_TRY(openSession());
            return std::nullopt;
        }
        const Duration now = m_session->world().now() - m_session->startedAt();
        if (now >= m_runDuration)
            return m_session->recording({});
        for (; m_nextAction < m_actions.size() && m_actions[m_nextAction].at <= now; ++m_nextAction)
            perform(m_actions[m_nextAction]);
        const Duration until =
            m_nextAction < m_actions.size() ? std::min(m_actions[m_nextAction].at, m_runDuration) : m_runDuration;
        m_session->world().runUntil([] { return false; }, std::min(until - now, simulatedTimePerStep));
        return std::nullopt;
    }

private:
    Status openSession()
    {
        auto exercise = exerciseOf(m_lab);
        HALAB_TRY(exercise);
        exercise->forks.emplace_back().actions = m_script;
        auto session = Session::open(
            {.runtime = "simulated", .seed = m_lab.seed, .headless = true, .records = true}, std::move(*exercise));
        HALAB_TRY(session);
        m_session = std::move(*session);
        return m_script.empty() ? Status() : m_session->tryFork(0);
    }

    void perform(const drill::ScheduledAction& action)
    {
        if (action.silenceJson.empty())
            return (void)m_session->perform(action.command, Actor::Lab); // errors are ignored, as in the drill
        m_session->request(action.command.node, makeJsonPost(drill::silencesPath, action.silenceJson),
            simulatedTimePerStep, [](const Result<http::Response>& /*response*/) {});
    }

    std::vector<drill::ScheduledAction> m_actions;
    std::vector<Action> m_script;
    std::size_t m_nextAction = 0;
    Duration m_runDuration;
    RecordedLab m_lab;
    std::unique_ptr<Session> m_session;
};

/// Simulates a finding's run with all test alerts and with only its own, and then records one of the two.
class FindingReplay {
public:
    FindingReplay(const drill::Scenario& scenario, drill::DrillFinding finding)
        : m_finding(std::move(finding))
        , m_scenarios{scenario, drill::withOnlyAlert(scenario, m_finding.alertIndex)}
    {
    }

    std::optional<Result<std::string>> advance()
    {
        if (m_replay)
            return m_replay->advance();
        if (!m_simulator)
            m_simulator = std::make_unique<drill::RunSimulator>(m_scenarios.at(m_outcomes.size()));
        HALAB_TRY(m_simulator->startStatus());
        if (!m_simulator->advance(m_finding.run, {}))
            return std::nullopt;
        auto& outcome = m_outcomes.emplace_back();
        for (const auto& sent : m_simulator->result().notifications)
            if (sent.alertIndex == m_finding.alertIndex && sent.receiver == m_finding.receiver &&
                !sent.receiverNode.empty())
                outcome.push_back(sent.firing > 0);
        m_simulator.reset();
        if (m_outcomes.size() == m_scenarios.size())
            m_replay = std::make_unique<DrillReplay>(
                m_scenarios[m_outcomes[0] == m_outcomes[1] ? 1 : 0], m_finding.run, m_finding.headline);
        return std::nullopt;
    }

private:
    drill::DrillFinding m_finding;
    std::array<drill::Scenario, 2> m_scenarios;
    std::vector<std::vector<bool>> m_outcomes; ///< For each scenario, whether each delivered notification was firing.
    std::unique_ptr<drill::RunSimulator> m_simulator;
    std::unique_ptr<DrillReplay> m_replay;
};

} // namespace

RecordingSteps beginRecording(const drill::Scenario& scenario, const drill::DrillFinding& finding)
{
    return [replay = std::make_shared<FindingReplay>(scenario, finding)] { return replay->advance(); };
}

RecordingSteps beginRecording(const TrialReplay& trial)
{
    if (trial.scenario)
        return beginRecording(*trial.scenario, trial.finding);
    const auto replay = std::make_shared<DrillReplay>(*trial.scriptedLab, trial.finding.run, trial.finding.headline);
    return [replay] { return replay->advance(); };
}

Result<std::string> recordRun(const drill::Scenario& scenario, const drill::DrillRun& run, const std::string& title)
{
    DrillReplay replay(scenario, run, title);
    for (;;)
        if (auto bytes = replay.advance())
            return std::move(*bytes);
}

} // namespace halab::lab
