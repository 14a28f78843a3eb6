#pragma once

// Writes the scenes of a demo. The DemoDirector notes a cue while an event is being handled, when the guide cannot be
// read. The writer later completes each cue from the guide, and from the step's `demo` keys.

#include "exercise/guide_view.h"
#include "exercise/scene.h"
#include "exercise/storyboard.h"
#include "lab/evidence/evidence.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

struct SceneCue {
    Scene scene; ///< As far as it is known. Its `lead` states the actions since the previous cue.
    Time at = zeroTime;
    std::string id = {}; ///< The question of a question or an answer, or the round whose result is narrated.
    std::optional<SceneTrigger::Kind> trigger = {}; ///< Set for a scene of a storyboard.
};

class SceneWriter {
public:
    /// `evidence` must outlive the writer.
    explicit SceneWriter(const Evidence& evidence)
        : m_evidence(evidence)
    {
    }

    /// Returns the scenes of `cues`, which belong to one pause of the lab. A cue may give no scene, or several.
    std::vector<Scene> write(std::vector<SceneCue> cues, const GuideView& guide);

private:
    void addStoryboardScene(SceneCue cue, const StepView& view, std::vector<Scene>& out);
    void addDefaultScene(SceneCue cue, const GuideView& guide, std::vector<Scene>& out);
    void addPremise(Scene& question, const StepView& view, std::vector<Scene>& out);
    void chooseMoment(Scene& scene, const GuideView& guide) const;
    static bool completeTakeaway(Scene& scene, const StepView& view, std::vector<Scene>& out);
    bool completeQuestion(Scene& scene, const std::string& id, const StepView& step) const;
    void addOutcomes(Scene& scene, const GuideView& guide);
    void chooseSubject(Scene& scene, const StepView& view, std::vector<Scene>& out);
    void addLeadAndNotes(Scene& scene, const StepView& view);
    std::string fill(const std::string& text) const;

    const Evidence& m_evidence;
    Time m_shownUntil = zeroTime; ///< The moment of the latest scene.
    std::set<int> m_begunSteps; ///< The steps that have had a scene.
    std::set<int> m_ledSteps; ///< The steps whose lead has been shown.
    std::set<std::string> m_openPredictions; ///< The predictions that were asked, and whose outcome is still to come.
    std::set<int> m_chartedSteps; ///< The steps whose charts have had their scenes.
};

} // namespace halab::lab
