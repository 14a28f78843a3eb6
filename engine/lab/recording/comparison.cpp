#include "lab/recording/comparison.h"

#include <algorithm>

namespace halab::lab {

namespace comparison_detail {

ComparedCheck::Side sideOf(const CheckView& check)
{
    return {.verdict = check.verdict, .earned = check.earned, .elapsed = check.elapsed};
}

/// Returns the moments of all steps in chronological order.
std::vector<ToldMoment> momentsOf(const Account& account)
{
    std::vector<ToldMoment> out;
    for (const auto& step : account.steps)
        out.insert(out.end(), step.moments.begin(), step.moments.end());
    std::ranges::sort(out, {}, &ToldMoment::event);
    return out;
}

} // namespace comparison_detail

Result<RunComparison> compare(const Account& one, const Account& other)
{
    namespace detail = comparison_detail;
    if (one.lab.id != other.lab.id)
        return fail(ErrorKind::InvalidInput,
            "these are runs of different labs: “" + one.lab.title + "” and “" + other.lab.title + "”");
    RunComparison out;
    for (const auto& step : one.guide.steps) {
        const auto twin = std::ranges::find(other.guide.steps, step.id, &StepView::id);
        if (twin == other.guide.steps.end())
            continue; // the lab was edited between the runs
        for (const auto& check : step.checks) {
            const auto same = std::ranges::find(twin->checks, check.id, &CheckView::id);
            if (same != twin->checks.end())
                out.checks.push_back({.step = step.title,
                    .title = check.title,
                    .points = check.points,
                    .one = detail::sideOf(check),
                    .other = detail::sideOf(*same)});
        }
    }
    const auto ours = detail::momentsOf(one), theirs = detail::momentsOf(other);
    const auto isSame = [](const ToldMoment& a, const ToldMoment& b) { return a.text == b.text; };
    const auto [a, b] = std::ranges::mismatch(ours, theirs, isSame);
    if (a != ours.end() || b != theirs.end())
        out.first =
            FirstDifference{.one = a == ours.end() ? ToldMoment() : *a, .other = b == theirs.end() ? ToldMoment() : *b};
    return out;
}

} // namespace halab::lab
