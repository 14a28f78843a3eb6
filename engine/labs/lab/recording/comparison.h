#pragma once

// Compares two runs of the same lab: the points and times of each check, and the first moment at which they differ.

#include "lab/recording/recording_summary.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

struct ComparedCheck {
    /// The result of the check in one of the runs.
    struct Side {
        ExerciseVerdict verdict = ExerciseVerdict::Unknown;
        int earnedPoints = 0;
        Duration elapsed{};
    };

    std::string step, title;
    int points = 0;
    Side left, right;
};

/// The point at which two runs first differ, with one narrated event from each run. If a run has no more narrated
/// events, its entry (`left` or `right`) has an empty text.
struct FirstDifference {
    NarratedMoment left, right;
};

struct RunComparison {
    std::vector<ComparedCheck> checks;
    /// The first pair of events whose descriptions differ between the two runs. std::nullopt if both runs have the same
    /// descriptions in the same order.
    std::optional<FirstDifference> firstDifference;
};

/// Compares two runs. Returns an error if they are of different labs.
Result<RunComparison> compareRuns(const RecordingSummary& left, const RecordingSummary& right);

} // namespace halab::lab
