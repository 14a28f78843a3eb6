// The part of Presenter that follows the lab, and keeps its scenes with their pictures.

#include "common/plain_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/talk_navigator.h"
#include "lab/words/event_captions.h"

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

namespace halab::app {

void Presenter::onOpened()
{
    m_builder = {};
    m_timeline.clear();
    m_latestEventCaption.clear();
    m_lastSceneNumber = 0;
    m_engineStep.reset();
    m_messages.clear();
    m_liveSnapshot.reset();
    if (!std::exchange(m_isRestarting, false)) { // otherwise the earlier scenes remain
        m_lesson = readLesson(m_controller.options().labFolder, m_controller.options().timing);
        m_frames.clear();
        m_votes.clear();
        m_answeredQuestions.clear();
        m_return.reset();
        m_shownIndex = -1;
        m_isBlack = m_isBlack && talkPage();
        m_lessonTimer.start();
    }
    m_firstLiveFrame = int(m_frames.size());
    m_isAdvancing = true;
    emitAllChanged();
}

void Presenter::addEvents(const std::vector<Event>& events)
{
    m_builder.addEvents(events);
    for (const auto& event : events) {
        m_timeline.onEvent(event);
        if (const auto caption = lab::findEventCaption(event); caption && m_lastSceneNumber > 0)
            m_latestEventCaption = caption->text;
    }
}

void Presenter::leaveLab()
{
    m_isRestarting = false;
    onOpened();
}

bool Presenter::hasNewScenes(const lab::Snapshot& snapshot) const
{
    return snapshot.scenes && !snapshot.scenes->empty() && snapshot.scenes->back().number > m_lastSceneNumber;
}

/// Lets the messages arrive whose effects the scene's caption may state. A pause would hold them in mid-flight.
void Presenter::catchUpWith(const lab::Scene& scene)
{
    m_controller.showEventsThrough(scene.event.id != 0 ? scene.event.id : std::numeric_limits<EventId>::max());
}

/// Keeps the lab going if it has no scene to stop at: until it is ready, and after a step with nothing to say.
void Presenter::onRawSnapshot(const lab::SnapshotPtr& snapshot)
{
    const auto& guide = snapshot->guide;
    const auto stepBefore = std::exchange(m_engineStep, guide.currentStep);
    if (hasNewScenes(*snapshot)) {
        if (m_isAdvancing || !m_controller.canControlTime()) // otherwise goTo() does this
            catchUpWith(*std::ranges::upper_bound(*snapshot->scenes, m_lastSceneNumber, {}, &lab::Scene::number));
        return;
    }
    if (!m_isAdvancing || guide.isCatchingUp())
        return;
    if (!stepBefore && !guide.ready)
        m_controller.runToFirstScene();
    else if (m_lastSceneNumber > 0 && stepBefore != guide.currentStep)
        m_controller.continueDemo(m_lastSceneNumber);
}

void Presenter::onSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_liveSnapshot = snapshot;
    if (hasNewScenes(*snapshot))
        return m_return ? continueReturn() : addNewScenes();
    if (m_controller.isPaused()) {
        for (auto& frame : std::span(m_frames).subspan(std::size_t(m_firstLiveFrame))) {
            auto settled = buildFrame(frame.scene);
            settled.chart = std::move(frame.chart);
            settled.votes = std::move(frame.votes);
            settled.outcome = frame.outcome;
            frame = std::move(settled);
        }
    }
    if (isRunning() || m_shownIndex >= m_firstLiveFrame)
        Q_EMIT frameChanged();
}

SceneFrame Presenter::buildFrame(const lab::Scene& scene) const
{
    auto frame = m_builder.build(makePlayedScene(scene, m_liveSnapshot, m_history, m_timeline), m_history);
    frame.messages = m_messages;
    frame.invitesAudience =
        scene.number == 1 && scene.kind == lab::Scene::Kind::Opening && !(m_talk && m_talk->hasPages());
    if (scene.kind != lab::Scene::Kind::Question)
        frame.votes = m_votes.value(sanitizeLine(scene.question.id));
    return frame;
}

void Presenter::addNewScenes()
{
    constexpr qsizetype framesMax = 500; // each one holds a snapshot
    const auto surplus = std::max<qsizetype>(0, m_frames.size() - framesMax);
    m_frames.remove(0, surplus);
    m_shownIndex = std::max(m_frames.isEmpty() ? -1 : 0, m_shownIndex - int(surplus));
    m_firstLiveFrame = std::max(0, m_firstLiveFrame - int(surplus));
    if (m_liveSnapshot->scenes->back().kind == lab::Scene::Kind::Event && m_shownIndex >= m_firstFrameOfPause)
        m_frames = m_frames.mid(0, m_shownIndex + 1); // the presenter has acted before the rest of the pause
    const int firstNew = m_firstFrameOfPause = int(m_frames.size());
    m_firstLiveFrame = std::min(m_firstLiveFrame, firstNew);
    m_latestEventCaption.clear();
    for (const auto& scene : *m_liveSnapshot->scenes) {
        if (scene.number <= m_lastSceneNumber)
            continue;
        m_lastSceneNumber = scene.number;
        m_frames << buildFrame(scene);
        if (scene.subject == lab::SceneSubject::Chart)
            requestChart(m_frames.last());
    }
    // Real programs cannot be paused, so their scenes wait until the teacher gets to them.
    if (std::exchange(m_isAdvancing, false) || m_frames[firstNew].scene.kind == lab::Scene::Kind::Event)
        m_shownIndex = m_firstLiveFrame = firstNew;
    if (m_controller.canControlTime() && !m_controller.isPaused())
        m_controller.setPaused(true);
    if (const double normalSpeed = std::exchange(m_normalSpeed, 0); normalSpeed > 0)
        m_controller.setSpeed(normalSpeed);
    beginResume();
    emitAllChanged();
}

void Presenter::requestChart(const SceneFrame& frame)
{
    const auto& node = frame.scene.chart.node;
    m_controller.request({.node = QString::fromStdString(node), .target = frame.chart.query.target, .body = {}}, this,
        [this, node, target = frame.chart.query.target](const LabAccess::Answer& response) {
            for (auto& waiting : m_frames) {
                if (waiting.scene.chart.node != node || waiting.chart.query.target != target)
                    continue;
                waiting.chart.status = response.status;
                waiting.chart.body = response.body;
            }
            Q_EMIT frameChanged();
        });
}

/// Leaves out the constant scrapes in a lab that sends alerts, because the alerts are what matters there.
void Presenter::onMessagesMoved(const std::vector<MovingGlyph>& messages)
{
    m_messages = messages;
    if (m_liveSnapshot && std::ranges::contains(m_liveSnapshot->links, lab::LinkLayer::Alert, &lab::LinkView::layer))
        std::erase_if(m_messages, [](const MovingGlyph& message) { return message.glyph == Glyph::Scrape; });
    for (auto& message : m_messages) // the lab has paused before it could tell whether this alert is news
        message.isNews = message.isNews || (message.isHeld && message.layer == lab::LinkLayer::Alert);
    if (m_controller.isPaused())
        for (auto& frame : std::span(m_frames).subspan(std::size_t(m_firstLiveFrame)))
            frame.messages = m_messages;
    Q_EMIT messagesChanged();
}

/// Freezes the scenes of a pause when it ends, whoever has ended it.
void Presenter::onPauseChanged()
{
    if (m_controller.isPaused() || !m_controller.canControlTime())
        return;
    m_firstLiveFrame = int(m_frames.size());
    if (!std::exchange(m_isAdvancing, true))
        emitAllChanged();
}

} // namespace halab::app
