#pragma once

// Turns a running lab into a demo: it decides at which events the lab stops for a scene, and what has to be done to
// reach the next one. The session owns it. It only observes, so a demo is the same run as a solved lab.
//
// The lab's own captions assume its solution. Once the presenter does something else, the captions describe the events
// instead. When those have ended, a scene announces that the demo returns to the start of that step.

#include "lab/demo/demo_actions.h"
#include "lab/demo/scene_writer.h"
#include "lab/demo/storyboard_cursor.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class DemoDirector {
public:
    /// All arguments must outlive the director.
    DemoDirector(const Runner& runner, Evidence& evidence, const DemoStart& start);

    // Each of the following three functions returns true if the lab must pause.

    /// Handles the next event of the trace. `isLabActing` is true while a solution or a step's button is running.
    bool onEvent(const Event& event, bool isLabActing);
    /// Called before the solution, or a step's button, performs `action`.
    bool onAction(const Action& action);
    /// Called after each evaluation of the checks, unless the lab is repeating finished steps.
    bool poll(bool isSolving, const std::string& solveError);

    /// Returns true while the scenes follow a fault of the presenter's own, during which no check matters.
    bool isImprovising() const { return m_intervention == Intervention::OwnFault && !m_exercise.isCluster(); }
    /// Returns the next move, which the caller must carry out.
    DemoMove takeMove();
    /// Returns the latest scenes, oldest first.
    SceneList scenes(const GuideView& guide);

private:
    /// What the presenter has done in the current step.
    enum class Intervention { None, AsTheStepAsks, OwnFault };

    bool onOwnAction(const Event& event);
    bool onImprovisedEvent(const Event& event);
    bool onScriptedEvent(const Event& event);
    void onStepStarted(int index);
    void onStepPassed(const Event& event);
    void onCheckPassed(const Event& event);
    void cueAuthoredCaption(const Event& event);
    void cueDueScenes();
    void cueChanges();
    void cueOpening();
    void cueSummary();
    void cueInterruption(std::string caption, int step);
    /// Adds a cue with the actions since the previous one. The reference is valid until the next call.
    Scene& cue(Scene::Kind kind, const Event& event = {}, std::string id = {});
    bool isNew(const std::string& topic);
    int findStep(const std::string& id) const;
    Duration quietTime() const;

    const Runner& m_runner;
    Evidence& m_evidence;
    const Exercise& m_exercise = m_evidence.exercise();
    DemoStart m_start;
    DemoActions m_actions;
    SceneWriter m_writer{m_evidence};
    std::vector<SceneCue> m_cues;
    SceneList m_scenes = std::make_shared<const std::vector<Scene>>();
    std::vector<std::string> m_omittedNoteKeys; ///< Of captions without a scene. The next scene takes them over.
    std::set<std::string> m_topics; ///< What has had its scene, so that it gets no second one.
    int m_step = -1; ///< The step that started last. The runner has moved on when it reports a step's end.
    StoryboardCursor m_cursor;
    std::vector<NodeSpec> m_nodesBefore; ///< The files and flags from which the next scene's changes are counted.
    bool m_hasAnnouncedFirstAction = false; ///< True from that scene until the solution reaches the action.
    bool m_hasOpened = false;
    Intervention m_intervention = Intervention::None;
    int m_interventionStep = -1;
    int m_solvedStep = -1; ///< The latest step whose solution was started.
    std::optional<DemoMove> m_announcedMove;
    Time m_lastPictureAt = Time::max();
    Time m_lastCueAt = zeroTime;
};

} // namespace halab::lab
