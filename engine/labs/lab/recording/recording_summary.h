#pragma once

// Summarizes a recorded run for a report: the task, actions and observations of each step, the points with their
// reasons, and the decisive moments.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// One event of the run, described in a sentence.
struct NarratedMoment {
    Time at = zeroTime;
    EventId event = 0;
    std::string text;
    /// True if this event is a command, such as stopping a node, and not an effect in the cluster.
    bool isCommand = false;
};

struct RecordedStepSummary {
    StepView step; ///< The step's state at the end of the run.
    /// The times at which the exercise step started and ended. Both are zeroTime if the step never started.
    Time from = zeroTime, to = zeroTime;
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
    GuideView guide; ///< The exercise's steps, checks and points, obtained by grading the recording again.
    /// True if evaluating the checks again gave the same points and verdict as the recording stores.
    bool matchesRecordedResult = true;
    /// One summary per exercise step. A recording of a user's own cluster has a single untitled step.
    std::vector<RecordedStepSummary> steps;
};

/// Evaluates the recording's checks again and builds its summary.
Result<RecordingSummary> summarizeRecording(const Recording& recording);

/// What a drawing of the cluster shows of one moment.
struct RecordedPicture {
    Snapshot snapshot; ///< The nodes and links. The guide is empty.
    std::vector<Event> recentEvents; ///< Only events that were visible to the student, oldest first.
};

/// Returns the picture of each of `moments`, with the events of the last `eventAgeMax`. Reads the recording only once.
std::map<Time, RecordedPicture> picturesAt(
    const Recording& recording, const std::set<Time>& moments, Duration eventAgeMax);

} // namespace halab::lab
