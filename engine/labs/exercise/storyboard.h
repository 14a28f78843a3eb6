#pragma once

// The scenes that a lab's author has written for a demo. Parsed from the key `demo.scenes` of the lab and of its steps.

#include "base/time.h"
#include "exercise/event_pattern.h"
#include "exercise/step_display.h"

#include <string>
#include <vector>

namespace halab::lab {

/// When the lab stops for a scene.
struct SceneTrigger {
    enum class Kind {
        Previous, ///< Together with the previous scene, or at the start of the step.
        Action, ///< Before the solution performs an action with the keyword `id`.
        Event,
        Check, ///< When the check `id` passes.
        Question, ///< Before the solution answers the question `id`.
        Answer, ///< When the check of the question `id` passes.
        End, ///< When the step passes.
        Moment, ///< Like End, but the scene shows the cluster as it was when the step's last check passed.
    };

    Kind kind = Kind::Previous;
    std::string id = {};
    EventPattern event = {};
    Duration delay{};
};

/// Selects lines of the nodes' files or flags. An empty member matches anything.
struct FileSelection {
    static constexpr char flags[] = "flags"; ///< The `name` of a node's command line.

    std::vector<std::string> nodes = {};
    std::string name = {}; ///< The end of the file's path.
    std::vector<std::string> lines = {}; ///< Parts of the lines to mark. If empty, the step's changes are shown.
};

struct SceneScript {
    std::string id;
    SceneTrigger trigger = {};
    std::string lead = {}, caption = {}, notes = {};
    SceneSubject subject = SceneSubject::Picture;
    SceneFocus focus = {};
    std::string headline = {}; ///< For SceneSubject::Title.
    StepChart chart = {};
    FileSelection file = {};
};

using Storyboard = std::vector<SceneScript>;

/// The beginning and the end of a demo. Each member may be empty.
struct LabDemo {
    std::string intro = {}, summary = {}; ///< The captions of the first and the last scene.
    Storyboard opening = {}; ///< Replaces `intro`.
    std::vector<std::string> lessons = {}; ///< Replace the steps' takeaways in the last scene.
    std::string summaryNotes = {};
};

} // namespace halab::lab
