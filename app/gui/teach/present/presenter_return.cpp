// The part of Presenter that takes the lab back to an earlier scene: to improvise from there, or to end improvising.

#include "common/plain_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/presenter.h"

#include <algorithm>
#include <ranges>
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
        return beginReturn(*shown(), std::move(onReady));
    if (!isPresent)
        goTo(int(m_frames.size()) - 1);
    onReady();
}

void Presenter::returnToScript()
{
    if (!isImprovising())
        return;
    m_shownIndex = int(m_frames.rend() - std::ranges::find_if(std::views::reverse(m_frames), isScriptedFrame)) - 1;
    beginReturn(*shown(), [] {});
}

void Presenter::resumeAfter(QList<SceneFrame> shownFrames)
{
    while (!shownFrames.isEmpty() && !isScriptedFrame(shownFrames.last()))
        shownFrames.removeLast();
    if (shownFrames.size() < 2 || talkPage() || !m_controller.canControlTime())
        return;
    m_frames = std::move(shownFrames);
    m_shownIndex = int(m_frames.size()) - 1;
    beginReturn(*shown(), [] {});
}

void Presenter::beginResume()
{
    const auto target = std::exchange(m_resumeTarget, std::nullopt);
    if (!target || talkPage() || !m_controller.canControlTime() || endsReturnTo(target->scene, m_frames.first().scene))
        return;
    m_frames = {m_frames.first(), m_frames.first()}; // the target will replace the second one
    m_shownIndex = 1;
    SceneFrame frame{{.scene = target->scene}};
    frame.votes = target->votes.value(sanitizeLine(frame.scene.question.id));
    beginReturn(frame, [] {});
    m_votes = target->votes;
}

bool Presenter::isAtScriptedScene() const
{
    return !talkPage() && !m_return && !m_resumeTarget && shown() && isScriptedFrame(*shown());
}

void Presenter::beginReturn(const SceneFrame& target, std::function<void()> onReady)
{
    m_return = Return{.target = target, .onReady = std::move(onReady)};
    m_frames.resize(m_shownIndex + 1);
    m_firstLiveFrame = int(m_frames.size());
    m_votes.clear(); // the questions of the dropped frames will be asked again
    m_answeredQuestions.clear();
    for (const auto& frame : std::as_const(m_frames))
        if (!frame.votes.isEmpty())
            m_votes[sanitizeLine(frame.question().id)] = frame.votes;
    m_isRestarting = true;
    m_controller.returnDemoTo(m_return->target.scene.step);
    emitAllChanged();
}

/// Passes over the new scenes that come before the target, and replaces the last frame once the lab has reached it.
void Presenter::continueReturn()
{
    if (m_isRestarting) // these are scenes of the old run
        return;
    for (const auto& scene : *m_liveSnapshot->scenes) {
        if (scene.number > m_lastSceneNumber && endsReturnTo(m_return->target.scene, scene))
            break;
        m_lastSceneNumber = std::max(m_lastSceneNumber, scene.number);
    }
    if (!hasNewScenes(*m_liveSnapshot)) {
        speedUp();
        return m_controller.continueDemo(m_lastSceneNumber);
    }
    const auto [replaced, onReady] = *std::exchange(m_return, std::nullopt);
    m_frames.removeLast();
    addNewScenes();
    if (auto& frame = m_frames[m_shownIndex];
        !replaced.votes.isEmpty() && frame.question().id == replaced.question().id) {
        frame.votes = replaced.votes;
        emitAllChanged();
    }
    onReady();
}

} // namespace halab::app
