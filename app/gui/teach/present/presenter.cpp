// The part of Presenter that handles the teacher's input. presenter_lab.cpp handles updates from the lab, and
// presenter_votes.cpp the votes.

#include "gui/teach/present/presenter.h"

#include "common/plain_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/talk_navigator.h"
#include "gui/workspace/panes/time_buttons.h"

#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace halab::app {

Presenter::Presenter(LabController& controller, const StateHistory& history, const std::vector<Event>& events)
    : m_controller(controller)
    , m_history(history)
    , m_waitedForReader(controller.waitsForReader())
{
    controller.setWaitsForReader(false); // the guide is not shown
    controller.setLabPauses(false); // they have their scenes
    controller.setPresenting(true);
    connect(&controller, &LabController::opened, this, &Presenter::onOpened);
    connect(&controller, &LabController::restarting, this, [this] { m_isRestarting = true; });
    connect(&controller, &LabController::rawSnapshotReceived, this, &Presenter::onRawSnapshot);
    connect(&controller, &LabController::snapshotChanged, this, &Presenter::onSnapshot);
    connect(
        &controller, &LabController::eventsArrived, this, [this](const lab::EventBatch& batch) { addEvents(*batch); });
    connect(&controller, &LabController::messagesMoved, this, &Presenter::onMessagesMoved);
    connect(&controller, &LabController::pauseChanged, this, &Presenter::onPauseChanged);
    connect(&controller, &LabController::failed, this, &Presenter::endRequested); // the main window says why
    onOpened();
    addEvents(events);
    m_liveSnapshot = controller.snapshot();
}

Presenter::~Presenter() { finish(); }

void Presenter::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    disconnect(&m_controller, nullptr, this, nullptr);
    m_talk = nullptr;
    m_controller.setPresenting(false);
    m_controller.setLabPauses(TimeButtons::areExercisePausesEnabled());
    m_controller.setWaitsForReader(m_waitedForReader);
    if (m_normalSpeed > 0)
        m_controller.setSpeed(m_normalSpeed);
}

void Presenter::setTalk(TalkNavigator* talk)
{
    m_talk = talk;
    emitAllChanged();
}

const SceneFrame* Presenter::talkPage() const { return m_talk ? m_talk->page() : nullptr; }

const SceneFrame* Presenter::shown() const
{
    if (const auto* page = talkPage())
        return page;
    return m_shownIndex < 0 ? nullptr : &m_frames[m_shownIndex];
}

const lab::Scene* Presenter::upcomingScene() const
{
    if (m_talk && (talkPage() || isDemoOver()) && (m_talk->upcomingScene() || m_talk->isAtEnd()))
        return m_talk->upcomingScene();
    const int index = talkPage() ? m_shownIndex : m_shownIndex + 1;
    return index >= 0 && index < m_frames.size() ? &m_frames[index].scene : nullptr;
}

SceneFrame Presenter::visibleFrame() const
{
    if (m_return) {
        auto frame = m_frames.last();
        frame.scene.lead = tr("The lab returns to this moment…").toStdString();
        return frame;
    }
    if (shown() && !isRunning()) {
        auto frame = *shown();
        frame.room = m_roomNotice;
        return frame;
    }
    lab::Scene running{.step = m_liveSnapshot ? m_liveSnapshot->guide.currentStep : -1,
        .lead = runningText().toStdString(),
        .caption = m_latestEventCaption};
    if (shown() && running.caption.empty()) {
        running.lead = tr("%1 A moment ago:").arg(runningText()).toStdString();
        running.caption = shown()->scene.caption;
    }
    auto frame = m_liveSnapshot ? buildFrame(running) : SceneFrame{{.scene = running}};
    frame.room = m_roomNotice;
    return frame;
}

void Presenter::setRoomNotice(const RoomNotice& notice)
{
    if (std::exchange(m_roomNotice, notice) != notice)
        Q_EMIT frameChanged();
}

std::vector<MovingGlyph> Presenter::visibleMessages() const
{
    return shown() && !isRunning() ? shown()->messages : m_messages;
}

QString Presenter::runningText() const
{
    if (!shown())
        return tr("The cluster is starting…");
    if (m_isRestarting || (m_liveSnapshot && m_liveSnapshot->guide.isCatchingUp()))
        return tr("The lab starts again, and repeats the earlier steps.");
    return m_normalSpeed > 0 ? tr("Time runs faster until something happens.") : tr("Time is running.");
}

bool Presenter::isDemoOver() const
{
    return m_shownIndex >= 0 && isAtEnd() && m_frames.last().scene.kind == lab::Scene::Kind::Summary;
}

bool Presenter::isOver() const { return (talkPage() || isDemoOver()) && (!m_talk || m_talk->isAtEnd()); }

void Presenter::emitAllChanged()
{
    if (shown() && !m_return)
        for (const auto& question : answeredQuestionsOf(shown()->scene))
            m_answeredQuestions << sanitizeLine(question.id);
    Q_EMIT frameChanged();
    Q_EMIT sceneChanged();
}

void Presenter::next()
{
    if (m_isBlack)
        return toggleBlack();
    if (!shown() || m_return || isOver() || advanceTalk() || revealVotes() || revealOutcome())
        return;
    if (!isAtEnd())
        return goTo(m_shownIndex + 1);
    if (m_isAdvancing && !m_controller.isPaused()) // it may have been paused manually on the way
        return speedUp();
    m_isAdvancing = true;
    m_latestEventCaption.clear();
    m_controller.continueDemo(m_lastSceneNumber);
    emitAllChanged();
}

/// Goes to the talk's next page. Returns false if the next scene is the lab's.
bool Presenter::advanceTalk()
{
    if (!m_talk || (!talkPage() && !isDemoOver()))
        return false;
    if (talkPage())
        m_talk->next();
    else
        m_talk->continueAfter(m_frames);
    if (m_frames.isEmpty() || m_firstLiveFrame == 0) // a break before the demo does not count as its time
        m_lessonTimer.start();
    emitAllChanged();
    return true;
}

/// Lets a lab on real sockets run faster until its next scene. A simulated one is as fast as it can be.
void Presenter::speedUp()
{
    constexpr double fastSpeed = 10;
    if (!m_controller.canControlTime() || m_controller.isSimulated() || m_normalSpeed > 0)
        return;
    m_normalSpeed = m_controller.options().speed;
    m_controller.setSpeed(std::max(fastSpeed, m_normalSpeed));
    emitAllChanged();
}

void Presenter::back()
{
    if (!m_talk || m_return || (!talkPage() && m_shownIndex > 0)) {
        goTo(m_shownIndex - 1);
        return reopenVote();
    }
    m_talk->back();
    emitAllChanged();
}

void Presenter::goTo(int index)
{
    if (index < 0 || index >= m_frames.size() || talkPage() || m_return)
        return;
    // One pause can have several scenes. Each keeps its own picture.
    for (int live = m_firstLiveFrame; live <= index; ++live) {
        m_firstLiveFrame = live;
        catchUpWith(m_frames[live].scene);
    }
    m_shownIndex = index;
    emitAllChanged();
}

void Presenter::replayLastMessage()
{
    if (m_shownIndex < m_firstLiveFrame) // the replay is drawn on the lab as it is now
        goTo(int(m_frames.size()) - 1);
    m_controller.replayLastMessage();
}

void Presenter::toggleBlack()
{
    m_isBlack = !m_isBlack;
    emitAllChanged();
}

void Presenter::zoom(int direction)
{
    constexpr qreal step = 1.1, zoomMin = 0.7, zoomMax = 1.6;
    m_zoom = direction == 0 ? 1 : std::clamp(m_zoom * (direction > 0 ? step : 1 / step), zoomMin, zoomMax);
    emitAllChanged();
}

bool Presenter::handleKey(const QKeyEvent& event)
{
    switch (event.key()) {
    case Qt::Key_Space:
    case Qt::Key_PageDown:
    case Qt::Key_Right:
    case Qt::Key_Down:
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return next(), true;
    case Qt::Key_PageUp:
    case Qt::Key_Left:
    case Qt::Key_Up:
    case Qt::Key_Backspace:
        return back(), true;
    case Qt::Key_Home:
        return returnToScript(), true;
    case Qt::Key_R:
        return replayLastMessage(), true;
    case Qt::Key_B:
    case Qt::Key_Period: // sent by clickers for a black screen
        return toggleBlack(), true;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(1), true;
    case Qt::Key_Minus:
        return zoom(-1), true;
    case Qt::Key_0:
        return zoom(0), true;
    case Qt::Key_A:
        Q_EMIT audienceRequested();
        return true;
    case Qt::Key_N:
        Q_EMIT notesToggleRequested();
        return true;
    case Qt::Key_S:
        Q_EMIT comparisonToggleRequested();
        return true;
    case Qt::Key_T:
        event.modifiers() == Qt::ControlModifier ? Q_EMIT themeToggleRequested()
                                                 : Q_EMIT projectorColorsToggleRequested();
        return true;
    case Qt::Key_Escape:
        Q_EMIT endRequested();
        return true;
    default:
        return false;
    }
}

int Presenter::plannedMinutes() const
{
    const auto* part = m_talk ? m_talk->labPart() : nullptr;
    return part && part->demoMinutes > 0 ? part->demoMinutes : m_lesson.minutes;
}

double Presenter::elapsedSeconds() const
{
    constexpr double msPerSecond = 1000;
    return m_lessonTimer.isValid() ? double(m_lessonTimer.elapsed()) / msPerSecond : 0;
}

} // namespace halab::app
