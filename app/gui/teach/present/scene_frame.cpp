#include "gui/teach/present/scene_frame.h"

#include <utility>

namespace halab::app {

void SceneFrameBuilder::addEvents(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        m_samples.add(event);
        m_pods.add(event);
    }
}

SceneFrame SceneFrameBuilder::build(PlayedScene played, const StateHistory& history) const
{
    SceneFrame frame{std::move(played)};
    if (frame.scene.subject == lab::SceneSubject::Pods)
        frame.lanes = m_pods.lanes(*frame.snapshot);
    if (frame.scene.subject == lab::SceneSubject::Samples) {
        const auto target = history.at(*frame.snapshot, {.samples = true}).sampleTarget;
        frame.lanes = m_samples.lanes(*frame.snapshot, history.scrapes(), target);
    }
    return frame;
}

} // namespace halab::app
