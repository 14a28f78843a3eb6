#include "lab/recording/comparison.h"

#include <algorithm>

namespace halab::lab {

namespace {

ComparedCheck::Side sideOf(const CheckView& check)
{
    return {.verdict = check.verdict, .earnedPoints = check.earned, .elapsed = check.elapsed};
}

/// Returns the narrated events of all steps in chronological order.
std::vector<NarratedMoment> momentsOf(const RecordingSummary& summary)
{
    std::vector<NarratedMoment> out;
    for (const auto& step : summary.steps)
        out.append_range(step.moments);
    std::ranges::sort(out, {}, &NarratedMoment::event);
    return out;
}

} // namespace

Result<RunComparison> compareRuns(const RecordingSummary& left, const RecordingSummary& right)
{
    if (left.lab.id != right.lab.id)
        return fail(ErrorKind::InvalidInput,
            "these are runs of different labs: “" + left.lab.title + "” and “" + right.lab.title + "”");
    RunComparison out;
    for (const auto& step : left.guide.steps) {
        const auto rightStep = std::ranges::find(right.guide.steps, step.id, &StepView::id);
        if (rightStep == right.guide.steps.end())
            continue; // the lab was edited between the runs
        for (const auto& check : step.checks) {
            const auto rightCheck = std::ranges::find(rightStep->checks, check.id, &CheckView::id);
            if (rightCheck != rightStep->checks.end())
                out.checks.push_back({.step = step.title,
                    .title = check.title,
                    .points = check.points,
                    .left = sideOf(check),
                    .right = sideOf(*rightCheck)});
        }
    }
    const auto leftMoments = momentsOf(left), rightMoments = momentsOf(right);
    const auto [a, b] =
        std::ranges::mismatch(leftMoments, rightMoments, {}, &NarratedMoment::text, &NarratedMoment::text);
    if (a != leftMoments.end() || b != rightMoments.end())
        out.firstDifference = FirstDifference{.left = a == leftMoments.end() ? NarratedMoment() : *a,
            .right = b == rightMoments.end() ? NarratedMoment() : *b};
    return out;
}

} // namespace halab::lab
