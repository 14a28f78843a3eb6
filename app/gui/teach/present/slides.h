#pragma once

// Records the scenes of one demo, for its slides.

#include "common/demo/demo_player.h"
#include "gui/teach/present/scene_frame.h"

namespace halab::app {

/// Plays a demo and keeps its frames. It needs no display, and may run on any one thread.
class SlideRecorder {
public:
    /// Starts the lab from its first step, in simulation if it supports that.
    Status open(lab::SessionOptions options);
    /// Lets a little lab time pass. Returns false once the demo has ended.
    bool advance() { return m_player.advance(); }
    /// Returns the share of the steps that have been played, from 0 to 1.
    double progress() const;
    /// Returns all frames once the demo has ended, or why it has failed.
    Result<QList<SceneFrame>> frames() const;
    std::vector<std::string> findMissedScenes() const { return m_player.findMissedScenes(); }

private:
    void addScene(const PlayedScene& played);

    SceneFrameBuilder m_builder;
    QList<SceneFrame> m_frames;
    DemoPlayer m_player{{.onScene = [this](const PlayedScene& played) { addScene(played); },
        .onEvents = [this](const std::vector<Event>& events) { m_builder.addEvents(events); }}};
};

} // namespace halab::app
