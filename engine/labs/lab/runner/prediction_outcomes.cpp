#include "lab/runner/prediction_outcomes.h"

#include "exercise/exercise.h"
#include "exercise/question.h"
#include "lab/evidence/given_answers.h"
#include "lab/runner/reasons.h"
#include "lab/runner/time_breakdown.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <vector>

namespace halab::lab {

namespace {

std::string formatTenths(Duration time)
{
    char out[32];
    std::snprintf(out, sizeof out, "%.1f", seconds(roundToTenths(time)));
    return out;
}

/// Returns true if the check has no question, or if the student's last answer was the question's default correct
/// answer. Returns false for an alternative answer from the question's `instead` list. Such an answer is correct only
/// when the cluster is not in the state that the lab's author expected.
bool passedWithDefaultAnswer(const Judge& judge, const Evidence& evidence)
{
    const auto* question = judge.check().predicate->question();
    return !question || givenAnswers(*question, evidence).isLastRight;
}

} // namespace

bool continuesPredictedCount(const Exercise& exercise, std::size_t step)
{
    const auto boundary = exercise.steps.begin() + static_cast<std::ptrdiff_t>(step);
    const auto spansBoundary = [&](const Question* question) {
        const auto isCounted = [&](const Check& check) {
            return std::ranges::contains(question->outcome.checks, check.id);
        };
        const auto counts = [&](const Step& candidate) { return std::ranges::any_of(candidate.checks, isCounted); };
        return question->outcome.kind == PredictionOutcome::Kind::Count &&
            std::any_of(exercise.steps.begin(), boundary, counts) &&
            std::any_of(boundary, exercise.steps.end(), counts);
    };
    return std::any_of(exercise.steps.begin(), boundary, [&](const Step& earlier) {
        return std::ranges::any_of(earlier.checks,
            [&](const Check& check) { return std::ranges::any_of(check.predicate->questions(), spansBoundary); });
    });
}

bool startsPredictedCount(const Exercise& exercise, std::size_t step)
{
    const auto countsStep = [&](const Question* question) {
        return question->outcome.kind == PredictionOutcome::Kind::Count &&
            std::ranges::any_of(exercise.steps[step].checks,
                [&](const Check& check) { return std::ranges::contains(question->outcome.checks, check.id); });
    };
    const auto predicts = [&](const Step& earlier) {
        return std::ranges::any_of(earlier.checks,
            [&](const Check& check) { return std::ranges::any_of(check.predicate->questions(), countsStep); });
    };
    return std::ranges::any_of(exercise.steps, predicts) && !continuesPredictedCount(exercise, step);
}

void PredictionOutcomes::update(const Question& question, const FindJudge& findJudge, Evidence& evidence)
{
    using TruthKind = PredictionOutcome::Kind;
    const auto& truth = question.outcome;
    if (truth.kind == TruthKind::None || m_outcomes[question.id].isFinal)
        return;
    std::vector<const Judge*> judges;
    judges.reserve(truth.checks.size());
    for (const auto& id : truth.checks)
        judges.push_back(findJudge(id));
    auto& outcome = m_outcomes[question.id];
    outcome = {};
    // A check that is undecided, or runs only in another runtime, yields no outcome.
    const bool isTime = truth.kind == TruthKind::Time; // only the first occurrence matters
    const auto hasPassed = [&](const Judge* j) {
        return j->verdict() == ExerciseVerdict::Pass || (isTime && j->isRightSoFar());
    };
    const auto isUndecided = [&](const Judge* j) {
        return !j || (j->verdict() == ExerciseVerdict::Unknown && !hasPassed(j));
    };
    if (std::ranges::any_of(judges, isUndecided))
        return;
    const bool allPassed = std::ranges::all_of(judges, hasPassed);
    outcome.checks = allPassed ? &truth.checks : nullptr;
    outcome.isFinal = allPassed && std::ranges::all_of(judges, [](const Judge* j) { return j->isSettled(); });
    if (truth.kind == TruthKind::Count) {
        int count = 0;
        for (const auto* counter : judges)
            count += counter->counted();
        outcome.text = std::to_string(count);
    } else if (allPassed && truth.kind == TruthKind::Interval) {
        outcome.text = formatTenths(judges.front()->apart());
    } else if (allPassed && truth.kind == TruthKind::Choice) {
        if (!passedWithDefaultAnswer(*judges.front(), evidence))
            return;
        outcome.text = question.choiceTexts.contains(truth.choice)
            ? truth.choice
            : resolveValue(truth.choice, evidence).value_or(truth.choice);
    } else if (allPassed && judges.front()->elapsed() > Duration::zero()) {
        outcome.text = formatTenths(judges.front()->elapsed());
        outcome.breakdown = timeBreakdown(*judges.front(), evidence);
    }
    if (allPassed && outcome.breakdown.empty())
        outcome.explanation = explainPredictionOutcome(truth.kind, judges, evidence);
}

const std::vector<std::string>* PredictionOutcomes::measuredBy(const std::string& question) const
{
    const auto found = m_outcomes.find(question);
    return found == m_outcomes.end() || found->second.text.empty() ? nullptr : found->second.checks;
}

void PredictionOutcomes::fill(GuideQuestionView& view) const
{
    const auto found = m_outcomes.find(view.id);
    if (found == m_outcomes.end())
        return;
    view.actualAnswer = found->second.text;
    view.explanation = found->second.explanation;
    view.latencyParts = found->second.breakdown;
}

} // namespace halab::lab
