#include "classroom/first_answers.h"

#include "classroom/roster.h"

#include <algorithm>

namespace halab::classroom {

namespace {

/// Returns what the teacher last knew of the attempt that `progress` continues, or nullptr if it begins one.
const StudentProgress* findContinuedAttempt(const StudentProgress& progress, const Seat& seat)
{
    const auto result = seat.results.find(progress.lab);
    if (result == seat.results.end())
        return nullptr;
    if (result->second.progress.isDone() && progress.step == 0 && progress.answers.empty())
        return nullptr;
    return seat.progress.lab == progress.lab ? &seat.progress : &result->second.progress;
}

/// Adds the wrong attempts of `known` that the lab has forgotten to `answer`, and returns the points that they cost.
int restoreWrongAttempts(StudentAnswer& answer, const StudentAnswer& known)
{
    constexpr int halvingsMax = 8;
    const bool isNewMistake =
        answer.fullPoints > 0 && !answer.isRight && answer.wrongAttempts > 0 && answer.value != known.value;
    answer.wrongAttempts = std::max(answer.wrongAttempts, known.wrongAttempts + static_cast<int>(isNewMistake));
    const int cost = std::max(0, answer.points - (answer.fullPoints >> std::min(answer.wrongAttempts, halvingsMax)));
    answer.points -= cost;
    return cost;
}

} // namespace

StudentProgress withFirstAnswers(StudentProgress progress, const Seat& seat)
{
    if (const auto* earlier = findContinuedAttempt(progress, seat)) {
        for (const auto& [question, known] : earlier->answers) {
            if (const auto answer = progress.answers.find(question); answer != progress.answers.end())
                progress.points = std::max(0, progress.points - restoreWrongAttempts(answer->second, known));
            else if (progress.answers.size() < answersMax)
                progress.answers[question] = known;
        }
    }
    for (auto& [question, answer] : progress.answers)
        if (const auto* known = seat.answerTo(progress.lab, question))
            answer.correctedValue = known->firstValue() == answer.value ? "" : known->firstValue();
    return progress;
}

} // namespace halab::classroom
