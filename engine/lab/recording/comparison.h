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

/// The first pair of moments that differ between two runs. An empty text means that the run had no further moments.
struct FirstDifference {
    NarratedMoment left, right;
};

struct RunComparison {
    std::vector<ComparedCheck> checks;
    std::optional<FirstDifference> firstDifference; ///< std::nullopt if both runs have the same moments.
};

/// Compares two runs. Returns an error if they are of different labs.
Result<RunComparison> compareRuns(const RecordingSummary& left, const RecordingSummary& right);

} // namespace halab::lab
