#pragma once

// Selects the part of a run's timeline that belongs to a step, for the timeline's panel and for the scenes of a demo.

#include "exercise/snapshot.h"
#include "lab/words/step_timeline.h"

#include <string>
#include <vector>

namespace halab::app {

/// The time range of a run that the timeline of one step shows.
struct TimelinePart {
    Time from = zeroTime;
    Time passedAt = zeroTime; ///< When the step was passed; zeroTime while it is in progress.
    Time until = zeroTime; ///< The end of the displayed time range. Later events are not shown.
    lab::TopologyDisplayOptions display = {}; ///< Its evidence may name the only alert or silence to show.
};

/// Returns the time range of the events to show for a step, as of `now`. An empty `stepId` selects the current step.
/// The range reaches back to an earlier step in two cases: the step only asks questions, or the step has finished
/// without any new event.
TimelinePart findTimelinePart(
    const lab::StepTimelineBuilder& reader, const lab::Snapshot& snapshot, Time now, const std::string& stepId = {});

/// Returns the node names in the topology view's left-to-right order. That order follows an alert from its cause to its
/// effect, from scrape targets to receivers.
std::vector<std::string> nodesInOrder(const lab::Snapshot& snapshot);

/// Returns true if `block` is about another alert or silence than the one that the step names as its evidence.
bool isOffTopic(const lab::TimelineBlock& block, const lab::TopologyDisplayOptions& display);
/// Labels a reminder like any other notification. Its name would tell a student the cause that they are looking for.
void hideReminder(lab::TimelineBlock& block);

/// Returns a row as one line, such as "app: stopped → started", or an empty string if it has only ticks.
std::string describeTimelineRow(const lab::TimelineRow& row, Time now);

} // namespace halab::app
