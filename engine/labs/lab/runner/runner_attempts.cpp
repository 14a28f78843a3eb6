// The Runner methods that evaluate the attempt at each step and decide when a new attempt starts (step_attempt.h).

#include "host/vocabulary.h"
#include "lab/evidence/node_availability.h"
#include "lab/runner/expected_commands.h"
#include "lab/runner/leftovers.h"
#include "lab/runner/runner.h"
#include "lab/runner/time_breakdown.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns true if the node of the event `start` has been stopped or killed since it last started.
bool isDownAgain(const Event& start, const EventLog& events)
{
    const auto newest = [&](const char* kind) {
        const auto* found = events.last(kind, [&](const Event& event) { return event.node == start.node; });
        return found ? found->id : 0;
    };
    return std::max(newest(kind::nodeStopped), newest(kind::nodeKilled)) > newest(kind::nodeStarted);
}

StepAttempt::Outcome outcomeOf(const std::vector<Judge>& judges)
{
    const auto hasFailed = [](const Judge& judge) {
        return judge.verdict() == ExerciseVerdict::Fail && judge.isSettled();
    };
    if (std::ranges::any_of(judges, hasFailed))
        return StepAttempt::Outcome::Failed;
    return std::ranges::any_of(judges, &Judge::isDoubtful) ? StepAttempt::Outcome::Doubtful
                                                           : StepAttempt::Outcome::Open;
}

/// Returns true if the step is retried automatically, because nothing else could begin a new attempt. Returns false if
/// the step has an anchor (an event that starts its clock) or rounds (repetitions with different failures). Challenges
/// are never retried.
bool retriesAutomatically(const Step& step) { return !step.anchor && step.rounds.empty() && !step.challenge; }

/// Returns true if the first step asks for a silence or a cut that the student may make while the lab is still
/// starting. Both persist, so they need not be made again. With a setup, an early one could be the lab's own.
bool acceptsEarlyAction(const Exercise& exercise)
{
    const auto& anchor = exercise.steps.front().anchor;
    return anchor && (anchor->kind == kind::silenceCreated || anchor->kind == kind::linkChanged) &&
        exercise.setup.empty() && exercise.gradingRules != GradingRules::Release11;
}

} // namespace

void Runner::beginPlay()
{
    tell({.kind = RunnerCommand::Kind::Play});
    ++m_playCount;
    if (m_try)
        m_try->onButtonPressed(newest());
    if (m_current >= 0)
        m_steps[static_cast<std::size_t>(m_current)].attempt.markButtonPressed(newest());
}

/// Makes the current step's checks follow the present state after an action:
/// - A goal is judged again from now.
/// - An edit reopens the checks of a repair that it has made false, and any check that needs a drill.
/// - An edit clears the verdicts of a challenge's finished test. A running test fails and says why.
/// - Deadlines start again (Judge::restartDeadline()).
void Runner::applyStudentAction()
{
    const EventId edit = std::exchange(m_lastEdit, 0);
    const bool isEdited = edit != 0;
    const bool hasActed = std::exchange(m_appliedAction, m_diary.lastCommand()) < m_diary.lastCommand();
    if (m_current < 0 || m_exercise.gradingRules == GradingRules::Release11 || (!hasActed && !isEdited))
        return;
    auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    auto& attempt = progress.attempt;
    if (progress.step->kind.isOpenEnded && attempt.anchor().set) {
        if (!m_stopped.empty() && !isNodeUnavailable(m_evidence.state(m_stopped)))
            m_stopped = role("survivor").value_or(m_stopped);
        return restartNow(progress, StepAttempt::RestartCause::GoalAction);
    }
    const bool isTestOver =
        attempt.isLost() && !std::ranges::contains(attempt.judges(), ExerciseVerdict::Unknown, &Judge::verdict);
    if (isEdited && isTestOver && progress.step->challenge && progress.step->anchor && !progress.step->play.empty())
        return attempt.restart(StepAttempt::RestartCause::Edited, edit);
    for (auto& judge : attempt.judges()) {
        if (isEdited && judge.check().predicate->requiredDrill())
            judge.reset();
        else if (isEdited && progress.step->kind.judgesEdits)
            judge.reopenIfFalse(m_evidence);
        // The countdown of a step's button belongs to its experiment, which has to be repeated.
        const bool isExperiment =
            !progress.step->play.empty() && judge.check().temporal.to < Temporal::studentWindowMin;
        if (!progress.step->challenge && !isExperiment)
            judge.restartDeadline(m_evidence);
    }
    if (attempt.isLost() && outcomeOf(attempt.judges()) == StepAttempt::Outcome::Open)
        attempt.restart(StepAttempt::RestartCause::Reopened);
}

void Runner::updateAnchors()
{
    EventId earliest = m_readyEvent + 1;
    for (std::size_t i = 0; i < m_steps.size(); ++i) {
        const auto& pattern = m_steps[i].step->anchor;
        const auto& attempt = m_steps[i].attempt;
        if (m_steps[i].awaitsPreparation || (m_steps[i].step->challenge && !countsMoves()))
            return;
        if (!m_steps[i].step->preparation.empty() || m_steps[i].step->challenge) // nobody can act ahead of these steps
            earliest = std::max(earliest, m_steps[i].seenSince);
        if (!pattern) // its clock starts when the guide reaches the step
            continue;
        const auto from = attempt.anchorSearchStart(i == 0 && acceptsEarlyAction(m_exercise) ? 1 : earliest);
        if (const auto* event = from ? firstFit(*pattern, *from, m_evidence) : nullptr)
            setAnchor(i, *event);
        forgetStopTakenBack(i);
        followRepeatedAnchor(i);
        const bool isOpenGoal = m_steps[i].step->kind.isOpenEnded && static_cast<int>(i) >= m_current;
        if (!attempt.anchor().set || isOpenGoal)
            return; // later steps build on this one
        earliest = std::max(attempt.anchor().event, m_readyEvent) + 1;
    }
}

void Runner::setAnchor(std::size_t index, const Event& event)
{
    restart(index, StepAttempt::RestartCause::Anchor, event);
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled) {
        m_stopped = event.node;
        m_stoppedEvent = event.id;
    }
}

void Runner::restart(std::size_t index, StepAttempt::RestartCause cause, const Event& event)
{
    const auto at = event.id < m_readyEvent ? m_steps.front().currentSince : event.at; // No clock runs before step 1.
    m_steps[index].attempt.restart(cause, event.id, at, event.node);
    for (auto i = index + 1; i < m_steps.size(); ++i) {
        if (m_steps[i].step->anchor)
            m_steps[i].attempt.restart(StepAttempt::RestartCause::EarlierStep);
    }
}

void Runner::restartNow(Progress& progress, StepAttempt::RestartCause cause) const
{
    progress.attempt.restart(cause, newest(), m_evidence.now());
}

/// Discards an unsuccessful attempt at a step if the student began it too early, by starting or reloading a node before
/// being asked to. The attempt is unsuccessful if it can no longer pass, or if the started node is down again. A
/// successful early attempt still counts.
/// This applies only to starts and reloads, because they can simply be repeated. After other actions, the student needs
/// to read what went wrong.
void Runner::forgetEarlyFailure(Progress& progress) const
{
    auto& attempt = progress.attempt;
    const auto& events = m_evidence.events();
    const auto isAnchor = [&](const Event& event) { return event.id == attempt.anchor().event; };
    const auto* start = events.last(kind::nodeStarted, isAnchor);
    const bool isRepeatable = start || events.last(kind::configReloaded, isAnchor);
    const bool isUndone = start && isDownAgain(*start, events);
    if (attempt.anchor().set && !stepPassed(progress) && (isUndone || (isRepeatable && attempt.isLost())))
        attempt.restart(StepAttempt::RestartCause::EarlyFailure, progress.seenSince);
}

/// Resets a step whose timer was started by stopping a node, if the node is running again before any check saw an
/// effect. This happens when the student restarts the node. The step then waits for the next stop. Does not apply to
/// challenges, because their test button itself stops and starts nodes.
void Runner::forgetStopTakenBack(std::size_t index)
{
    const auto& progress = m_steps[index];
    const auto& attempt = progress.attempt;
    const auto& kind = progress.step->anchor->kind;
    const bool isStop = kind == kind::nodeStopping || kind == kind::nodeStopped || kind == kind::nodeKilled;
    if (!isStop || progress.step->challenge || progress.state == StepState::Skipped ||
        attempt.phase() != StepAttempt::Phase::Running)
        return;
    const auto* start = m_evidence.events().first(kind::nodeStarted, attempt.anchor().event,
        [&](const Event& event) { return event.node == attempt.anchorNode() && field::actor(event) != "kubernetes"; });
    const auto hasResult = [](const Judge& judge) {
        return !judge.check().guard && (judge.verdict() == ExerciseVerdict::Pass || judge.isRightSoFar());
    };
    if (start && !isInSolution(*progress.step, start->id, m_evidence) &&
        std::ranges::none_of(attempt.judges(), hasResult))
        restart(index, StepAttempt::RestartCause::StopUndone, *start);
}

/// Begins a new attempt if the student has taken back the command that started the step's clock, and has given it
/// again while a deadline still runs. Challenges have their own test button, and a goal follows every action anyway.
void Runner::followRepeatedAnchor(std::size_t index)
{
    const auto& progress = m_steps[index];
    const auto hasOpenDeadline = [](const Judge& judge) {
        return judge.isRunning() && judge.check().temporal.kind != Temporal::Kind::Once;
    };
    if (m_exercise.gradingRules != GradingRules::Current || progress.step->challenge ||
        progress.step->kind.isOpenEnded || progress.state == StepState::Skipped ||
        progress.attempt.phase() != StepAttempt::Phase::Running ||
        std::ranges::none_of(progress.attempt.judges(), hasOpenDeadline))
        return;
    if (const auto* event = findRepeatedAnchor(*progress.step, progress.attempt.anchor().event, m_evidence))
        setAnchor(index, *event);
}

/// Returns false while a check's window must not expire: before the student has acted, and for a goal, which is tested
/// until it holds.
bool Runner::mayFail(const Progress& progress) const
{
    return !progress.step->kind.isOpenEnded && (!retriesAutomatically(*progress.step) || !isUntouched(progress));
}

void Runner::updateAttempt(Progress& progress)
{
    auto& attempt = progress.attempt;
    if (progress.awaitsPreparation)
        return;
    // Checks that passed in an earlier trial did so with a different configuration.
    if (progress.state == StepState::Current && progress.rounds.update(progress.seenSince, m_evidence))
        attempt.restart(StepAttempt::RestartCause::NewTrial);
    bool isInTime = true;
    for (auto& judge : attempt.judges())
        isInTime = updateJudge(progress, judge, mayFail(progress)) && isInTime;
    if (!isInTime)
        restartNow(progress, StepAttempt::RestartCause::Untouched);
    attempt.applyOutcome(outcomeOf(attempt.judges()), newest());
    if (wantsRetry(progress))
        restartNow(progress, StepAttempt::RestartCause::Retry);
}

bool Runner::updateJudge(Progress& progress, Judge& judge, bool mayFail)
{
    const auto before = judge.verdict();
    const auto& check = judge.check();
    auto anchor = check.round.empty() ? progress.attempt.anchor() : progress.rounds.anchor(check.round);
    if (check.predicate->requiredDrill())
        anchor = drillAnchor(progress, judge);
    const bool showsLoss = isLost(progress) && &judge == &progress.attempt.judges().front();
    if (provesNothing(progress, judge) || (isLost(progress) && !showsLoss)) {
        judge.reset();
        anchor = {};
    }
    // A stopped server or a cut link can hide an incident's symptom, but it is no repair.
    const auto ownFaults = m_exercise.incident && anchor.set && !judge.isSettled() && !check.predicate->question()
        ? findLeftoverFaults(m_evidence, [](const Event& /*command*/) { return false; })
        : std::vector<Obstacle>();
    if (showsLoss)
        judge.refuse(m_moves->lossReason());
    else if (!ownFaults.empty())
        judge.refuse(ownFaults.front().text);
    else if (!isLost(progress))
        judge.update(anchor, progress.seenSince != 0 ? progress.seenSince : newest() + 1, m_evidence);
    const bool isInTime = mayFail || judge.verdict() != ExerciseVerdict::Fail;
    if (!isInTime)
        judge.reset();
    auto& sums = progress.attempt.timeBreakdowns();
    if ((judge.verdict() == ExerciseVerdict::Pass || judge.isRightSoFar()) && !sums.contains(check.id))
        sums[check.id] = timeBreakdown(judge, m_evidence);
    const bool wasAlreadyFailed = before == ExerciseVerdict::Fail && judge.isSettled();
    if (progress.state == StepState::Current && !wasAlreadyFailed)
        hear(static_cast<std::size_t>(&progress - m_steps.data()), judge);
    if (judge.verdict() != before) {
        m_record(kind::checkChanged,
            {{"step", progress.step->id}, {"check", check.id}, {"verdict", std::string(verdictName(judge.verdict()))},
                {"title", fillText(check.title, {}, m_evidence)}});
    }
    return isInTime;
}

bool Runner::provesNothing(const Progress& progress, const Judge& judge)
{
    const auto isBroken = [](const Judge& other) {
        return other.check().guard && other.verdict() == ExerciseVerdict::Fail;
    };
    const auto& check = judge.check();
    const bool expectsAbsence =
        check.temporal.kind == Temporal::Kind::Never || check.temporal.kind == Temporal::Kind::Count;
    return expectsAbsence && !judge.isSettled() && !check.guard && check.round.empty() &&
        std::ranges::any_of(progress.attempt.judges(), isBroken);
}

bool Runner::isUntouched(const Progress& progress) const
{
    return progress.step->kind.asksForCommands && progress.state == StepState::Current && !m_isSolving &&
        m_solved != m_current && m_diary.lastCommand() == 0;
}

/// Returns true if the current exercise step should be evaluated again now. Only steps that retry automatically
/// qualify. There are two reasons for a retry:
/// - A check was inconclusive because this computer was too slow.
/// - The step failed, and the student has acted since then.
bool Runner::wantsRetry(const Progress& progress) const
{
    const auto& attempt = progress.attempt;
    if (progress.state != StepState::Current || !retriesAutomatically(*progress.step))
        return false;
    return attempt.phase() == StepAttempt::Phase::Doubtful ||
        (!m_isSolving && attempt.isRetried(m_diary.lastCommand()));
}

} // namespace halab::lab
