// The part of Presenter that receives the lab's snapshots, events and pauses and turns them into the moments of the
// lesson.

#include "cluster/nodes/fleet.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/moment_texts.h"
#include "gui/teach/present/presenter.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::app {

namespace {

/// Sentinel that differs from the sequence number of every real pause.
constexpr auto noPause = std::numeric_limits<quint64>::max();

bool hasFailed(const lab::StepView& step)
{
    return std::ranges::find(step.checks, lab::Verdict::Fail, &lab::CheckView::verdict) != step.checks.end();
}

} // namespace

void Presenter::beginLesson()
{
    if (std::exchange(m_isRestarting, false)) { // only the current step restarts, so keep the lesson's state
        m_pause = noPause;
        m_hasActed = false;
        if (m_isUnderWay)
            m_controller.runUntil(lab::RunUntil::Moment);
        return;
    }
    m_lesson = readLesson(m_controller.options().labFolder, m_controller.options().timing);
    m_moments.clear();
    m_live.reset();
    m_messages.clear();
    m_asked.clear();
    m_answered.clear();
    m_solved.clear();
    m_step = -1;
    m_way = Way::On;
    m_said = {};
    m_pause = m_controller.pauseReason().number;
    m_hasEnded = m_isBlack = m_isUnderWay = m_hasActed = false;
    m_since.start();
    const auto now = m_controller.snapshot();
    if (m_controller.isOpen() && !m_controller.isPaused() && !m_lesson.steps.isEmpty() && !(now && now->guide.ready))
        m_controller.runUntil(lab::RunUntil::Moment); // run to the first step
    Q_EMIT momentChanged();
}

void Presenter::noteRestart()
{
    m_isRestarting = true;
    m_said = {};
    if (!m_isUnderWay) { // the teacher asked to repeat the step
        m_solved.remove(m_step);
        m_way = Way::On;
    }
    Q_EMIT momentChanged();
}

void Presenter::add(Moment moment)
{
    const int before = m_moments.place();
    m_isUnderWay = false;
    if (const double usual = std::exchange(m_usualSpeed, 0); usual > 0)
        m_controller.setSpeed(usual);
    m_moments.add(std::move(moment));
    keepPicture();
    if (m_moments.place() != before)
        Q_EMIT pictureChanged();
    Q_EMIT momentChanged();
}

/// A moment stores the last state that was displayed for it, including the positions of the messages in flight.
void Presenter::keepPicture()
{
    if (m_controller.isPaused())
        m_moments.keepPicture(m_live, m_messages);
}

void Presenter::noteMessages(const std::vector<MovingGlyph>& messages)
{
    m_messages = messages;
    keepPicture();
    if (m_moments.isAtEnd())
        Q_EMIT messagesChanged();
}

void Presenter::noteEvents(const lab::EventBatch& events)
{
    m_hasActed = m_hasActed || std::ranges::any_of(*events, [](const Event& event) {
        return event.fieldText("by") == lab::actorName(lab::Actor::Student);
    });
}

/// Only records the pause. Its moment is added with the next snapshot, after the moments for everything that happened
/// earlier.
void Presenter::notePause()
{
    if (!m_controller.isPaused()) {
        if (m_moments.isAtEnd())
            m_moments.expectMore(); // regardless of who resumed the lab
        return;
    }
    const auto reason = m_controller.pauseReason();
    if (reason.number != m_pause)
        m_said = reason;
    else if (m_isUnderWay && !reason.text.empty()) // the lab gave up waiting
        noteTrouble(shownText(reason.text));
    m_pause = reason.number;
}

void Presenter::noteSnapshot(const lab::SnapshotPtr& snapshot)
{
    // copied, because pausing may deliver the next snapshot before this function returns
    const auto live = m_live = snapshot;
    if (live->guide.ready && !live->guide.isCatchingUp())
        noteGuide(live->guide);
    keepPicture();
    if (m_moments.isAtEnd())
        Q_EMIT pictureChanged();
}

void Presenter::noteGuide(const lab::GuideView& guide)
{
    if (m_step >= 0 && m_step < int(guide.steps.size()))
        noteAnswers(guide.steps[std::size_t(m_step)], m_step);
    if (!guide.isCluster && guide.finished)
        noteEnd(guide);
    else if (!guide.isCluster && guide.currentStep >= 0 && guide.currentStep != m_step)
        noteStep(guide);
    noteStandstill(guide);
    if (m_way == Way::Skip && m_isUnderWay)
        goOn(); // the lab had to restore the step first
}

/// Adds the moment that explains the current pause: a message of the exercise, a question, or a step that cannot pass.
void Presenter::noteStandstill(const lab::GuideView& guide)
{
    if (m_said.number == 0 || !m_controller.isPaused())
        return;
    if (!m_said.text.empty()) {
        const auto reason = std::exchange(m_said, {});
        const auto said = firstSentence(withoutMarks(shownText(reason.text)));
        const auto key = shownText(reason.asWritten.empty() ? reason.text : reason.asWritten);
        return add({.kind = Moment::Kind::Happening,
            .step = std::max(0, m_step),
            .text = said.first,
            .more = said.rest,
            .key = key});
    }
    if (m_controller.isBehind() || m_step < 0 || m_step >= int(guide.steps.size()))
        return; // wait until the views have caught up
    const auto reason = std::exchange(m_said, {});
    const auto& step = guide.steps[std::size_t(m_step)];
    if (ask(step, shownLine(reason.question)) || !m_isUnderWay)
        return; // the pause already has its moment
    if (!hasFailed(step))
        m_controller.runUntil(lab::RunUntil::Moment);
    else if (!isBySolution()) // otherwise the lab restarts the step by itself
        noteTrouble({});
}

/// Adds a moment that reports a failed step and explains how the next key press will continue the lesson.
void Presenter::noteTrouble(const QString& text)
{
    m_way = isBySolution() ? Way::Skip : Way::Solve;
    const auto told = firstSentence(withoutMarks(text));
    const auto way = m_way == Way::Skip ? tr("Space goes on to the next step.")
                                        : tr("Space starts this step again, and the lab does it.");
    if (!m_controller.isPaused())
        m_controller.setPaused(true);
    add({.kind = Moment::Kind::Trouble,
        .step = std::max(0, m_step),
        .text = told.first.isEmpty() ? tr("This step cannot succeed any more.") : told.first,
        .more = told.rest.isEmpty() ? way : told.rest + u' ' + way,
        .key = tr("Trouble")});
}

void Presenter::noteStep(const lab::GuideView& guide)
{
    if (!m_controller.isPaused())
        m_controller.setPaused(true);
    if (auto result = resultMoment(guide, m_step))
        add(std::move(*result));
    m_step = guide.currentStep;
    m_way = Way::On;
    m_hasActed = false;
    add(stepMoment(guide, m_step));
}

void Presenter::noteEnd(const lab::GuideView& guide)
{
    if (std::exchange(m_hasEnded, true))
        return;
    if (!m_controller.isPaused())
        m_controller.setPaused(true);
    if (auto result = resultMoment(guide, m_step))
        add(std::move(*result));
    for (auto& moment : endMoments(guide, tr("End")))
        add(std::move(moment));
}

/// Adds a moment that explains each newly given correct answer. Predictions are skipped because they have no
/// explanation yet.
void Presenter::noteAnswers(const lab::StepView& step, int index)
{
    if (step.kind == "predict")
        return;
    for (const auto& check : step.checks) {
        const auto key = QString::fromStdString(step.id + '/' + check.id);
        if (check.questions.empty() || check.verdict != lab::Verdict::Pass || m_answered.contains(key))
            continue;
        m_answered.insert(key);
        add(answerMoment(index, check, m_asked.value(shownLine(check.questions.front().id))));
    }
}

/// Adds a moment that puts the question to the class; the lab answers it on the following key press. Returns false if
/// the question is unknown or its check has already passed.
bool Presenter::ask(const lab::StepView& step, const QString& question)
{
    const auto* check = checkAsking(step, question);
    if (!check || check->verdict == lab::Verdict::Pass)
        return false;
    const auto view = std::ranges::find(check->questions, question.toStdString(), &lab::QuestionView::id);
    auto moment = questionMoment(step, m_step, *check, *view);
    m_asked[question] = moment.question;
    add(std::move(moment));
    return true;
}

bool Presenter::askUnasked(const lab::StepView& step)
{
    for (const auto& check : step.checks)
        for (const auto& question : check.questions)
            if (!m_asked.contains(shownLine(question.id)) && ask(step, shownLine(question.id)))
                return m_moments.forward();
    return false;
}

QStringList Presenter::coming() const
{
    QStringList coming;
    const auto& all = m_moments.all();
    for (auto i = m_moments.place() + 1; i < all.size(); ++i)
        coming << all[i].text;
    if (!coming.isEmpty() || m_hasEnded || m_step < 0)
        return coming;
    const bool isAnswerNext =
        !m_moments.shown()->question.id.isEmpty() && m_moments.shown()->kind != Moment::Kind::Answer;
    const auto step = m_lesson.steps.value(m_step);
    for (const auto& question : step.questions)
        if (step.asksFirst && !m_asked.contains(question.id) && (question.isPrediction || !isAnswerNext))
            coming << withoutMarks(question.ask);
    return coming;
}

} // namespace halab::app
