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
    std::vector<NarratedMoment> moments; ///< The step's notable events with their descriptions, in chronological order.
    /// Number of events left out of the step's event list, `moments`, because the list was full or they were repeated
    /// reminders.
    std::size_t omittedMoments = 0;
    /// The step's key events, each of which is illustrated with a diagram of the cluster.
    std::vector<NarratedMoment> decisiveMoments;
};

struct RecordingSummary {
    RecordedLab lab;
    Duration length{};
    GuideView guide; ///< The result of evaluating the recording again.
    /// True if evaluating the checks again gave the same points and verdict as the recording stores.
    bool matchesRecordedResult = true;
    /// One summary per exercise step. A recording of a user's own cluster has a single untitled step.
    std::vector<RecordedStepSummary> steps;
};

/// Evaluates the recording's checks again and builds its summary.
Result<RecordingSummary> summarizeRecording(const Recording& recording);

/// Returns the nodes and links at `moment`. The snapshot's guide is empty.
Snapshot snapshotAt(const Recording& recording, Time moment);
/// Returns the events that were visible to the student, up to `moment`.
std::vector<Event> eventsUntil(const Recording& recording, Time moment);

} // namespace halab::lab
