#include "lab/runner/scripted_trial_run.h"

#include "base/i18n.h"
#include "lab/loading/trial_clones.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace {

constexpr Duration trialTimeSlice = std::chrono::seconds{3};
constexpr std::chrono::minutes trialStartupMax{5}, trialTimeMax{30};

} // namespace

Exercise makeTrialExercise(const Exercise& exercise, const ScriptedTrial& trial)
{
    Exercise out = withTrialClones(exercise, trial);
    out.runtimes = {"simulated"};
    out.steps = {trial.step};
    out.setup.clear(); // it would plant the repaired fault again
    out.incident.reset();
    out.forks.clear();
    out.invariants.clear();
    out.narration.clear();
    for (NodeSpec& node : out.nodes) {
        if (node.kind == NodeKind::Prometheus && trial.walReplay > Duration::zero())
            node.replay = trial.walReplay;
        if (std::ranges::count(trial.omitted, node.name) + std::ranges::count(trial.omitted, node.machine) > 0)
            node.start = false;
    }
    if (trial.state) {
        out.ready.clear();
        std::ranges::copy_if(*trial.state, std::back_inserter(out.setup), [&](const Action& action) {
            const auto* node = out.node(action.kind == Action::Kind::Fault ? action.command.node : action.node);
            return node == nullptr || node->start;
        });
    }
    return out;
}

ScriptedTrialRun::ScriptedTrialRun(const Exercise& exercise, const std::optional<PagerPromises>& outages)
    : m_session(Session::open({.runtime = "simulated", .headless = true, .solveCounts = true}, exercise))
{
    if (m_session && outages)
        m_outages.emplace(**m_session, *outages);
}

std::string ScriptedTrialRun::describeFailedCheck() const
{
    const auto guide = (*m_session)->runner().view();
    for (const auto& check : guide.steps.front().checks)
        if (check.verdict == ExerciseVerdict::Fail && !check.text.empty())
            return check.text;
    return I18n::tr("This drill failed.");
}

std::optional<ScriptedTrialResult> ScriptedTrialRun::advance()
{
    if (!m_session)
        return ScriptedTrialResult{.finding = m_session.error().message};
    Session& session = **m_session;
    const Runner& runner = session.runner();
    const auto canStartActions = [&] { return !m_actionsStart && runner.step() != nullptr; };
    const auto hasEnded = [&] { return !m_outages && (runner.hasFailed() || runner.isFinished()); };
    session.world().runUntil([&] { return canStartActions() || hasEnded(); }, trialTimeSlice);
    const Duration now = session.world().now() - session.startedAt();
    const auto endWith = [&](std::string finding) {
        return ScriptedTrialResult{.finding = std::move(finding),
            .actionsStart = m_actionsStart.value_or(Duration::zero()),
            .end = now,
            .chosenActions = m_outages ? m_outages->actions() : std::vector<Action>()};
    };
    if (m_outages && runner.isReady()) {
        m_actionsStart = m_actionsStart.value_or(now);
        return m_outages->advance().transform(endWith);
    }
    if (runner.hasFailed())
        return endWith(describeFailedCheck());
    if (runner.isFinished())
        return endWith({});
    if (canStartActions()) {
        m_actionsStart = now;
        if (const auto started = session.solveStep(); !started)
            return endWith(started.error().message);
    }
    if (!session.solveError().empty())
        return endWith(session.solveError());
    if (!m_actionsStart && now > trialStartupMax)
        return endWith(formatText(I18n::tr("The copy of your cluster was not ready after %1 minutes."),
            {std::to_string(trialStartupMax.count())}));
    if (now > trialTimeMax)
        return endWith(
            formatText(I18n::tr("This drill had no result after %1 minutes."), {std::to_string(trialTimeMax.count())}));
    return std::nullopt;
}

} // namespace halab::lab
