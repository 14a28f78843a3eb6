#pragma once

// Follows a running step through its storyboard, and tells the DemoDirector which scenes are due. Scenes keep their
// order. One whose event does not happen is skipped when a later check, question or the end of the step comes.

#include "exercise/storyboard.h"
#include "lab/evidence/evidence.h"

#include <deque>
#include <span>
#include <string>
#include <vector>

namespace halab::lab {

class StoryboardCursor {
public:
    struct DueScene {
        const SceneScript* script = nullptr;
        SceneTrigger::Kind trigger = {}; ///< Its own, or that of the scene whose moment it shares.
        Event event = {};
        Time dueAt = zeroTime;
    };

    /// `scenes` must outlive the cursor. Those without a moment at their beginning are due at once.
    explicit StoryboardCursor(std::span<const SceneScript> scenes = {});

    /// Called before an action of the solution. Returns true if the next scene announces it.
    bool onAction(const std::string& keyword);
    void onEvent(const Event& event, const Evidence& evidence);
    /// Moves on to the first remaining scene that has this trigger, if there is one.
    void skipTo(SceneTrigger::Kind kind, const std::string& id);
    void onStepPassed();
    /// Drops the next scene if it announces an action, which the presenter has done instead of the solution.
    void skipAnnouncement();
    std::vector<DueScene> takeDueScenes(Time now);

private:
    bool isNext(SceneTrigger::Kind kind) const;
    void advance(const Event& event = {});

    std::span<const SceneScript> m_remaining;
    std::deque<DueScene> m_reached;
};

} // namespace halab::lab
