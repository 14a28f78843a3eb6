#include "lab/live/deciding_moments.h"

#include "exercise/predicate.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"

#include <utility>

namespace halab::lab {

DecidingMoments::DecidingMoments(const Evidence& evidence)
    : m_evidence(evidence)
    , m_steps(evidence.exercise().steps.size())
{
}

void DecidingMoments::onEvent(const Event& event, int currentStep)
{
    if (currentStep < 0)
        return;
    const auto& step = m_evidence.exercise().steps[std::size_t(currentStep)];
    auto& progress = m_steps[std::size_t(currentStep)];
    if (step.anchor && fits(event, *step.anchor, m_evidence)) {
        progress.awaitsEvent = true;
        progress.anchorNode = event.node;
    }
    if (step.moment.on && fits(event, *step.moment.on, m_evidence) && std::exchange(progress.awaitsEvent, false))
        progress.chosenByLab = {.dueAt = event.at + step.moment.after};
    if (event.kind == kind::checkChanged && event.fieldText("step") == step.id &&
        event.fieldText("verdict") == verdictName(ExerciseVerdict::Pass)) {
        const auto* check = m_evidence.exercise().check(event.fieldText("check"));
        if (check && check->predicate->questions().empty())
            progress.lastCheck.dueAt = event.at;
    }
    if (event.kind != kind::stepPassed)
        return;
    progress.hasJustPassed = true;
    const bool asksAboutOwnPicture =
        !step.kind.onlyAsksQuestions || step.picture || step.evidence || !step.charts.empty();
    if (!progress.lastCheck.snapshot && asksAboutOwnPicture && !step.kind.isPrediction)
        progress.lastCheck.dueAt = event.at;
}

void DecidingMoments::capture(const std::function<Snapshot()>& takeSnapshot)
{
    const Time now = m_evidence.now();
    for (std::size_t i = 0; i < m_steps.size(); ++i) {
        for (auto* candidate : {&m_steps[i].lastCheck, &m_steps[i].chosenByLab})
            if (candidate->dueAt <= now)
                *candidate = {.snapshot = std::make_shared<const Snapshot>(takeSnapshot())};
        if (m_steps[i].hasJustPassed)
            finishStep(i);
    }
}

void DecidingMoments::finishStep(std::size_t index)
{
    const auto& step = m_evidence.exercise().steps[index];
    const auto progress = std::exchange(m_steps[index], {});
    DecidingMoment moment{
        .snapshot = progress.chosenByLab.snapshot ? progress.chosenByLab.snapshot : progress.lastCheck.snapshot,
        .step = int(index)};
    for (const auto& name : step.moment.highlight)
        if (const auto node = resolveName(name, m_evidence))
            moment.highlightedNodes.insert(*node);
    if (step.moment.highlight.empty() && m_evidence.exercise().node(progress.anchorNode))
        moment.highlightedNodes.insert(progress.anchorNode);
    if (moment.snapshot)
        m_steps[index].moment = std::make_shared<const DecidingMoment>(std::move(moment));
    else if (index > 0 && !step.kind.isPrediction)
        m_steps[index].moment = m_steps[index - 1].moment;
}

void DecidingMoments::fillGuideView(GuideView& guide) const
{
    for (std::size_t i = 0; i < guide.steps.size() && i < m_steps.size(); ++i)
        if (guide.steps[i].state == StepState::Passed)
            guide.steps[i].moment = m_steps[i].moment;
}

} // namespace halab::lab
