#include "gui/teach/classroom/progress.h"

#include "exercise/score.h"
#include "gui/learn/guide/prediction_view.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Returns true if the check is undecided and only waits for time to pass.
bool isWaitingForTime(const lab::CheckView& check)
{
    return check.running && check.verdict == lab::ExerciseVerdict::Unknown && check.remaining > Duration::zero();
}

/// Returns true if `check` shows the student a mistake other than a wrong answer, which the polls count.
bool showsMistake(const lab::CheckView& check)
{
    return check.questions.empty() && (check.verdict == lab::ExerciseVerdict::Fail || check.reportsMistake);
}

bool isAnswerCorrect(const lab::StepView& step, const lab::CheckView& check, const lab::GuideQuestionView& question)
{
    return step.kind.isPrediction ? question.isPredictionCorrect()
                                  : check.verdict == lab::ExerciseVerdict::Pass && question.feedback.empty();
}

} // namespace

classroom::StudentProgress progressOf(const lab::GuideView& guide)
{
    classroom::StudentProgress progress;
    progress.lab = guide.labId;
    if (guide.isCluster || !guide.ready)
        return progress;
    progress.stepCount = int(guide.steps.size());
    // A lab that is replaying finished steps is reported as starting (-1).
    progress.step = guide.isCatchingUp() ? -1 : guide.finished ? progress.stepCount : guide.currentStep;
    progress.points = lab::normalizedScore(guide);
    progress.isWaiting = guide.mode != lab::LabMode::Student;
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        const auto& step = guide.steps[i];
        if (const auto failed = std::ranges::find_if(step.checks, showsMistake);
            int(i) == guide.currentStep && failed != step.checks.end() && !step.mistakes.empty())
            progress.failedCheck = failed->title;
        progress.hintsTaken += int(std::ranges::count_if(step.hints, &lab::HintView::shown));
        for (const auto& check : step.checks) {
            progress.checksPassed += int(check.verdict == lab::ExerciseVerdict::Pass);
            progress.isWaiting = progress.isWaiting || (int(i) == guide.currentStep && isWaitingForTime(check));
            for (const auto& question : check.questions)
                if (!question.answer.empty() && !step.solved) // in a solved step, the answers are the lab's own
                    progress.answers[question.id] = {.value = question.answer,
                        .isRight = isAnswerCorrect(step, check, question),
                        .wrongAttempts = check.wrongAnswers,
                        .correctedValue = question.firstAnswer == question.answer ? "" : question.firstAnswer};
        }
    }
    return progress;
}

} // namespace halab::app
