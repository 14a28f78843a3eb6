#include "gui/teach/present/slides.h"

#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/runner/runner.h"

#include <algorithm>

namespace halab::app {

Status SlideRecorder::open(lab::SessionOptions options)
{
    const auto exercise =
        lab::loadExercise(makeMachineHost()->host().disk(), options.labFolder, options.timing, 0, options.part);
    HALAB_TRY(exercise);
    if (lab::runsOn(exercise->runtimes, "simulated"))
        options.runtime = "simulated";
    return m_player.open({.labFolder = options.labFolder,
        .runtime = options.runtime,
        .binaries = options.binaries,
        .timing = options.timing,
        .seed = options.seed,
        .part = options.part});
}

void SlideRecorder::addScene(const PlayedScene& played)
{
    auto& frame = m_frames.emplace_back(m_builder.build(played, m_player.history()));
    frame.messages = m_builder.freezeMessagesOf(played.scene.event);
}

double SlideRecorder::progress() const
{
    const auto& session = m_player.session();
    const auto stepCount = double(session.exercise().steps.size());
    return session.runner().isFinished() ? 1 : std::max(0, session.runner().currentStep()) / stepCount;
}

Result<QList<SceneFrame>> SlideRecorder::frames() const
{
    if (!m_player.failure().empty())
        return fail(ErrorKind::InvalidInput, m_player.failure());
    return m_frames;
}

} // namespace halab::app
