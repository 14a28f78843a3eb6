#pragma once

// One stop of a demo. The DemoDirector writes the scenes, and the projector, the slides and the terminal show them.

#include "exercise/scene_line.h"
#include "exercise/step_display.h"
#include "host/trace.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct StepOutcome;

struct SceneQuestion {
    struct Choice {
        std::string id, text;
        bool isCorrect = false; ///< False until the answer is revealed.
    };

    std::string id; ///< Empty if the scene has no question.
    /// Empty if the question asks for a number. The scene of its answer then has that number as its only choice.
    std::vector<Choice> choices = {};
    bool isNumber = false;
    bool isTime = false; ///< The number is a duration in seconds.
    bool isCount = false; ///< The number is a whole one.
    double min = 0, max = 0; ///< The range of the number.
    std::string prompt = {};
    std::string reason = {}; ///< Why the answer is right. Empty until it is revealed.
};

/// All texts are in the reader's language, and may contain a lab's inline Markdown.
struct Scene {
    enum class Kind {
        Opening,
        Narration, ///< The lab's own caption for an event.
        Chart, ///< A chart that a later scene builds on.
        Question,
        Answer, ///< The answer to a question that does not end its step.
        Takeaway, ///< The end of a step. If a question has ended it, this scene also has the answer.
        Summary,
        Event, ///< An event that follows the presenter's own fault.
        /// The demo cannot go on from this state, and `details` says what will happen instead. No other scene is
        /// followed by a jump in lab time.
        Interruption,
        Announcement, ///< What is about to be done.
    };

    Kind kind = Kind::Narration;
    std::uint64_t number = 0; ///< Counts from 1 in each run.
    int step = -1; ///< The zero-based step, or -1 in a lab without steps.
    Event event = {}; ///< The event at which the demo has stopped. Its ID is 0 if there is none.
    std::string lead = {}; ///< What was done since the previous scene, or the premise of a question. May be empty.
    std::string caption = {};
    std::string details = {};
    SceneSubject subject = SceneSubject::Picture;
    StepChart chart = {}; ///< For SceneSubject::Chart.
    std::vector<std::string> lessons = {}; ///< For SceneSubject::Lessons.
    SceneQuestion question = {};
    std::vector<SceneQuestion> outcomes = {}; ///< The earlier predictions whose outcomes `details` reveals.
    /// The keys of the speaker notes that belong to this scene (lab/demo/note_keys.h). The last one is its own.
    std::vector<std::string> noteKeys = {};
    std::string remark = {}; ///< What a student would read at this point. Only for the presenter.
    std::string headline = {}; ///< For SceneSubject::Title.
    std::string notes = {}; ///< The storyboard's speaker notes, in Markdown.
    std::string nextCaption = {}; ///< The caption that the script has next. Empty if it depends on the run.
    std::vector<SceneLine> lines = {}; ///< For SceneSubject::File.
    SceneFocus focus = {};
    std::shared_ptr<const StepOutcome> moment = {}; ///< nullptr if the scene shows the present.
    /// When the audience last saw the picture before this moment. Time::max() if it has not seen it yet.
    Time previousPictureAt = Time::max();
};

using SceneList = std::shared_ptr<const std::vector<Scene>>;

} // namespace halab::lab
