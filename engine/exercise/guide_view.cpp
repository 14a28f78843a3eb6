#include "exercise/guide_view.h"

#include "base/i18n.h"

namespace halab::lab {

std::string GuideQuestionView::answerText(const std::string& value) const
{
    if (!choices.empty() || value.empty())
        return displayText(value);
    const auto number = I18n::formatNumber(value);
    return isTime ? formatText(I18n::tr("%1 s"), {number}) : number;
}

const CheckView* StepView::mainCheck() const
{
    const CheckView* found = nullptr;
    for (const auto& check : checks)
        if (check.questions.empty() && check.round.empty() && (!found || check.points >= found->points))
            found = &check;
    return found;
}

} // namespace halab::lab
