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

/// An event that occurs in only one of two runs. The text for the other run is empty.
struct RunDifference {
    Time at = zeroTime;
    QString firstRunText, secondRunText;
};

/// Where two runs diverge, and how they differ afterwards.
struct RunDivergence {
    /// Time of the first difference, or std::nullopt if the runs are identical as far as both have progressed.
    std::optional<Time> divergesAt;
    QList<RunDifference> differences; ///< From divergesAt onwards, in time order.

    static constexpr int differencesMax = 200;
};

/// The time up to which each of two runs is compared.
struct ComparisonEndTimes {
    Time firstRun = zeroTime, secondRun = zeroTime;
};

/// Compares two runs, ignoring the guide's step marks, which aren't cluster events. An event that is only slightly
/// earlier or later counts as the point of divergence, but isn't listed as a difference.
RunDivergence compareRuns(const RunMarks& firstRun, const RunMarks& secondRun, const ComparisonEndTimes& until);

/// The important events of a run so far, and the time that the run has reached.
struct RunSoFar {
    const RunMarks& marks;
    Time end = zeroTime;
};

/// Returns the time up to which `run` should be compared with `baseline`, from which it differs in `step`. This is when
/// `run` finished that step, since later steps aren't a result of the difference. If `run` hasn't finished the step,
/// uses the time at which `baseline` did.
Time variantEndTime(const RunSoFar& run, const RunSoFar& baseline, const QString& step);

/// Returns a summary such as "Both are the same until 01:20.0. Then, in “First run” alone, prometheus-2 has stopped."
QString describeRunComparison(
    const RunDivergence& comparison, const QString& firstName, const QString& secondName, Time start);

} // namespace halab::app
