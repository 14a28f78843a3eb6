#pragma once

// Finds where two runs of a lab diverge, and the differences that follow.

#include "gui/session/run_mark.h"

#include <QList>
#include <QString>

#include <optional>
#include <vector>

namespace halab::app {

/// The important events of a run, in time order.
using RunMarks = std::vector<RunMark>;

/// An event that occurs in only one of two compared runs. Either `firstRunText` or `secondRunText` describes it; the
/// text of the run without the event is empty.
struct RunDifference {
    Time at = zeroTime;
    QString firstRunText, secondRunText;
};

/// Where two runs diverge, and how they differ afterwards.
struct RunDivergence {
    /// Time of the first difference, or std::nullopt if the runs are identical as far as both have progressed.
    std::optional<Time> divergesAt;
    /// The events that occur in only one of the two runs, from divergesAt onwards, in chronological order.
    QList<RunDifference> differences;

    static constexpr int differencesMax = 200;
};

/// The time up to which each of two runs is compared.
struct ComparisonEndTimes {
    Time firstRun = zeroTime, secondRun = zeroTime;
};

/// Compares the events of two runs. The guide's step marks are ignored, because they aren't cluster events. An event
/// that is shifted by up to 2 s can be the point of divergence, but isn't listed as a difference.
RunDivergence compareRuns(const RunMarks& firstRun, const RunMarks& secondRun, const ComparisonEndTimes& until);

/// The important events of a run so far, and the time that the run has reached.
struct RunSoFar {
    const RunMarks& marks;
    Time end = zeroTime;
};

/// Returns the end time for comparing the what-if run `run` with `baseline`. `step` is the exercise step in which their
/// actions differ. The comparison ends when `run` finishes that step, because later steps aren't a result of the
/// difference. If `run` hasn't finished the step, uses the time at which `baseline` finished it. The result is never
/// later than run.end.
Time variantEndTime(const RunSoFar& run, const RunSoFar& baseline, const QString& step);

/// Summarizes a comparison for the user: until when both runs are the same, and the first event that occurs in only one
/// of them. Times are shown relative to `start`.
QString describeRunComparison(
    const RunDivergence& comparison, const QString& firstName, const QString& secondName, Time start);

} // namespace halab::app
