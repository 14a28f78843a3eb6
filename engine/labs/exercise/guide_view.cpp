#include "exercise/guide_view.h"

#include "base/gotext.h"
#include "base/i18n.h"
#include "base/text.h"
#include "exercise/exercise.h"

#include <cmath>

namespace halab::lab {

std::string GuideQuestionView::answerText(const std::string& value) const
{
    if (!choices.empty() || value.empty())
        return displayText(value);
    const auto number = I18n::formatNumber(value);
    return isTime ? formatText(I18n::tr("%1 s"), {number}) : number;
}

bool GuideQuestionView::isPredictionCorrect() const
{
    if (actualAnswer.empty() || answer.empty())
        return false;
    if (!isTime)
        return answer == actualAnswer;
    constexpr double relativeTolerance = 0.1, toleranceMinSeconds = 1;
    double predicted = 0, truth = 0;
    return goParseFloat(answer, predicted) && goParseFloat(actualAnswer, truth) &&
        std::abs(predicted - truth) <= std::max(toleranceMinSeconds, truth * relativeTolerance);
}

std::string GuideQuestionView::predictionVerdict() const
{
    const bool isRight = answer == actualAnswer;
    if (!choices.empty()) {
        const auto withoutQuotes = [&](const std::string& choice) { // avoids nested quotation marks
            auto text = displayText(choice);
            for (const char* quote : {"“", "”", "„", "« ", "«\u00a0", "«", " »", "\u00a0»", "»"})
                replaceAll(text, quote, "");
            return text;
        };
        return formatText(
            isRight ? I18n::tr("You said “%1”. That was right.") : I18n::tr("You said “%1”. The result was “%2”."),
            {withoutQuotes(answer), withoutQuotes(actualAnswer)});
    }
    double predicted = 0, truth = 0; // "3" equals "3.0"
    if (isRight || (goParseFloat(answer, predicted) && goParseFloat(actualAnswer, truth) && predicted == truth))
        return formatText(I18n::tr("You said %1. That was right."), {answerText(answer)});
    return formatText(isPredictionCorrect() ? I18n::tr("You said %1. That was close.") : I18n::tr("You said %1."),
        {answerText(answer)});
}

const CheckView* StepView::mainCheck() const
{
    const CheckView* found = nullptr;
    for (const auto& check : checks)
        if (check.questions.empty() && check.round.empty() && (!found || check.points >= found->points))
            found = &check;
    return found;
}

bool CheckView::hasDeadline() const
{
    return canExpire && windowTo > Duration::zero() && windowTo < Temporal::studentWindowMin;
}

Duration CheckView::timeLeft() const
{
    if (!running || verdict != ExerciseVerdict::Unknown)
        return {};
    if (remaining > Duration::zero() || !hasDeadline())
        return remaining;
    return std::max(Duration::zero(), windowTo + tolerance + deadlineExtension - elapsed);
}

bool CheckView::isAnswerWrong(const GuideQuestionView& question) const
{
    return verdict == ExerciseVerdict::Fail || (verdict != ExerciseVerdict::Pass && !question.feedback.empty());
}

} // namespace halab::lab
