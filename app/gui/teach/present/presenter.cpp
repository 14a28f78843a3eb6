// The part of Presenter that handles the teacher's input. presenter_lab.cpp handles updates from the lab.

#include "gui/teach/present/presenter.h"

#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/moment_texts.h"
#include "gui/workspace/panes/time_buttons.h"

#include <QKeyEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr qreal textStep = 1.1, textLeast = 0.7, textMost = 1.6;
constexpr double hurriedSpeed = 10;

} // namespace

Presenter::Presenter(LabController& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_waitedForReader(controller.waitsForReader())
{
    controller.setWaitsForReader(false); // the guide is not shown
    controller.setLabPauses(true); // the exercise's pauses become the presentation's moments
    connect(&controller, &LabController::opened, this, &Presenter::beginLesson);
    connect(&controller, &LabController::restarting, this, &Presenter::noteRestart);
    connect(&controller, &LabController::snapshotChanged, this, &Presenter::noteSnapshot);
    connect(&controller, &LabController::eventsArrived, this, &Presenter::noteEvents);
    connect(&controller, &LabController::messagesMoved, this, &Presenter::noteMessages);
    connect(&controller, &LabController::pauseChanged, this, &Presenter::notePause);
    connect(&controller, &LabController::failed, this, &Presenter::noteTrouble);
    connect(&controller, &LabController::refused, this, [this](const QString& why) {
        if (m_isUnderWay && isBySolution())
            noteTrouble(why);
    });
    beginLesson();
    if (const auto now = controller.snapshot())
        noteSnapshot(now);
}

Presenter::~Presenter() { finish(); }

void Presenter::finish()
{
    if (m_isFinished)
        return;
    m_isFinished = true;
    disconnect(&m_controller, nullptr, this, nullptr);
    m_controller.setLabPauses(TimeButtons::hasLabPauses());
    m_controller.setWaitsForReader(m_waitedForReader);
    if (m_usualSpeed > 0)
        m_controller.setSpeed(m_usualSpeed);
}

lab::SnapshotPtr Presenter::snapshot() const
{
    const auto* shown = m_moments.shown();
    return shown && !m_moments.isAtEnd() && shown->snapshot ? shown->snapshot : m_live;
}

/// Hides the constant scrape traffic in labs that send alerts, because the alerts are what matters there.
std::vector<MovingGlyph> Presenter::messages() const
{
    const auto* shown = m_moments.shown();
    auto messages = shown && !m_moments.isAtEnd() ? shown->messages : m_messages;
    const auto seen = snapshot();
    const bool sendsAlerts =
        seen && std::ranges::find(seen->links, lab::LinkLayer::Alert, &lab::LinkView::layer) != seen->links.end();
    if (sendsAlerts)
        std::erase_if(messages, [](const MovingGlyph& message) { return message.glyph == Glyph::Scrape; });
    return messages;
}

void Presenter::tellAll()
{
    Q_EMIT pictureChanged();
    Q_EMIT messagesChanged();
    Q_EMIT momentChanged();
}

void Presenter::next()
{
    if (m_isBlack)
        return toggleBlack();
    if (m_moments.forward())
        return tellAll();
    if (!m_live || m_hasEnded || revealVotes())
        return;
    if (m_isUnderWay && !m_controller.isPaused()) // it may have been paused manually on the way
        return hurry();
    goOn();
}

/// The class's answers are shown before the correct one.
bool Presenter::revealVotes()
{
    const auto* shown = m_moments.shown();
    if (!shown || shown->kind != Moment::Kind::Question || !m_votes)
        return false;
    const auto votes = m_votes(m_lesson.id, shown->question.id);
    const auto& steps = m_live->guide.steps;
    const auto* check =
        shown->step < int(steps.size()) ? checkAsking(steps[std::size_t(shown->step)], shown->question.id) : nullptr;
    if (votes.isEmpty() || !check)
        return false;
    const auto view = std::ranges::find(check->questions, shown->question.id.toStdString(), &lab::QuestionView::id);
    m_moments.expectMore();
    auto moment = votesMoment(*shown, *view, votes);
    m_asked[moment.question.id] = moment.question;
    add(std::move(moment));
    return true;
}

/// Returns true if the teacher has already acted, for example by stopping the node, so that the step may only need time
/// to pass.
bool Presenter::isDoneByHand() const
{
    return m_hasActed && m_way == Way::On && !m_lesson.steps.value(m_step).asksFirst;
}

void Presenter::goOn()
{
    const auto live = m_live; // keep it alive: resuming may replace the member
    const auto& guide = live->guide;
    if (guide.isCluster) { // a cluster has no narration, so step from event to event
        m_isUnderWay = true;
        return m_controller.runUntil(lab::RunUntil::NextEvent);
    }
    if (m_step < 0 || m_step >= int(guide.steps.size()))
        return m_controller.runUntil(lab::RunUntil::Moment); // not ready yet
    const auto& step = guide.steps[std::size_t(m_step)];
    if (!m_controller.hasOwnTime() && !isBySolution() && askUnasked(step))
        return tellAll(); // ask first: real binaries cannot be paused before the answer
    m_isUnderWay = true;
    if (m_way == Way::Skip && guide.isCatchingUp())
        return m_controller.setPaused(false);
    const bool isSolved = (isBySolution() && m_way == Way::On) || isDoneByHand();
    if (m_way == Way::Skip) {
        m_moments.expectMore();
        m_controller.skipStep();
    } else if (isSolved) {
        m_controller.runUntil(lab::RunUntil::Moment);
    } else {
        m_solved.insert(m_step);
        m_controller.solveUntil(lab::RunUntil::Moment);
    }
    m_way = Way::On;
    Q_EMIT momentChanged();
}

/// Handles "next" while time is running. The lab finishes a step that was started manually; otherwise time speeds up
/// until the next moment.
void Presenter::hurry()
{
    const bool isForLab = !m_live->guide.isCluster && !m_isRestarting && !isBySolution();
    if (isForLab) {
        m_solved.insert(m_step);
        m_controller.solveUntil(lab::RunUntil::Moment);
    }
    if (!isForLab && m_controller.hasOwnTime() && !m_controller.isSimulated() && m_usualSpeed == 0) {
        m_usualSpeed = m_controller.options().speed;
        m_controller.setSpeed(std::max(hurriedSpeed, m_usualSpeed));
    }
    Q_EMIT momentChanged();
}

QString Presenter::waiting() const
{
    if (!m_isUnderWay || m_controller.isPaused() || !m_controller.hasOwnTime() || m_controller.isSimulated())
        return {};
    if (m_isRestarting || (m_live && m_live->guide.isCatchingUp()))
        return tr("The lab starts this step again");
    return m_usualSpeed > 0 ? tr("Time runs faster until something happens")
        : isBySolution()    ? tr("The lab is running. Space: faster")
                            : tr("The lab is running. Space: the lab does this step");
}

void Presenter::back()
{
    if (m_moments.back())
        tellAll();
}

void Presenter::goTo(int moment)
{
    while (m_moments.place() > moment && m_moments.back()) { }
    while (m_moments.place() < moment && m_moments.forward()) { }
    tellAll();
}

void Presenter::showAgain()
{
    while (m_moments.forward()) { } // the replay is drawn on the live state
    Q_EMIT pictureChanged();
    Q_EMIT momentChanged();
    m_controller.showAgain();
}

void Presenter::toggleBlack()
{
    m_isBlack = !m_isBlack;
    Q_EMIT momentChanged();
}

void Presenter::enlarge(int by)
{
    m_textScale = by == 0 ? 1 : std::clamp(m_textScale * (by > 0 ? textStep : 1 / textStep), textLeast, textMost);
    Q_EMIT momentChanged();
}

bool Presenter::take(const QKeyEvent& event)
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
        return showAgain(), true;
    case Qt::Key_B:
    case Qt::Key_Period: // sent by clickers for a black screen
        return toggleBlack(), true;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return enlarge(1), true;
    case Qt::Key_Minus:
        return enlarge(-1), true;
    case Qt::Key_0:
        return enlarge(0), true;
    case Qt::Key_N:
        Q_EMIT notesWanted();
        return true;
    case Qt::Key_S:
        Q_EMIT pairWanted();
        return true;
    case Qt::Key_T:
        event.modifiers() == Qt::ControlModifier ? Q_EMIT themeWanted() : Q_EMIT coloursWanted();
        return true;
    case Qt::Key_Escape:
        Q_EMIT endWanted();
        return true;
    default:
        return false;
    }
}

double Presenter::secondsPassed() const
{
    constexpr double thousand = 1000;
    return m_since.isValid() ? double(m_since.elapsed()) / thousand : 0;
}

} // namespace halab::app
