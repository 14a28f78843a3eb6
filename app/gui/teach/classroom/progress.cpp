#include "gui/teach/classroom/progress.h"

#include "gui/learn/guide/prediction_view.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Returns true if the check is undecided and only waits for time to pass.
bool isWaitedFor(const lab::CheckView& check)
{
    return check.running && check.verdict == lab::Verdict::Unknown && check.left > Duration::zero();
}

bool isRight(const lab::StepView& step, const lab::CheckView& check, const lab::QuestionView& question)
{
    return step.kind == "predict" ? hasForeseen(question)
                                  : check.verdict == lab::Verdict::Pass && question.told.empty();
}

} // namespace

classroom::Progress progressOf(const lab::GuideView& guide)
{
    classroom::Progress progress;
    progress.lab = guide.labId;
    if (guide.isCluster || !guide.ready)
        return progress;
    progress.steps = int(guide.steps.size());
    // A lab that is replaying finished steps is reported as starting (-1).
    progress.step = guide.isCatchingUp() ? -1 : guide.finished ? progress.steps : guide.currentStep;
    progress.points = guide.score;
    progress.isWaiting = guide.mode != lab::LabMode::Student;
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        const auto& step = guide.steps[i];
        progress.hints += int(std::ranges::count_if(step.hints, &lab::HintView::shown));
        for (const auto& check : step.checks) {
            progress.passed += int(check.verdict == lab::Verdict::Pass);
            progress.isWaiting = progress.isWaiting || (int(i) == guide.currentStep && isWaitedFor(check));
            for (const auto& question : check.questions)
                if (!question.answer.empty() && !step.solved) // in a solved step, the answers are the lab's own
                    progress.answers[question.id] = {.value = question.answer,
                        .isRight = isRight(step, check, question),
                        .wrong = check.wrongAnswers};
        }
    }
    return progress;
}

} // namespace halab::app
