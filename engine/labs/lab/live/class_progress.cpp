#include "lab/live/class_progress.h"

#include "exercise/score.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns true if the check is undecided and only waits for time to pass.
bool isWaitingForTime(const CheckView& check)
{
    return check.running && check.verdict == ExerciseVerdict::Unknown && check.remaining > Duration::zero();
}

/// Returns true if `check` shows the student a mistake other than a wrong answer, which the polls count.
bool showsMistake(const CheckView& check)
{
    return check.questions.empty() && (check.verdict == ExerciseVerdict::Fail || check.reportsMistake);
}

bool isAnswerCorrect(const StepView& step, const CheckView& check, const GuideQuestionView& question)
{
    return step.kind.isPrediction ? question.isPredictionCorrect()
                                  : check.verdict == ExerciseVerdict::Pass && question.feedback.empty();
}

/// Returns the title of the check that shows a mistake. If the guide only warns, returns the check that this holds up.
std::string findFailedCheck(const GuideView& guide, const StepView& step)
{
    auto failed = std::ranges::find_if(step.checks, showsMistake);
    if (failed == step.checks.end() && !(guide.warnings.empty() && guide.obstacles.empty()))
        failed = std::ranges::find_if(
            step.checks, [](const CheckView& check) { return check.verdict != ExerciseVerdict::Pass; });
    return failed == step.checks.end() ? std::string() : failed->title;
}

classroom::StudentAnswer toStudentAnswer(
    const StepView& step, const CheckView& check, const GuideQuestionView& question)
{
    const bool isHalved = !step.kind.isPrediction && !question.requiresAllCorrect && check.questions.size() == 1;
    return {.value = question.answer,
        .isRight = isAnswerCorrect(step, check, question),
        .wrongAttempts = check.wrongAnswers,
        .correctedValue = question.firstAnswer == question.answer ? "" : question.firstAnswer,
        .points = isHalved ? check.earned : 0,
        .fullPoints = isHalved ? check.points : 0};
}

} // namespace

classroom::StudentProgress progressOf(const GuideView& guide)
{
    classroom::StudentProgress progress;
    progress.lab = guide.labId;
    if (guide.isCluster || !guide.ready)
        return progress;
    progress.stepCount = int(guide.steps.size());
    // A lab that is replaying finished steps is reported as starting (-1).
    progress.step = guide.isCatchingUp() ? -1 : guide.finished ? progress.stepCount : guide.currentStep;
    progress.points = normalizedScore(guide);
    progress.isWaiting = guide.mode != LabMode::Student;
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        const auto& step = guide.steps[i];
        if (int(i) == guide.currentStep && guide.mode == LabMode::Student)
            progress.failedCheck = findFailedCheck(guide, step);
        progress.hintsTaken += int(std::ranges::count_if(step.hints, &HintView::shown));
        for (const auto& check : step.checks) {
            progress.checksPassed += int(check.verdict == ExerciseVerdict::Pass);
            progress.isWaiting = progress.isWaiting || (int(i) == guide.currentStep && isWaitingForTime(check));
            for (const auto& question : check.questions)
                if (!question.answer.empty() && !step.solved) // in a solved step, the answers are the lab's own
                    progress.answers[question.id] = toStudentAnswer(step, check, question);
        }
    }
    return progress;
}

} // namespace halab::lab
