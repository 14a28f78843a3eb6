#pragma once

// Where two runs of a lab part, and what came of it.

#include "gui/session/run_mark.h"

#include <QList>
#include <QString>

#include <optional>
#include <vector>

namespace halab::app {

/// What mattered in a run, in order of time.
using RunMarks = std::vector<RunMark>;

/// What only one of two runs has; the other text is empty.
struct RunDifference {
    Time at = zeroTime;
    QString one, other;
};

struct RunComparison {
    /// The first moment in which they differ; none: they are the same, as far as both have got.
    std::optional<Time> parts;
    QList<RunDifference> differences; ///< from there on, in order of time

    static constexpr int differencesMax = 200;
};

/// Until when each of two runs is compared.
struct RunEnds {
    Time one = zeroTime, other = zeroTime;
};

/// Steps of the guide are left out: they are no part of the lab. The same thing a little earlier or later counts as the
/// first difference, and is not listed.
RunComparison compareRuns(const RunMarks& one, const RunMarks& other, const RunEnds& until);

/// A run and its end.
struct RunSoFar {
    const RunMarks& marks;
    Time end = zeroTime;
};

/// Until when a run counts where something else was tried in `step` of the run `before`: until it has left the step,
/// since what was done in later steps is no result of it. Where it has not left the step, until `before` has.
Time endOfTrial(const RunSoFar& run, const RunSoFar& before, const QString& step);

/// "Both are the same until 01:20.0. Then, in “First run” alone, prometheus-2 has stopped."
QString comparisonInWords(const RunComparison& comparison, const QString& one, const QString& other, Time start);

} // namespace halab::app
