// Passes the student's actions in the guide to the engine thread: answers, hints, retries and solutions.

#include "gui/session/engine_worker.h"
#include "gui/session/lab_controller.h"
#include "lab/evidence/given_answers.h"
#include "lab/runner/runner.h"

namespace halab::app {

namespace {

/// Returns true if the engine is at a later step than the one shown, which can happen while a message is being
/// animated. Hints and solutions must not cost points in a step that the student cannot see yet.
bool isEngineAtLaterStep(const lab::Session* session, const lab::SnapshotPtr& shown)
{
    return session && shown && shown->guide.currentStep >= 0 &&
        session->runner().currentStep() > shown->guide.currentStep;
}

/// Splits `value` into the ticked choices, if the question needs several. If some are wrong, returns only those:
/// the right ones could finish the step before the student has read the feedback.
QStringList selectAnswersToGrade(const lab::Session& session, const std::string& questionId, const QString& value)
{
    const auto* question = session.exercise().question(questionId);
    if (!question || !question->requiresAllCorrect)
        return {value};
    const auto choices = value.split(u'\n');
    auto wrong = choices;
    wrong.removeIf([&](const QString& choice) {
        return lab::isRightAnswer(*question, choice.toStdString(), session.runner().evidence());
    });
    return wrong.isEmpty() ? choices : wrong;
}

} // namespace

void LabController::noteOpened(const QString& what)
{
    callLater(m_worker, [this, text = what.toStdString()] {
        if (auto* session = m_worker->session())
            session->opened(text);
    });
}

void LabController::answerQuestion(const QString& questionId, const QString& value)
{
    callLater(m_worker, [this, id = questionId.toStdString(), value] {
        if (auto* session = m_worker->session())
            for (const auto& answer : selectAnswersToGrade(*session, id, value))
                session->answer(id, answer.toStdString());
    });
}

void LabController::showHint(int index)
{
    callLater(m_worker, [this, index, shown = m_snapshot] {
        if (auto* session = m_worker->session(); session && !isEngineAtLaterStep(session, shown))
            m_worker->report(session->showHint(std::size_t(index)));
    });
}

void LabController::play()
{
    if (m_isPaused)
        setPaused(false);
    callLater(m_worker, [this] {
        if (auto* session = m_worker->session())
            m_worker->report(session->play());
    });
}

void LabController::tryStepAgain() { m_worker->askLater(&lab::LessonController::retryStep); }

void LabController::undoMove() { m_worker->askLater(&lab::LessonController::undoMove); }

void LabController::replayFinishedSteps() { m_worker->askLater(&lab::LessonController::replayFinishedSteps); }

void LabController::solveStep()
{
    const auto shown = m_snapshot;
    if (m_isPaused)
        setPaused(false); // the solution cannot run while time is paused
    callLater(m_worker, [this, shown] {
        if (!isEngineAtLaterStep(m_worker->session(), shown))
            m_worker->ask(&lab::LessonController::solveStep);
    });
}

void LabController::skipStep() { m_worker->askLater(&lab::LessonController::skipStep); }

} // namespace halab::app
