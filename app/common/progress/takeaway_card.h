#pragma once

// The card with which a lab ends: one sentence, the timelines of the student's runs, and their repair. The window and
// the terminal show it, and card_store.h keeps it.

#include "exercise/snapshot.h"
#include "lab/words/step_timeline.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

struct TakeawayCard {
    /// The timeline of one step, reduced to faults, alerts and notifications.
    struct Run {
        std::string title;
        /// The number of notifications in `rows`. std::nullopt if the lab has no receiver for them.
        std::optional<int> notificationCount;
        Time labStart = zeroTime, from = zeroTime, to = zeroTime;
        std::vector<lab::TimelineRow> rows = {};
    };

    std::string labTitle, sentence, description;
    std::vector<Run> runs = {};
    std::vector<lab::SceneLine> changedLines =
        {}; ///< The net change of files and flags with which the goal was reached.
    std::string moves = {}; ///< The actions with which the goal was reached, unless `changedLines` tells it all.
};

/// The kinds of timeline entry that a card has, with their names in a stored card.
const std::vector<std::pair<lab::TimelineBlock::Kind, std::string_view>>& cardBlockKinds();

/// Returns the card of a finished lab. Returns std::nullopt if the lab has none, or if a step on it was skipped.
/// `story` must have received all events of the run, except for an incident, whose report has its own.
std::optional<TakeawayCard> makeTakeawayCard(const lab::StepTimelineBuilder& timeline, const lab::Snapshot& snapshot);

/// Returns the result of `run`, such as "1 notification, 9 s after the alert", or an empty string if it counts none.
std::string describeCardResult(const TakeawayCard::Run& run);

} // namespace halab::app
