#include "lab/pilot/autopilot.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "lab/runner/drill_action_runner.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::lab {

Autopilot::Autopilot(
    Session& session, Runner& runner, Clock& clock, const Solver::Resolve& resolve, const SavedRun& resume)
    : m_exercise(session.exercise())
    , m_runner(runner)
    , m_setupSolver(session, runner, clock, resolve, Actor::Setup)
    // In a lab with a setup, a button must not reveal what the student has to find out.
    , m_playSolver(session, runner, clock, resolve, m_exercise.setup.empty() ? Actor::Solve : Actor::Setup)
    , m_solver(session, runner, clock, resolve, Actor::Solve)
    , m_preparationSolver(session, runner, clock, resolve, Actor::Lab)
    , m_drillSolver(session, runner, clock, resolve, Actor::Lab)
    , m_setup(m_exercise, m_setupSolver)
    , m_resumer(resume, m_exercise, runner, m_solver)
{
}

LabMode Autopilot::mode() const
{
    if (m_resumer.isBusy())
        return LabMode::Resuming;
    if (m_runner.isPreparing())
        return LabMode::Preparing;
    return m_runner.isSolving() ? LabMode::Solving : LabMode::Student;
}

void Autopilot::tick()
{
    m_solver.tick();
    m_playSolver.tick();
    m_preparationSolver.tick();
    if (m_runner.isTryOver())
        m_playSolver.stopWaiting();
    if (!m_solver.isBusy()) {
        m_runner.endSolving();
        m_resumer.tick(); // ends a replayed step, so that the next one can be prepared
        updatePreparation();
    }
    if (!m_solver.isBusy() && !m_runner.isPreparing())
        if (const auto next = std::exchange(m_queuedStep, -1); next >= 0 && next == m_runner.currentStep())
            beginSolving();
    updateDrills();
}

/// Starts the preparation of the current step, or reports its end. A preparation that fails ends, too, and the step's
/// checks then say what is missing.
void Autopilot::updatePreparation()
{
    if (!m_runner.isPreparing() || m_playSolver.isBusy() || m_resumer.isReplayingStep())
        return;
    if (std::exchange(m_preparedStep, m_runner.currentStep()) != m_runner.currentStep())
        m_preparationSolver.begin(m_runner.step()->preparation);
    else if (!m_preparationSolver.isBusy())
        m_runner.endPreparation();
}

/// Keeps the trials of a drill that has ended, and starts the drill that a check is waiting for.
void Autopilot::updateDrills()
{
    const int step = std::exchange(m_stepAtLastTick, m_runner.currentStep()); // a passed drill has just ended its step
    for (const Solver* solver : {&m_playSolver, &m_solver, &m_drillSolver}) {
        const auto trials = solver->lastDrill() ? solver->lastDrill()->trials() : nullptr;
        if (!trials || trials->ended <= m_lastDrillEnd)
            continue;
        m_lastDrillEnd = trials->ended;
        m_trialsByStep[step] = trials;
    }
    const auto* request = m_drillSolver.isBusy() || m_resumer.isBusy() ? nullptr : m_runner.pendingDrill();
    if (!request)
        return;
    m_trialsByStep.erase(m_runner.currentStep()); // they do not belong to the rows of the new drill
    Action action;
    action.kind = Action::Kind::Drill;
    action.drill = m_adaptDrill ? m_adaptDrill(*request) : *request;
    m_drillSolver.begin({action});
}

void Autopilot::fillGuideView(GuideView& guide) const
{
    guide.mode = mode();
    for (const auto& [step, trials] : m_trialsByStep)
        if (step >= 0)
            guide.steps.at(static_cast<std::size_t>(step)).trialRuns = trials;
    guide.stepsToResume = m_resumer.remainingSteps();
    guide.resumeNote = m_resumer.note();
    guide.playing = m_playSolver.isBusy() && !m_runner.isTryOver();
    for (auto& step : guide.steps)
        if (guide.playing && !step.rounds.empty())
            step.retryInstructions.clear(); // the rounds cannot start over until they have ended
    guide.solveError = solveError();
    if (m_playedStep && m_playedStep == m_runner.step() && !m_playSolver.error().empty())
        guide.warnings.push_back(formatText(I18n::tr("The last “%1” ended early: %2. Undo that, and try again."),
            {m_exercise.shown(m_playedStep->playTitle), m_playSolver.error()}));
    if (!m_setupSolver.error().empty())
        guide.warnings.push_back(formatText(I18n::tr("The lab cannot start: %1"), {m_setupSolver.error()}));
}

void Autopilot::setBeforeAction(const std::function<void(const Action&)>& callback)
{
    m_solver.setBeforeAction(callback);
    m_playSolver.setBeforeAction(callback);
}

void Autopilot::setTryHooks(
    std::function<void(std::function<void()> done)> begin, std::function<DrillWish(DrillWish)> adaptDrill)
{
    m_playSolver.setTryStarter(std::move(begin));
    m_adaptDrill = std::move(adaptDrill);
}

void Autopilot::noteSavedSilences(const std::string& node)
{
    if (!m_solver.isBusy())
        m_solver.keepSilences(node, [](const Status& /*status*/) {});
}

Status Autopilot::solveStep()
{
    if (m_exercise.isCluster())
        return fail(ErrorKind::InvalidInput, "a cluster of your own has no steps");
    if (!m_runner.step())
        return fail(ErrorKind::InvalidInput,
            m_runner.isFinished() ? "the exercise is finished" : "the exercise is not ready yet");
    if (m_resumer.isBusy() || (m_solver.isBusy() && m_lastStartedStep == m_runner.currentStep()))
        return fail(ErrorKind::InvalidInput, "the step is already being solved");
    if (m_solver.isBusy() || m_runner.isPreparing())
        m_queuedStep = m_runner.currentStep(); // a busy solver is still finishing the previous step
    else
        beginSolving();
    return {};
}

/// Starts the solution of the current step.
void Autopilot::beginSolving()
{
    m_lastStartedStep = m_runner.currentStep();
    m_runner.markSolved();
    m_solver.begin(m_runner.step()->solve);
}

Status Autopilot::play()
{
    const auto* step = m_runner.step();
    if (!step || step->play.empty())
        return fail(ErrorKind::InvalidInput, "this step has nothing to play");
    if (m_runner.isPreparing() || (m_playSolver.isBusy() && !m_runner.isTryOver()))
        return fail(ErrorKind::InvalidInput, I18n::tr("This is still running. Wait until it has ended."));
    std::vector<Action> actions; // first those that end the outage of an earlier try
    std::ranges::copy_if(m_playSolver.pendingActions(), std::back_inserter(actions), [](const Action& action) {
        const auto* fault = faultNamed(action.command.fault);
        return fault != nullptr && fault->undoesAnother();
    });
    actions.append_range(step->play);
    m_playedStep = step;
    if (step->challenge)
        m_playSolver.setActor(Actor::Lab); // its actions are not moves
    m_runner.beginPlay();
    m_playSolver.begin(actions);
    return {};
}

Status Autopilot::tryFork(std::size_t index)
{
    if (index >= m_exercise.forks.size())
        return fail(ErrorKind::InvalidInput, "the exercise has no such variation to try");
    if (m_playSolver.isBusy())
        return fail(ErrorKind::InvalidInput, "something else is still being played");
    m_playSolver.begin(m_exercise.forks[index].actions);
    return {};
}

std::string Autopilot::solveError() const
{
    return m_setupSolver.error().empty() ? m_solver.error() : m_setupSolver.error();
}

} // namespace halab::lab
