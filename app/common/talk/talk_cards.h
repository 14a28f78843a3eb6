#pragma once

// Words the scenes that a talk has between its demos, with their speaker notes.

#include "exercise/scene.h"
#include "lab/loading/loader.h"

#include <string>
#include <vector>

namespace halab::app {

/// A lab or a break in a talk's schedule.
struct TalkItem {
    lab::ExerciseSummary lab = {}; ///< Its folder is empty for a break.
    std::string number = {}; ///< "7" or "C2". Empty outside the course.
    int minutes = 0; ///< As in lab::CourseTrack::Item.
    int demoMinutes = 0; ///< The part of `minutes` for the demo. 0 outside a track.
    bool isAnnouncedOnly = false;
    bool hasHandOver = false; ///< True if the audience does the exercise before its demo.

    bool isBreak() const { return lab.folder.empty(); }
    std::string numberedTitle() const { return number.empty() ? lab.title : number + " · " + lab.title; }
};

/// Both texts are a track's, and may be empty.
lab::Scene makeTitleCard(const std::string& title, const std::string& description);
/// Returns the card that says how to get HA Lab, and how to join.
lab::Scene makeSetupCard();
/// Returns one card for the labs between two breaks, or more if they would not fit.
std::vector<lab::Scene> makeAgendaCards(const std::string& heading, const std::vector<TalkItem>& items);
lab::Scene makeExerciseCard(const TalkItem& item);
lab::Scene makeHandOverCard(const TalkItem& item);
lab::Scene makeChallengeCard(const TalkItem& item);
/// `next` follows the break, and may be nullptr.
lab::Scene makeBreakCard(const TalkItem& item, const TalkItem* next);
/// Both texts are a track's, and may be empty.
lab::Scene makeEndingCard(const std::string& title, const std::string& ending);

} // namespace halab::app
