#include "lab/live/deciding_moments.h"

#include "exercise/predicate.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/runner/expected_commands.h"
#include "lab/runner/runner.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// Returns true if `check` observes the cluster or a copy of it, and not an answer or the window.
bool observesCluster(const Check& check)
{
    return check.predicate->questions().empty() && (!check.skipHeadless || check.predicate->asOccurrence());
}

/// Returns true if `check` waits for something to happen, and not for something to stay as it is.
bool awaitsChange(const Check& check)
{
    const auto& time = check.temporal;
    return !check.guard && time.kind != Temporal::Kind::Never && time.kind != Temporal::Kind::Always &&
        (time.kind != Temporal::Kind::Count || time.min > 0);
}

/// Returns the most points that a check of `step` gives for a change in the cluster. The takeaway is about such checks,
/// while the others prepare or tidy up.
int findMainPoints(const Step& step)
{
    int out = 0;
    for (const auto& check : step.checks)
        if (observesCluster(check) && awaitsChange(check))
            out = std::max(out, check.points);
    return out;
}

/// Returns the node that acts in `event`.
std::string actingNodeOf(const Event& event)
{
    return event.kind == kind::notificationReceived ? field::from(event) : event.node;
}

} // namespace

DecidingMoments::DecidingMoments(const Runner& runner, const Evidence& evidence)
    : m_runner(runner)
    , m_evidence(evidence)
    , m_progress(evidence.exercise().steps.size())
    , m_passedSteps(m_progress.size())
{
}

void DecidingMoments::onEvent(const Event& event)
{
    const auto* step = m_runner.step();
    if (!step)
        return;
    auto& progress = m_progress[std::size_t(m_runner.currentStep())];
    if (step->anchor && fits(event, *step->anchor, m_evidence))
        progress.awaitsChosenEvent = true;
    if (step->moment.on && fits(event, *step->moment.on, m_evidence) &&
        std::exchange(progress.awaitsChosenEvent, false)) {
        progress.chosenByLab = {.event = event};
        progress.chosenDueAt = event.at + step->moment.after;
    }
    if (isStudentAction(event) && event.kind != kind::answerGiven && formatEventAsCommand(event) &&
        !isAcceptedByStep(*step, event, m_evidence))
        progress.lastCorrection = event.id;
    progress.hasJustPassed = progress.hasJustPassed || event.kind == kind::stepPassed;
}

void DecidingMoments::capture(const SnapshotSource& takeSnapshot)
{
    SnapshotPtr present;
    const auto shareSnapshot = [&] { return present ? present : present = takeSnapshot(); };
    for (std::size_t i = 0; i < m_progress.size(); ++i) {
        if (m_passedSteps[i])
            continue;
        auto& progress = m_progress[i];
        followChecks(i, shareSnapshot);
        if (progress.chosenDueAt <= m_evidence.now()) {
            progress.chosenByLab.snapshot = shareSnapshot();
            progress.chosenDueAt = Time::max();
        }
        if (progress.hasJustPassed)
            m_passedSteps[i] = finishStep(i);
    }
}

void DecidingMoments::followChecks(std::size_t index, const SnapshotSource& takeSnapshot)
{
    auto& progress = m_progress[index];
    const Event* latest = nullptr;
    Time lastPassWithoutEvent = zeroTime;
    std::size_t passedCount = 0;
    for (const auto& judge : m_runner.judgesOf(index)) {
        const bool hasPassed = judge.verdict() == ExerciseVerdict::Pass;
        if ((!hasPassed && !judge.isRightSoFar()) || !observesCluster(judge.check()))
            continue;
        passedCount += std::size_t(hasPassed);
        if (!awaitsChange(judge.check()) || judge.check().points < findMainPoints(m_evidence.exercise().steps[index]))
            continue;
        const auto* event = judge.supportingEvent();
        const Time passedAt = judge.anchor().at + judge.elapsed();
        if (event && (!latest || event->id > latest->id))
            latest = event;
        if (!event || passedAt > event->at + DecidingMoment::captureDelayMax)
            lastPassWithoutEvent = std::max(lastPassWithoutEvent, passedAt);
    }
    if (std::exchange(progress.passedCount, passedCount) < passedCount)
        progress.outcome = takeSnapshot();
    if (!latest || lastPassWithoutEvent > latest->at + DecidingMoment::captureDelayMax) {
        progress.ofChecks = {}; // what has decided the step is no event, such as the result of a query
    } else if (latest->id != progress.ofChecks.event.id) {
        const bool isPresent =
            latest->kind != kind::drillEnded && m_evidence.now() - latest->at <= DecidingMoment::captureDelayMax;
        progress.ofChecks = {.event = *latest, .snapshot = isPresent ? takeSnapshot() : nullptr};
    }
}

DecidingMoments::PassedStep DecidingMoments::finishStep(std::size_t index)
{
    const auto& step = m_evidence.exercise().steps[index];
    const auto progress = std::exchange(m_progress[index], {});
    const auto& [event, snapshot] = progress.chosenByLab.snapshot ? progress.chosenByLab : progress.ofChecks;
    const bool holdsMoment = snapshot && event.id >= progress.lastCorrection;
    PassedStep out;
    if (holdsMoment) {
        const bool hasLaterOutcome = progress.outcome && progress.outcome->now > snapshot->now;
        out.moment = std::make_shared<const DecidingMoment>(DecidingMoment{.snapshot = snapshot,
            .step = int(index),
            .event = event,
            .outcome = hasLaterOutcome ? progress.outcome : snapshot});
    }
    for (const auto& name : step.moment.highlight)
        if (const auto node = resolveName(name, m_evidence))
            out.highlightedNodes.insert(*node);
    if (holdsMoment && step.moment.highlight.empty() && m_evidence.exercise().node(actingNodeOf(event)))
        out.highlightedNodes.insert(actingNodeOf(event));
    out.isJudgedOnCopy = event.kind == kind::drillEnded;
    return out;
}

void DecidingMoments::fillGuideView(GuideView& guide) const
{
    for (std::size_t i = 0; i < guide.steps.size() && i < m_passedSteps.size(); ++i) {
        auto& step = guide.steps[i];
        if (step.state != StepState::Passed || !m_passedSteps[i])
            continue;
        step.moment = m_passedSteps[i]->moment;
        step.highlightedNodes = m_passedSteps[i]->highlightedNodes;
        step.isJudgedOnCopy = m_passedSteps[i]->isJudgedOnCopy;
    }
}

} // namespace halab::lab
