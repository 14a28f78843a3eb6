#pragma once

#include "common/demo/played_scene.h"
#include "gui/session/message_animator.h"
#include "gui/views/evidence/pod_history.h"
#include "gui/views/evidence/sample_history.h"

#include <QMap>

#include <vector>

namespace halab::app {

/// Everything that a SceneView needs to draw one scene. It stays valid when the lab moves on or ends.
struct SceneFrame : PlayedScene {
    std::vector<MovingGlyph> messages = {}; ///< Messages that are frozen in flight.
    Lanes lanes = {}; ///< For a scene that shows samples or pods.
    /// How many students gave each answer, by a choice's ID or text, or by a number. Empty if no votes are shown.
    QMap<QString, int> votes = {};
};

/// Follows a run's events, to add the samples and pods to its scenes.
class SceneFrameBuilder {
public:
    void addEvents(const std::vector<Event>& events);
    SceneFrame build(PlayedScene played, const StateHistory& history) const;

private:
    SampleHistory m_samples;
    PodHistory m_pods;
};

} // namespace halab::app
