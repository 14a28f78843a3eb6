// The part of Presenter that receives the lab's snapshots, events and pauses and turns them into the moments of the
// lesson.

#include "cluster/nodes/fleet.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/present/moment_texts.h"
#include "gui/teach/present/presenter.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::app {

namespace {

/// Sentinel that differs from the sequence number of every real pause.
constexpr auto noPauseNumber = std::numeric_limits<quint64>::max();

bool hasFailedCheck(const lab::StepView& step)
{
    return std::ranges::find(step.checks, lab::ExerciseVerdict::Fail, &lab::CheckView::verdict) != step.checks.end();
}

} // namespace

void Presenter::beginLesson()
{
    if (std::exchange(m_isRestarting, false)) { // only the current step restarts, so keep the lesson's state
        m_lastPauseNumber = noPauseNumber;
        m_hasActed = false;
        if (m_isAdvancing)
            m_controller.runUntil(lab::RunUntil::Moment);
        return;
    }
    m_lesson = readLesson(m_controller.options().labFolder, m_controller.options().timing);
    m_moments.clear();
    m_liveSnapshot.reset();
    m_messages.clear();
    m_presentedQuestions.clear();
    m_revealedChecks.clear();
    m_solvedSteps.clear();
    m_step = -1;
    m_nextAction = NextAction::Continue;
    m_pendingPause = {};
    m_lastPauseNumber = m_controller.pauseReason().number;
    m_hasEnded = m_isBlack = m_isAdvancing = m_hasActed = false;
    m_lessonTimer.start();
    const auto currentSnapshot = m_controller.snapshot();
    if (m_controller.isOpen() && !m_controller.isPaused() && !m_lesson.steps.isEmpty() &&
        !(currentSnapshot && currentSnapshot->guide.ready))
        m_controller.runUntil(lab::RunUntil::Moment); // run to the first step
    Q_EMIT momentChanged();
}

void Presenter::onStepRestarting()
{
    m_isRestarting = true;
    m_pendingPause = {};
    if (!m_isAdvancing) { // the teacher asked to repeat the step
        m_solvedSteps.remove(m_step);
        m_nextAction = NextAction::Continue;
    }
    Q_EMIT momentChanged();
}

void Presenter::add(LessonMoment moment)
{
    const int previousIndex = m_moments.shownIndex();
    m_isAdvancing = false;
    if (const double normalSpeed = std::exchange(m_normalSpeed, 0); normalSpeed > 0)
        m_controller.setSpeed(normalSpeed);
    m_moments.add(std::move(moment));
    storeLabStateInMoments();
    if (m_moments.shownIndex() != previousIndex)
        Q_EMIT snapshotChanged();
    Q_EMIT momentChanged();
}

/// Saves the displayed lab state and in-flight messages in each presentation slide (LessonMoment) of the current pause.
/// If the teacher goes back to a slide, it then looks as it did before. Does nothing while the lab is running.
void Presenter::storeLabStateInMoments()
{
    if (m_controller.isPaused())
        m_moments.updateLabState(m_liveSnapshot, m_messages);
}

void Presenter::onMessagesMoved(const std::vector<MovingGlyph>& messages)
{
    m_messages = messages;
    storeLabStateInMoments();
    if (m_moments.isAtEnd())
        Q_EMIT messagesChanged();
}

void Presenter::onEvents(const lab::EventBatch& events)
{
    m_hasActed = m_hasActed || std::ranges::any_of(*events, [](const Event& event) {
        return event.fieldText("by") == lab::actorName(lab::Actor::Student);
    });
}

/// Called when the lab pauses or resumes. A new pause is stored in m_pendingPause and not shown yet. It is added to the
/// presentation with the next snapshot, so that earlier events are presented first.
void Presenter::onPauseChanged()
{
    if (!m_controller.isPaused()) {
        if (m_moments.isAtEnd())
            m_moments.expectMore(); // regardless of who resumed the lab
        return;
    }
    const auto reason = m_controller.pauseReason();
    if (reason.number != m_lastPauseNumber)
        m_pendingPause = reason;
    else if (m_isAdvancing && !reason.text.empty()) // the lab gave up waiting
        addProblemMoment(sanitizeText(reason.text));
    m_lastPauseNumber = reason.number;
}

void Presenter::onSnapshot(const lab::SnapshotPtr& snapshot)
{
    // copied, because pausing may deliver the next snapshot before this function returns
    const auto live = m_liveSnapshot = snapshot;
    if (live->guide.ready && !live->guide.isCatchingUp())
        onGuideChanged(live->guide);
    storeLabStateInMoments();
    if (m_moments.isAtEnd())
        Q_EMIT snapshotChanged();
}

void Presenter::onGuideChanged(const lab::GuideView& guide)
{
    if (m_step >= 0 && m_step < int(guide.steps.size()))
        addAnswerMoments(guide.steps[std::size_t(m_step)], m_step);
    if (!guide.isCluster && guide.finished)
        addEndMoments(guide);
    else if (!guide.isCluster && guide.currentStep >= 0 && guide.currentStep != m_step)
        onStepChanged(guide);
    addPauseMoment(guide);
    if (m_nextAction == NextAction::Skip && m_isAdvancing)
        runToNextMoment(); // the lab had to restore the step first
}

/// Adds a pause point (LessonMoment) to the presentation that explains why the lab is paused. The reason is a message
/// from the exercise, a question, or a step that cannot pass.
void Presenter::addPauseMoment(const lab::GuideView& guide)
{
    if (m_pendingPause.number == 0 || !m_controller.isPaused())
        return;
    if (!m_pendingPause.text.empty()) {
        const auto reason = std::exchange(m_pendingPause, {});
        const auto sentences = splitFirstSentence(stripLabMarkdown(sanitizeText(reason.text)));
        const auto key = sanitizeText(reason.textTemplate.empty() ? reason.text : reason.textTemplate);
        return add({.kind = LessonMoment::Kind::Narration,
            .step = std::max(0, m_step),
            .text = sentences.first,
            .details = sentences.rest,
            .key = key});
    }
    if (m_controller.hasDelayedUpdates() || m_step < 0 || m_step >= int(guide.steps.size()))
        return; // wait until the views have caught up
    const auto reason = std::exchange(m_pendingPause, {});
    const auto& step = guide.steps[std::size_t(m_step)];
    if (presentQuestion(step, sanitizeLine(reason.questionId)) || !m_isAdvancing)
        return; // the pause already has its moment
    if (!hasFailedCheck(step))
        m_controller.runUntil(lab::RunUntil::Moment);
    else if (!isSolvedByLab()) // otherwise the lab restarts the step by itself
        addProblemMoment({});
}

/// Pauses the lab and adds a presentation slide (LessonMoment) that reports a failed step. The slide also says what the
/// next key press will do.
void Presenter::addProblemMoment(const QString& text)
{
    m_nextAction = isSolvedByLab() ? NextAction::Skip : NextAction::Solve;
    const auto sentences = splitFirstSentence(stripLabMarkdown(text));
    const auto nextPressHint = m_nextAction == NextAction::Skip
        ? tr("Space goes on to the next step.")
        : tr("Space starts this step again, and the lab does it.");
    if (!m_controller.isPaused())
        m_controller.setPaused(true);
    add({.kind = LessonMoment::Kind::Problem,
        .step = std::max(0, m_step),
        .text = sentences.first.isEmpty() ? tr("This step cannot succeed any more.") : sentences.first,
        .details = sentences.rest.isEmpty() ? nextPressHint : sentences.rest + u' ' + nextPressHint,
        .key = tr("Trouble")});
}

void Presenter::onStepChanged(const lab::GuideView& guide)
{
    if (!m_controller.isPaused())
        m_controller.setPaused(true);
    if (auto result = resultMoment(guide, m_step))
        add(std::move(*result));
    m_step = guide.currentStep;
    m_nextAction = NextAction::Continue;
    m_hasActed = false;
    add(stepMoment(guide, m_step));
}

void Presenter::addEndMoments(const lab::GuideView& guide)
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

/// Adds a pause point to the presentation for each question that was just answered correctly, to explain the answer.
/// Predictions are skipped because they have no explanation yet.
void Presenter::addAnswerMoments(const lab::StepView& step, int index)
{
    if (step.kind == "predict")
        return;
    for (const auto& check : step.checks) {
        const auto key = QString::fromStdString(step.id + '/' + check.id);
        if (check.questions.empty() || check.verdict != lab::ExerciseVerdict::Pass || m_revealedChecks.contains(key))
            continue;
        m_revealedChecks.insert(key);
        add(answerMoment(index, check, m_presentedQuestions.value(sanitizeLine(check.questions.front().id))));
    }
}

/// Adds a pause point to the presentation that shows `question` to the class. The lab answers the question on the
/// following key press. Returns false if the question is unknown or its check has already passed.
bool Presenter::presentQuestion(const lab::StepView& step, const QString& question)
{
    const auto* check = findCheckWithQuestion(step, question);
    if (!check || check->verdict == lab::ExerciseVerdict::Pass)
        return false;
    const auto view = std::ranges::find(check->questions, question.toStdString(), &lab::GuideQuestionView::id);
    auto moment = questionMoment(step, m_step, *check, *view);
    m_presentedQuestions[question] = moment.question;
    add(std::move(moment));
    return true;
}

bool Presenter::presentUnaskedQuestion(const lab::StepView& step)
{
    for (const auto& check : step.checks)
        for (const auto& question : check.questions)
            if (!m_presentedQuestions.contains(sanitizeLine(question.id)) &&
                presentQuestion(step, sanitizeLine(question.id)))
                return m_moments.forward();
    return false;
}

QStringList Presenter::upcomingTexts() const
{
    QStringList texts;
    const auto& allMoments = m_moments.all();
    for (auto i = m_moments.shownIndex() + 1; i < allMoments.size(); ++i)
        texts << allMoments[i].text;
    if (!texts.isEmpty() || m_hasEnded || m_step < 0)
        return texts;
    const bool isAnswerNext =
        !m_moments.shown()->question.id.isEmpty() && m_moments.shown()->kind != LessonMoment::Kind::Answer;
    const auto step = m_lesson.steps.value(m_step);
    for (const auto& question : step.questions)
        if (step.startsWithQuestion && !m_presentedQuestions.contains(question.id) &&
            (question.isPrediction || !isAnswerNext))
            texts << stripLabMarkdown(question.prompt);
    return texts;
}

} // namespace halab::app
