// The part of Presenter that handles the teacher's input. presenter_lab.cpp handles updates from the lab.

#include "gui/teach/present/presenter.h"

#include "gui/kit/widgets/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/moment_texts.h"
#include "gui/workspace/panes/time_buttons.h"

#include <QKeyEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr qreal textScaleStep = 1.1, textScaleMin = 0.7, textScaleMax = 1.6;
constexpr double fastForwardSpeed = 10;

} // namespace

Presenter::Presenter(LabController& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_waitedForReader(controller.waitsForReader())
{
    controller.setWaitsForReader(false); // the guide is not shown
    controller.setLabPauses(true); // the exercise's pauses become the presentation's moments
    connect(&controller, &LabController::opened, this, &Presenter::beginLesson);
    connect(&controller, &LabController::restarting, this, &Presenter::onStepRestarting);
    connect(&controller, &LabController::snapshotChanged, this, &Presenter::onSnapshot);
    connect(&controller, &LabController::eventsArrived, this, &Presenter::onEvents);
    connect(&controller, &LabController::messagesMoved, this, &Presenter::onMessagesMoved);
    connect(&controller, &LabController::pauseChanged, this, &Presenter::onPauseChanged);
    connect(&controller, &LabController::failed, this, &Presenter::addProblemMoment);
    connect(&controller, &LabController::refused, this, [this](const QString& reason) {
        if (m_isAdvancing && isSolvedByLab())
            addProblemMoment(reason);
    });
    beginLesson();
    if (const auto current = controller.snapshot())
        onSnapshot(current);
}

Presenter::~Presenter() { finish(); }

void Presenter::finish()
{
    if (m_isFinished)
        return;
    m_isFinished = true;
    disconnect(&m_controller, nullptr, this, nullptr);
    m_controller.setLabPauses(TimeButtons::areExercisePausesEnabled());
    m_controller.setWaitsForReader(m_waitedForReader);
    if (m_normalSpeed > 0)
        m_controller.setSpeed(m_normalSpeed);
}

lab::SnapshotPtr Presenter::snapshot() const
{
    const auto* shown = m_moments.shown();
    return shown && !m_moments.isAtEnd() && shown->snapshot ? shown->snapshot : m_liveSnapshot;
}

/// Returns the in-flight messages to draw. Omits the constant scrape traffic in labs that send alerts, because the
/// alerts are what matters there.
std::vector<MovingGlyph> Presenter::messages() const
{
    const auto* shown = m_moments.shown();
    auto messages = shown && !m_moments.isAtEnd() ? shown->messages : m_messages;
    const auto shownSnapshot = snapshot();
    const bool sendsAlerts = shownSnapshot &&
        std::ranges::find(shownSnapshot->links, lab::LinkLayer::Alert, &lab::LinkView::layer) !=
            shownSnapshot->links.end();
    if (sendsAlerts)
        std::erase_if(messages, [](const MovingGlyph& message) { return message.glyph == Glyph::Scrape; });
    return messages;
}

void Presenter::emitAllChanged()
{
    Q_EMIT snapshotChanged();
    Q_EMIT messagesChanged();
    Q_EMIT momentChanged();
}

void Presenter::next()
{
    if (m_isBlack)
        return toggleBlack();
    if (m_moments.forward())
        return emitAllChanged();
    if (!m_liveSnapshot || m_hasEnded || revealVotes())
        return;
    if (m_isAdvancing && !m_controller.isPaused()) // it may have been paused manually on the way
        return fastForward();
    runToNextMoment();
}

/// Shows how the class answered the displayed question, before the correct answer is revealed. Returns false if there
/// are no answers to show.
bool Presenter::revealVotes()
{
    const auto* shown = m_moments.shown();
    if (!shown || shown->kind != LessonMoment::Kind::Question || !m_voteProvider)
        return false;
    const auto votes = m_voteProvider(m_lesson.id, shown->question.id);
    const auto& steps = m_liveSnapshot->guide.steps;
    const auto* check = shown->step < int(steps.size())
        ? findCheckWithQuestion(steps[std::size_t(shown->step)], shown->question.id)
        : nullptr;
    if (votes.isEmpty() || !check)
        return false;
    const auto view =
        std::ranges::find(check->questions, shown->question.id.toStdString(), &lab::GuideQuestionView::id);
    m_moments.expectMore();
    auto moment = votesMoment(*shown, *view, votes);
    m_presentedQuestions[moment.question.id] = moment.question;
    add(std::move(moment));
    return true;
}

/// Returns true if the teacher has begun to solve the current step by hand, for example by stopping a node. The lab's
/// own solution is then not played, because the step may only need more time.
/// Returns false if the step starts with a question, or if the step has failed and is about to be solved again or
/// skipped. Does not check whether the step has passed.
bool Presenter::isSolvedManually() const
{
    return m_hasActed && m_nextAction == NextAction::Continue && !m_lesson.steps.value(m_step).startsWithQuestion;
}

void Presenter::runToNextMoment()
{
    const auto live = m_liveSnapshot; // keep it alive: resuming may replace the member
    const auto& guide = live->guide;
    if (guide.isCluster) { // a cluster has no narration, so step from event to event
        m_isAdvancing = true;
        return m_controller.runUntil(lab::RunUntil::NextEvent);
    }
    if (m_step < 0 || m_step >= int(guide.steps.size()))
        return m_controller.runUntil(lab::RunUntil::Moment); // not ready yet
    const auto& step = guide.steps[std::size_t(m_step)];
    if (!m_controller.canControlTime() && !isSolvedByLab() && presentUnaskedQuestion(step))
        return emitAllChanged(); // ask first: real binaries cannot be paused before the answer
    m_isAdvancing = true;
    if (m_nextAction == NextAction::Skip && guide.isCatchingUp())
        return m_controller.setPaused(false);
    const bool isSolved = (isSolvedByLab() && m_nextAction == NextAction::Continue) || isSolvedManually();
    if (m_nextAction == NextAction::Skip) {
        m_moments.expectMore();
        m_controller.skipStep();
    } else if (isSolved) {
        m_controller.runUntil(lab::RunUntil::Moment);
    } else {
        m_solvedSteps.insert(m_step);
        m_controller.solveUntil(lab::RunUntil::Moment);
    }
    m_nextAction = NextAction::Continue;
    Q_EMIT momentChanged();
}

/// Handles the presentation's "next" key while the lab is running. If the teacher began the current step manually, the
/// lab plays the rest of that step's solution. Otherwise, a real-time lab runs faster until the presentation's next
/// pause.
void Presenter::fastForward()
{
    const bool shouldSolve = !m_liveSnapshot->guide.isCluster && !m_isRestarting && !isSolvedByLab();
    if (shouldSolve) {
        m_solvedSteps.insert(m_step);
        m_controller.solveUntil(lab::RunUntil::Moment);
    }
    if (!shouldSolve && m_controller.canControlTime() && !m_controller.isSimulated() && m_normalSpeed == 0) {
        m_normalSpeed = m_controller.options().speed;
        m_controller.setSpeed(std::max(fastForwardSpeed, m_normalSpeed));
    }
    Q_EMIT momentChanged();
}

QString Presenter::waitingText() const
{
    if (!m_isAdvancing || m_controller.isPaused() || !m_controller.canControlTime() || m_controller.isSimulated())
        return {};
    if (m_isRestarting || (m_liveSnapshot && m_liveSnapshot->guide.isCatchingUp()))
        return tr("The lab starts this step again");
    return m_normalSpeed > 0 ? tr("Time runs faster until something happens")
        : isSolvedByLab()    ? tr("The lab is running. Space: faster")
                             : tr("The lab is running. Space: the lab does this step");
}

void Presenter::back()
{
    if (m_moments.back())
        emitAllChanged();
}

void Presenter::goTo(int moment)
{
    while (m_moments.shownIndex() > moment && m_moments.back()) { }
    while (m_moments.shownIndex() < moment && m_moments.forward()) { }
    emitAllChanged();
}

void Presenter::replayLastMessage()
{
    while (m_moments.forward()) { } // the replay is drawn on the live state
    Q_EMIT snapshotChanged();
    Q_EMIT momentChanged();
    m_controller.replayLastMessage();
}

void Presenter::toggleBlack()
{
    m_isBlack = !m_isBlack;
    Q_EMIT momentChanged();
}

void Presenter::zoomText(int direction)
{
    m_textScale = direction == 0
        ? 1
        : std::clamp(m_textScale * (direction > 0 ? textScaleStep : 1 / textScaleStep), textScaleMin, textScaleMax);
    Q_EMIT momentChanged();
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
    case Qt::Key_R:
        return replayLastMessage(), true;
    case Qt::Key_B:
    case Qt::Key_Period: // sent by clickers for a black screen
        return toggleBlack(), true;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoomText(1), true;
    case Qt::Key_Minus:
        return zoomText(-1), true;
    case Qt::Key_0:
        return zoomText(0), true;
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

double Presenter::elapsedSeconds() const
{
    constexpr double msPerSecond = 1000;
    return m_lessonTimer.isValid() ? double(m_lessonTimer.elapsed()) / msPerSecond : 0;
}

} // namespace halab::app
