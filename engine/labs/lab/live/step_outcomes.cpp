#include "lab/live/step_outcomes.h"

#include "exercise/predicate.h"
#include "lab/demo/file_excerpts.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// Returns true if `judge` has passed, and observes the cluster or a copy of it instead of an answer or the window.
bool hasPassedOnCluster(const Judge& judge)
{
    const auto& check = judge.check();
    return judge.verdict() == ExerciseVerdict::Pass && check.predicate->questions().empty() &&
        (!check.skipHeadless || check.predicate->asOccurrence() != nullptr);
}

/// Returns true if the main check of `step` is a drill, or if the step's button runs one.
bool isJudgedOnCopy(const Step& step, const CheckView* mainCheck)
{
    const auto isMainDrill = [&](const Check& check) {
        return mainCheck != nullptr && check.id == mainCheck->id && check.predicate->requiredDrill() != nullptr;
    };
    return std::ranges::any_of(step.checks, isMainDrill) ||
        std::ranges::contains(step.play, Action::Kind::Drill, &Action::kind);
}

} // namespace

StepOutcomes::StepOutcomes(const Runner& runner, const Evidence& evidence)
    : m_runner(runner)
    , m_evidence(evidence)
    , m_steps(evidence.exercise().steps.size())
{
}

void StepOutcomes::capture(const SnapshotSource& takeSnapshot)
{
    if (m_runner.countsMoves() && m_nodesBeforeGoal.empty())
        m_nodesBeforeGoal = m_evidence.exercise().nodes;
    for (auto i = m_firstOpenStep; i < m_steps.size(); ++i) { // checks may pass before the guide reaches their step
        auto& progress = m_steps[i];
        const auto passedCount = std::size_t(std::ranges::count_if(m_runner.judgesOf(i), hasPassedOnCluster));
        if (std::exchange(progress.passedCount, passedCount) < passedCount)
            progress.outcome = std::make_shared<const StepOutcome>(
                StepOutcome{.snapshot = takeSnapshot(), .step = int(i), .changedLines = findChangedLines()});
    }
    const auto endedCount = m_runner.isFinished() ? m_steps.size() : std::size_t(std::max(0, m_runner.currentStep()));
    for (; m_firstOpenStep < endedCount; ++m_firstOpenStep)
        for (const auto& name : m_evidence.exercise().steps[m_firstOpenStep].highlightedNodes)
            if (const auto node = resolveName(name, m_evidence))
                m_steps[m_firstOpenStep].highlightedNodes.insert(*node);
}

std::vector<SceneLine> StepOutcomes::findChangedLines() const
{
    std::vector<SceneLine> out;
    if (m_nodesBeforeGoal.empty())
        return out;
    for (const auto& excerpt : findFileExcerpts(m_evidence.exercise().nodes, m_nodesBeforeGoal)) {
        out.push_back(excerpt.heading());
        out.append_range(excerpt.lines);
    }
    return out;
}

void StepOutcomes::fillGuideView(GuideView& guide) const
{
    for (std::size_t i = 0; i < m_steps.size(); ++i) {
        auto& step = guide.steps[i];
        if (step.state != StepState::Passed)
            continue;
        step.isJudgedOnCopy = isJudgedOnCopy(m_evidence.exercise().steps[i], step.mainCheck());
        step.outcome = step.isJudgedOnCopy ? nullptr : m_steps[i].outcome;
        step.highlightedNodes = m_steps[i].highlightedNodes;
    }
}

} // namespace halab::lab
