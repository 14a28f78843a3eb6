#include "gui/workspace/runs/comparison.h"

#include "common/lab_time.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

/// When two runs are compared, timeline events at most this far apart count as simultaneous. A student's requests to
/// the nodes can shift an event by less than this.
constexpr auto simultaneityTolerance = std::chrono::milliseconds{1};
/// The time tolerance for comparing two runs. Matching events at most this far apart count as the same event, and are
/// not listed as a difference.
constexpr auto sameEventTolerance = std::chrono::seconds{2};

using MarkPointers = std::vector<const RunMark*>;

/// Returns the important events of `run` up to `until`, except those that mark the start of a step.
MarkPointers comparableMarks(const RunMarks& run, Time until)
{
    MarkPointers out;
    for (const auto& mark : run)
        if (mark.kind != RunMark::Kind::Step && mark.at <= until)
            out.push_back(&mark);
    return out;
}

bool isSameEvent(const RunMark* a, const RunMark* b, Duration tolerance)
{
    const bool isAlike = a->comparisonKey == b->comparisonKey && (!a->comparisonKey.isEmpty() || a->text == b->text);
    return isAlike && std::chrono::abs(a->at - b->at) <= tolerance;
}

/// Compares the timeline events (RunMark) of two runs. Returns the events in `marks` that have no equivalent in
/// `others` at about the same time. Each event in `others` is matched at most once.
MarkPointers unmatchedMarks(const MarkPointers& marks, MarkPointers others)
{
    const auto timeOf = [](const RunMark* mark) { return mark->at; };
    std::ranges::stable_sort(others, {}, timeOf);
    MarkPointers out;
    for (const auto* mark : marks) {
        const auto from = std::ranges::lower_bound(others, mark->at - sameEventTolerance, {}, timeOf);
        const auto to = std::ranges::upper_bound(from, others.end(), mark->at + sameEventTolerance, {}, timeOf);
        const auto match = std::find_if(
            from, to, [&](const auto* candidate) { return isSameEvent(mark, candidate, sameEventTolerance); });
        if (match == to)
            out.push_back(mark);
        else
            others.erase(match);
    }
    return out;
}

/// Returns when the step after `step` began, or std::nullopt if no later step has begun.
std::optional<Time> endOfStep(const RunMarks& run, const QString& step)
{
    const auto isStep = [](const RunMark& mark) { return mark.kind == RunMark::Kind::Step; };
    const auto begin =
        std::ranges::find_if(run, [&](const RunMark& mark) { return isStep(mark) && mark.text == step; });
    const auto next = begin == run.end() ? begin : std::find_if(begin + 1, run.end(), isStep);
    return next == run.end() ? std::nullopt : std::optional(next->at);
}

/// Provides tr() for the free functions of this file.
struct ComparisonTranslator {
    Q_DECLARE_TR_FUNCTIONS(RunDivergence)
};

} // namespace

Time variantEndTime(const RunSoFar& run, const RunSoFar& baseline, const QString& step)
{
    const auto baselineStepEnd = endOfStep(baseline.marks, step).value_or(baseline.end);
    return std::min(run.end, endOfStep(run.marks, step).value_or(baselineStepEnd));
}

RunDivergence compareRuns(const RunMarks& firstRun, const RunMarks& secondRun, const ComparisonEndTimes& until)
{
    auto firstMarks = comparableMarks(firstRun, until.firstRun),
         secondMarks = comparableMarks(secondRun, until.secondRun);
    const auto [left, right] = std::ranges::mismatch(
        firstMarks, secondMarks, [](const auto* a, const auto* b) { return isSameEvent(a, b, simultaneityTolerance); });
    firstMarks.erase(firstMarks.begin(), left);
    secondMarks.erase(secondMarks.begin(), right);
    RunDivergence out;
    if (firstMarks.empty() && secondMarks.empty())
        return out;
    out.divergesAt = firstMarks.empty() ? secondMarks.front()->at
        : secondMarks.empty()           ? firstMarks.front()->at
                                        : std::min(firstMarks.front()->at, secondMarks.front()->at);
    for (const auto* mark : unmatchedMarks(firstMarks, secondMarks))
        out.differences.append({.at = mark->at, .firstRunText = mark->text, .secondRunText = {}});
    for (const auto* mark : unmatchedMarks(secondMarks, firstMarks))
        out.differences.append({.at = mark->at, .firstRunText = {}, .secondRunText = mark->text});
    std::ranges::stable_sort(out.differences, {}, &RunDifference::at);
    if (out.differences.size() > RunDivergence::differencesMax)
        out.differences.resize(RunDivergence::differencesMax);
    return out;
}

QString describeRunComparison(
    const RunDivergence& comparison, const QString& firstName, const QString& secondName, Time start)
{
    if (!comparison.divergesAt)
        return ComparisonTranslator::tr("“%1” and “%2” are the same so far.").arg(firstName, secondName);
    const auto sameUntilText = ComparisonTranslator::tr("“%1” and “%2” are the same until %3.")
                                   .arg(firstName, secondName, labTime(*comparison.divergesAt, start));
    if (comparison.differences.isEmpty())
        return sameUntilText + u' ' +
            ComparisonTranslator::tr("After that, the same events happen at different times.");
    const auto& firstDifference = comparison.differences.front();
    return sameUntilText + u' ' +
        ComparisonTranslator::tr("Then this happens only in “%1”: %2.")
            .arg(firstDifference.firstRunText.isEmpty() ? secondName : firstName,
                firstDifference.firstRunText.isEmpty() ? firstDifference.secondRunText : firstDifference.firstRunText);
}

} // namespace halab::app
