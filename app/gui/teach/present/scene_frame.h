#pragma once

#include "classroom/audience.h"
#include "common/demo/played_scene.h"
#include "common/talk/talk.h"
#include "gui/session/message_animator.h"
#include "gui/views/evidence/pod_history.h"
#include "gui/views/evidence/sample_history.h"

#include <QMap>
#include <QStringList>

#include <vector>

namespace halab::app {

/// What an open class adds to a scene.
struct RoomNotice {
    QString url = {}; ///< Where the audience joins. Empty if the scene does not show it.
    QStringList status = {}; ///< Lines such as "29 of 32 have voted."

    bool operator==(const RoomNotice&) const = default;
};

/// Everything that a SceneView needs to draw one scene. It stays valid when the lab moves on or ends.
struct SceneFrame : PlayedScene {
    std::vector<MovingGlyph> messages = {}; ///< Messages that are frozen in flight.
    Lanes lanes = {}; ///< For a scene that shows the timeline, samples or pods.
    /// How many students gave each answer, by a choice's ID or by a number. Empty if no votes are shown.
    QMap<QString, int> votes = {};
    RoomNotice room = {};
    TalkAssignment assignment = {}; ///< For a talk's page "Your turn".
    bool invitesAudience = false; ///< For a talk's page that shows how to join.
    /// For a copy of a scene that compares the votes on a prediction with its outcome: the index in Scene::outcomes.
    int outcome = -1;

    /// Returns the question that `votes` belong to.
    const lab::SceneQuestion& question() const
    {
        return outcome < 0 ? scene.question : scene.outcomes.at(std::size_t(outcome));
    }
};

/// Returns the questions whose answers `scene` reveals.
std::vector<lab::SceneQuestion> answeredQuestionsOf(const lab::Scene& scene);
/// Returns `question` as the audience votes on it, in plain text and without its lab.
classroom::PollQuestion makePollQuestion(const lab::SceneQuestion& question);

/// Returns the timeline of `story`, which ends at the time of `snapshot`.
Lanes makeSceneTimelineLanes(const SceneTimeline& timeline, const lab::Snapshot& snapshot);

/// Follows a run's events, to add the samples and pods to its scenes.
class SceneFrameBuilder {
public:
    void addEvents(const std::vector<Event>& events);
    SceneFrame build(PlayedScene played, const StateHistory& history) const;
    /// Returns the message of `event`, and the copies that its node sent at the same time, frozen halfway.
    std::vector<MovingGlyph> freezeMessagesOf(const Event& event) const;

private:
    std::vector<Event> m_latestEvents; ///< The events with the time of the latest one.
    SampleHistory m_samples;
    PodHistory m_pods;
};

} // namespace halab::app
