// The Runner methods that compute verdicts and points from its checks.

#include "lab/runner/runner.h"

#include <algorithm>

namespace halab::lab {

bool Runner::allPassed() const
{
    return std::ranges::all_of(m_steps, [this](const Progress& p) { return stepPassed(p); });
}

bool Runner::hasFailed() const
{
    if (m_current < 0)
        return false;
    return std::ranges::contains(judgesOf(static_cast<std::size_t>(m_current)), ExerciseVerdict::Fail, &Judge::verdict);
}

bool Runner::isDoubtful() const
{
    if (m_current < 0)
        return false;
    return std::ranges::any_of(judgesOf(static_cast<std::size_t>(m_current)), &Judge::isDoubtful);
}

ExerciseVerdict Runner::worst() const
{
    auto out = ExerciseVerdict::Pass;
    for (const auto& progress : m_steps) {
        for (const auto& judge : progress.attempt.judges()) {
            if (judge.verdict() == ExerciseVerdict::Fail)
                return ExerciseVerdict::Fail;
            if (judge.verdict() == ExerciseVerdict::Unknown && !judge.isUntold())
                out = ExerciseVerdict::Unknown;
        }
    }
    return out;
}

const Judge* Runner::judge(const std::string& checkId) const
{
    for (const auto& progress : m_steps) {
        for (const auto& judge : progress.attempt.judges()) {
            if (judge.check().id == checkId)
                return &judge;
        }
    }
    return nullptr;
}

bool Runner::awaitsOmittedCheck(const std::string& checkId) const
{
    const auto check = std::ranges::find(m_exercise.omittedChecks, checkId, &Check::id);
    if (check == m_exercise.omittedChecks.end() || m_current < 0)
        return false;
    const auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    return check->predicate->evaluate({.since = progress.seenSince, .notBefore = progress.currentSince}, m_evidence)
               .truth != Truth::True;
}

int Runner::score() const
{
    int points = -m_hintCost;
    for (const auto& progress : m_steps)
        points += earned(progress);
    return std::max(0, points);
}

int Runner::earned(const Progress& progress) const
{
    int points = 0;
    for (const auto& judge : progress.attempt.judges())
        points += earned(progress, judge);
    return points;
}

int Runner::earned(const Progress& progress, const Judge& judge) const
{
    if (progress.state == StepState::Waiting) // its checks may have passed early, but can still be reset
        return 0;
    if (progress.step->challenge && progress.state != StepState::Passed) // a challenge gives no partial credit
        return 0;
    if (progress.earnsNoPoints || (progress.solved && !m_options.solveCounts))
        return 0;
    if (m_exercise.incident && m_finished && (!isCauseNamed() || m_options.earlierAttempts.hasSeenCause))
        return judge.points() / 2;
    if (!progress.givenBack)
        return judge.points();
    const auto found = progress.givenBack->find(judge.check().id);
    return found == progress.givenBack->end() ? 0 : std::min(found->second, judge.check().points);
}

int Runner::doubtfulPoints() const
{
    int points = 0;
    for (const auto& progress : m_steps) {
        for (const auto& judge : progress.attempt.judges())
            points += judge.isDoubtful() ? judge.check().points : 0;
    }
    return points;
}

int Runner::scoreMax() const
{
    int points = 0;
    for (const auto& progress : m_steps) {
        for (const auto& judge : progress.attempt.judges())
            points += judge.isUntold() ? 0 : judge.check().points;
    }
    return points;
}

} // namespace halab::lab
