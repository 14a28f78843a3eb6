#pragma once

// Summarizes a recorded run for a report: the task, actions and observations of each step, the points with their
// reasons, and the decisive moments.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::lab {

/// One event of the run, described in a sentence.
struct NarratedMoment {
    Time at = zeroTime;
    EventId event = 0;
    std::string text;
    bool isCommand = false; ///< True for a deliberate action, as opposed to its effects.
};

struct RecordedStepSummary {
    StepView step; ///< The step's state at the end of the run.
    Time from = zeroTime, to = zeroTime; ///< When the step was the current one; zeroTime if it never was.
    std::vector<NarratedMoment> moments; ///< In chronological order.
    std::size_t omittedMoments = 0; ///< Number of moments left out of `moments`.
    std::vector<NarratedMoment> decisiveMoments; ///< The moments to illustrate with a diagram.
};

struct RecordingSummary {
    RecordedLab lab;
    Duration length{};
    GuideView guide; ///< The result of evaluating the recording again.
    bool matchesRecordedResult = true; ///< True if the recording stores the same points and verdict.
    std::vector<RecordedStepSummary> steps; ///< A user's cluster has a single untitled step.
};

/// Evaluates the recording's checks again and builds its summary.
Result<RecordingSummary> summarizeRecording(const Recording& recording);

/// Returns the nodes and links at `moment`. The snapshot's guide is empty.
Snapshot snapshotAt(const Recording& recording, Time moment);
/// Returns the events that were visible to the student, up to `moment`.
std::vector<Event> eventsUntil(const Recording& recording, Time moment);

} // namespace halab::lab
