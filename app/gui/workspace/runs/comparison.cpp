#include "gui/workspace/runs/comparison.h"

#include "gui/kit/widgets/lab_time.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

/// Marks at most this far apart count as simultaneous. A student's requests to the nodes can shift an event by less
/// than this.
constexpr auto sameMoment = std::chrono::milliseconds{1};
/// Matching marks at most this far apart count as the same event, and are not listed as a difference.
constexpr auto sameThing = std::chrono::seconds{2};

using Marks = std::vector<const RunMark*>;

/// Returns the marks of `run` up to `until`, without those of the guide's steps.
Marks marksOf(const RunMarks& run, Time until)
{
    Marks out;
    for (const auto& mark : run)
        if (mark.kind != RunMark::Kind::Step && mark.at <= until)
            out.push_back(&mark);
    return out;
}

bool isSame(const RunMark* one, const RunMark* other, Duration apart)
{
    const bool isAlike = one->identity == other->identity && (!one->identity.isEmpty() || one->text == other->text);
    return isAlike && std::chrono::abs(one->at - other->at) <= apart;
}

/// Returns the `marks` that have no counterpart in `others`. Each of `others` is matched at most once.
Marks alone(const Marks& marks, Marks others)
{
    const auto when = [](const RunMark* mark) { return mark->at; };
    std::ranges::stable_sort(others, {}, when);
    Marks out;
    for (const auto* mark : marks) {
        const auto from = std::ranges::lower_bound(others, mark->at - sameThing, {}, when);
        const auto to = std::ranges::upper_bound(from, others.end(), mark->at + sameThing, {}, when);
        const auto same = std::find_if(from, to, [&](const auto* one) { return isSame(mark, one, sameThing); });
        if (same == to)
            out.push_back(mark);
        else
            others.erase(same);
    }
    return out;
}

/// Returns when the step after `step` began, or std::nullopt if the run has not finished `step`.
std::optional<Time> endOfStep(const RunMarks& run, const QString& step)
{
    const auto isStep = [](const RunMark& mark) { return mark.kind == RunMark::Kind::Step; };
    const auto begin =
        std::ranges::find_if(run, [&](const RunMark& mark) { return isStep(mark) && mark.text == step; });
    const auto next = begin == run.end() ? begin : std::find_if(begin + 1, run.end(), isStep);
    return next == run.end() ? std::nullopt : std::optional(next->at);
}

/// Provides tr() for the free functions of this file.
struct ComparedText {
    Q_DECLARE_TR_FUNCTIONS(RunComparison)
};

} // namespace

Time endOfTrial(const RunSoFar& run, const RunSoFar& before, const QString& step)
{
    const auto same = endOfStep(before.marks, step).value_or(before.end);
    return std::min(run.end, endOfStep(run.marks, step).value_or(same));
}

RunComparison compareRuns(const RunMarks& one, const RunMarks& other, const RunEnds& until)
{
    auto ones = marksOf(one, until.one), others = marksOf(other, until.other);
    const auto [left, right] =
        std::ranges::mismatch(ones, others, [](const auto* a, const auto* b) { return isSame(a, b, sameMoment); });
    ones.erase(ones.begin(), left);
    others.erase(others.begin(), right);
    RunComparison out;
    if (ones.empty() && others.empty())
        return out;
    out.parts = ones.empty() ? others.front()->at
        : others.empty()     ? ones.front()->at
                             : std::min(ones.front()->at, others.front()->at);
    for (const auto* mark : alone(ones, others))
        out.differences.append({.at = mark->at, .one = mark->text, .other = {}});
    for (const auto* mark : alone(others, ones))
        out.differences.append({.at = mark->at, .one = {}, .other = mark->text});
    std::ranges::stable_sort(out.differences, {}, &RunDifference::at);
    if (out.differences.size() > RunComparison::differencesMax)
        out.differences.resize(RunComparison::differencesMax);
    return out;
}

QString comparisonInWords(const RunComparison& comparison, const QString& one, const QString& other, Time start)
{
    if (!comparison.parts)
        return ComparedText::tr("“%1” and “%2” are the same so far.").arg(one, other);
    const auto same =
        ComparedText::tr("“%1” and “%2” are the same until %3.").arg(one, other, labTime(*comparison.parts, start));
    if (comparison.differences.isEmpty())
        return same + u' ' + ComparedText::tr("After that, the same events happen at different times.");
    const auto& first = comparison.differences.front();
    return same + u' ' +
        ComparedText::tr("Then this happens only in “%1”: %2.")
            .arg(first.one.isEmpty() ? other : one, first.one.isEmpty() ? first.other : first.one);
}

} // namespace halab::app
