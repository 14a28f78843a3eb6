#include "common/guide/guide_navigation.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace halab::app {

namespace {

bool hasMistakeOrFailedCheck(const lab::StepView& step)
{
    const auto hasFailed = [](const lab::CheckView& check) { return check.verdict == lab::ExerciseVerdict::Fail; };
    return !step.mistakes.empty() || std::ranges::any_of(step.checks, hasFailed);
}

} // namespace

GuideProgress guideProgressOf(const lab::GuideView& guide)
{
    const int stepCount = int(guide.steps.size());
    const bool hasStep = guide.ready && guide.currentStep >= 0 && guide.currentStep < stepCount;
    GuideProgress out{.stepCount = stepCount,
        .currentStep = guide.currentStep,
        .isFinished = guide.finished,
        .hasMistake = hasStep && hasMistakeOrFailedCheck(guide.steps[std::size_t(guide.currentStep)]),
        .isChallenge = stepCount > 0 && (guide.steps.front().moves || guide.incident)};
    if (guide.isCatchingUp())
        out.replayTarget =
            guide.mode == lab::LabMode::Replaying ? stepCount : std::max(0, guide.currentStep) + guide.stepsToResume;
    return out;
}

void GuideNavigation::onProgress(const GuideProgress& progress)
{
    int previousStep = std::exchange(m_progress, progress).currentStep;
    const bool hasStepChanged = previousStep != progress.currentStep;
    if (progress.replayTarget) {
        m_state = Replaying{*progress.replayTarget};
        return;
    }
    if (const auto* replaying = std::get_if<Replaying>(&m_state)) {
        // Replayed steps are not new to the student. The target is, if the lab has passed it meanwhile.
        previousStep = replaying->target < progress.currentStep ? replaying->target : -1;
        m_state = Following{};
    }
    if (hasStepChanged)
        onCurrentStepChanged(previousStep);
    else if (progress.hasMistake)
        hold(std::nullopt);
}

void GuideNavigation::onCurrentStepChanged(int previousStep)
{
    if (isReviewing() && shownStep() >= reachedStep()) // the lab went back to before that step
        onNext();
    if (const auto held = heldStep(); held && *held < completedStepCount())
        return; // the student is still reading
    const bool hasAdvanced = previousStep >= 0 && previousStep < completedStepCount();
    hold(hasAdvanced && !m_progress.isChallenge ? std::optional(previousStep) : std::nullopt);
}

void GuideNavigation::onStepOpened(int step)
{
    assert(step >= 0 && step < m_progress.stepCount);
    if (isReplaying())
        return;
    const auto held = heldStep();
    if (step == held)
        m_state = Holding{step};
    else if (step == m_progress.currentStep)
        m_state = Following{};
    else
        m_state = Reviewing{.step = step, .heldStep = held && step < *held ? held : std::nullopt};
}

void GuideNavigation::onNext()
{
    if (isReplaying())
        return;
    auto next = heldStep();
    if (next && !isReviewing()) // steps can pass while the student reads
        next = *next + 1 < completedStepCount() ? std::optional(*next + 1) : std::nullopt;
    m_state = Following{};
    hold(next);
}

std::optional<int> GuideNavigation::heldStep() const
{
    if (const auto* reviewing = std::get_if<Reviewing>(&m_state))
        return reviewing->heldStep;
    const auto* holding = std::get_if<Holding>(&m_state);
    return holding != nullptr ? std::optional(holding->step) : std::nullopt;
}

void GuideNavigation::hold(std::optional<int> step)
{
    assert(!isReplaying());
    if (auto* reviewing = std::get_if<Reviewing>(&m_state))
        reviewing->heldStep = step;
    else if (step)
        m_state = Holding{*step};
    else
        m_state = Following{};
}

int GuideNavigation::shownStep() const
{
    if (const auto* reviewing = std::get_if<Reviewing>(&m_state))
        return reviewing->step;
    return isReplaying() ? -1 : heldStep().value_or(m_progress.currentStep);
}

int GuideNavigation::firstUnseenStep() const
{
    const auto held = heldStep();
    return held ? *held + 1 : -1;
}

std::optional<GuideNavigation::Destination> GuideNavigation::destination() const
{
    const auto held = heldStep();
    if (isReviewing())
        return Destination{.step = held.value_or(completedStepCount()), .isReturn = true};
    if (held && (reachedStep() >= 0 || *held + 1 < completedStepCount()))
        return Destination{.step = *held + 1, .isReturn = false};
    return std::nullopt;
}

} // namespace halab::app
