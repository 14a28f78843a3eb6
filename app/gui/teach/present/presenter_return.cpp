// The part of Presenter that takes the lab back to an earlier scene: to improvise from there, or to end improvising.

#include "common/plain_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/presenter.h"

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

bool isScriptedFrame(const SceneFrame& frame)
{
    const auto& scene = frame.scene;
    return scene.step >= 0 && scene.kind != lab::Scene::Kind::Event && scene.kind != lab::Scene::Kind::Interruption;
}

/// Returns true if `scene` of the new run is `wanted`, or shows that the run has missed it.
bool endsReturnTo(const lab::Scene& wanted, const lab::Scene& scene)
{
    using enum lab::Scene::Kind;
    const auto ownKeyOf = [](const lab::Scene& owner) { return owner.noteKeys.empty() ? "" : owner.noteKeys.back(); };
    return scene.step > wanted.step || scene.kind == Summary || scene.kind == Interruption || scene.kind == Event ||
        (scene.kind == wanted.kind && scene.question.id == wanted.question.id && scene.lines == wanted.lines &&
            ownKeyOf(scene) == ownKeyOf(wanted));
}

} // namespace

bool Presenter::isImprovising() const
{
    return !talkPage() && std::ranges::any_of(m_frames, isScriptedFrame) && !isScriptedFrame(m_frames.last());
}

void Presenter::prepareForFault(std::function<void()> onReady)
{
    if (talkPage() || m_return)
        return;
    const bool isPresent = !shown() || (m_isAdvancing ? isAtEnd() : m_shownIndex >= m_firstFrameOfPause);
    if (!isPresent && isScriptedFrame(*shown()) && m_controller.canControlTime())
        return beginReturn(std::move(onReady));
    if (!isPresent)
        goTo(int(m_frames.size()) - 1);
    onReady();
}

void Presenter::returnToScript()
{
    if (!isImprovising())
        return;
    m_shownIndex = int(m_frames.rend() - std::find_if(m_frames.rbegin(), m_frames.rend(), isScriptedFrame)) - 1;
    beginReturn([] {});
}

void Presenter::resumeAfter(QList<SceneFrame> shownFrames)
{
    while (!shownFrames.isEmpty() && !isScriptedFrame(shownFrames.last()))
        shownFrames.removeLast();
    if (shownFrames.size() < 2 || talkPage() || !m_controller.canControlTime())
        return;
    m_frames = std::move(shownFrames);
    m_shownIndex = int(m_frames.size()) - 1;
    beginReturn([] {});
}

void Presenter::beginReturn(std::function<void()> onReady)
{
    m_frames.resize(m_shownIndex + 1);
    m_firstLiveFrame = int(m_frames.size());
    m_votes.clear(); // the questions of the dropped frames will be asked again
    for (const auto& frame : std::as_const(m_frames))
        if (!frame.votes.isEmpty())
            m_votes[sanitizeLine(frame.scene.question.id)] = frame.votes;
    m_return = Return{std::move(onReady)};
    m_isRestarting = true;
    m_controller.returnDemoTo(m_frames.last().scene.step);
    emitAllChanged();
}

/// Passes over the new scenes that come before the last frame's, and replaces that frame once the lab has reached it.
void Presenter::continueReturn()
{
    if (m_isRestarting) // these are scenes of the old run
        return;
    for (const auto& scene : *m_liveSnapshot->scenes) {
        if (scene.number > m_lastSceneNumber && endsReturnTo(m_frames.last().scene, scene))
            break;
        m_lastSceneNumber = std::max(m_lastSceneNumber, scene.number);
    }
    if (!hasNewScenes(*m_liveSnapshot)) {
        speedUp();
        return m_controller.continueDemo(m_lastSceneNumber);
    }
    const auto finished = std::exchange(m_return, std::nullopt);
    const auto replaced = m_frames.takeLast();
    addNewScenes();
    if (auto& frame = m_frames[m_shownIndex];
        !replaced.votes.isEmpty() && frame.scene.question.id == replaced.scene.question.id) {
        frame.votes = replaced.votes;
        emitAllChanged();
    }
    if (finished)
        finished->onReady();
}

} // namespace halab::app
