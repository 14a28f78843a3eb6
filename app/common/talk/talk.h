#pragma once

// Arranges the demos of a track, or of several labs, as one talk. The projector, the slides and the terminal all follow
// this plan.

#include "base/result.h"
#include "exercise/scene.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// A lab that the audience does on its own.
struct TalkAssignment {
    std::string labFolder = {}; ///< Empty if there is no such lab.
    int minutes = 0;
};

/// A title, an agenda, an exercise, a challenge, a break or the ending.
struct TalkPart {
    std::string title; ///< For the progress.
    std::vector<lab::Scene> cards = {}; ///< Scenes that need no lab. They come before the demo.
    std::string labFolder = {}; ///< The lab whose demo follows the cards. May be empty.
    std::string timing = {}; ///< The timing with which that lab runs.
    int demoMinutes = 0; ///< What the track's timetable gives the demo. 0 outside a track.
    TalkAssignment assignment = {}; ///< What the last card asks the audience to do.
    bool invitesAudience = false; ///< The cards show how to join, if a class is open.
};

struct Talk {
    std::string title;
    std::vector<TalkPart> parts = {};
    /// What the talk was planned with. `trackId` is empty for one lab or a list of labs.
    std::string trackId = {}, timing = {};
};

/// Plans the track `id` of the course in `courseFolder`, or returns std::nullopt if there is none. Its challenges are
/// only announced, because their demos would give the solutions away. A lab that lacks `timing` gets its first one.
std::optional<Talk> planTrackTalk(const std::string& courseFolder, const std::string& id, const std::string& timing);

/// Plans the demo of one lab, without any cards.
Talk planLabTalk(const std::string& folder, const std::string& timing);

/// Plans a talk of several labs, with a title and an agenda. A lab that lacks `timing` gets its first one.
Result<Talk> planTalkOfLabs(const std::vector<std::string>& names, const std::string& timing);

/// Plans what a command line names: one track of the built-in course, one lab, or several labs. A lab takes precedence
/// over a track of the same name. An empty `timing` means the first one of a single lab, and otherwise classroom.
Result<Talk> planNamedTalk(const std::vector<std::string>& names, const std::string& timing);

/// Returns the error for a `name` that is closer to a track's than to any lab's, and otherwise `labError`.
Error suggestTrack(const std::string& name, Error labError);

/// Returns true if `names` is one track of the built-in course, or a list that begins with a lab.
bool namesTalk(const std::vector<std::string>& names);

} // namespace halab::app
