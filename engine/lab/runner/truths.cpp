#include "lab/runner/truths.h"

#include "exercise/question.h"
#include "lab/evidence/given_answers.h"
#include "lab/runner/reasons.h"
#include "lab/runner/time_sum.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <vector>

namespace halab::lab {

namespace truths_detail {

std::string secondsText(Duration time)
{
    char out[32];
    std::snprintf(out, sizeof out, "%.1f", seconds(tenths(time)));
    return out;
}

/// Returns false if the check's question passed with a conditional answer (`instead`), because the cluster is then not
/// in the state that the author expected.
bool isAsExpected(const Judge& judge, const Evidence& evidence)
{
    const auto* question = judge.check().predicate->question();
    return !question || givenAnswers(*question, evidence).isLastRight;
}

} // namespace truths_detail

void Truths::look(const Question& question, const FindJudge& judge, Evidence& evidence)
{
    using K = LaterTruth::Kind;
    const auto& truth = question.truth;
    if (truth.kind == K::None || m_known[question.id].isFinal)
        return;
    std::vector<const Judge*> judges;
    judges.reserve(truth.checks.size());
    for (const auto& id : truth.checks)
        judges.push_back(judge(id));
    auto& known = m_known[question.id];
    known = {};
    // A check that is undecided, or runs only in another runtime, yields no outcome.
    const bool isTime = truth.kind == K::Time; // only the first occurrence matters
    const auto hasPassed = [&](const Judge* j) {
        return j->verdict() == Verdict::Pass || (isTime && j->isRightSoFar());
    };
    const auto isOpen = [&](const Judge* j) { return !j || (j->verdict() == Verdict::Unknown && !hasPassed(j)); };
    if (std::ranges::any_of(judges, isOpen))
        return;
    const bool allPassed = std::ranges::all_of(judges, hasPassed);
    known.checks = allPassed ? &truth.checks : nullptr;
    known.isFinal = allPassed && std::ranges::all_of(judges, [](const Judge* j) { return j->isSettled(); });
    if (truth.kind == K::Count) {
        int count = 0;
        for (const auto* one : judges)
            count += one->counted();
        known.text = std::to_string(count);
    } else if (allPassed && truth.kind == K::Apart) {
        known.text = truths_detail::secondsText(judges.front()->apart());
    } else if (allPassed && truth.kind == K::Choice) {
        if (!truths_detail::isAsExpected(*judges.front(), evidence))
            return;
        known.text = question.texts.contains(truth.choice)
            ? truth.choice
            : resolveValue(truth.choice, evidence).value_or(truth.choice);
    } else if (allPassed && judges.front()->elapsed() > Duration::zero()) {
        known.text = truths_detail::secondsText(judges.front()->elapsed());
        known.sum = timeSum(*judges.front(), evidence);
    }
    if (allPassed && known.sum.empty())
        known.because = reasonFor(truth.kind, judges, evidence);
}

const std::vector<std::string>* Truths::measuredBy(const std::string& question) const
{
    const auto found = m_known.find(question);
    return found == m_known.end() || found->second.text.empty() ? nullptr : found->second.checks;
}

void Truths::fill(QuestionView& view) const
{
    const auto found = m_known.find(view.id);
    if (found == m_known.end())
        return;
    view.truth = found->second.text;
    view.because = found->second.because;
    view.sum = found->second.sum;
}

} // namespace halab::lab
