#include "lab/evidence/given_answers.h"

#include "base/append_unique.h"
#include "base/gotext.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

bool isRightAnswer(const Question& question, const std::string& value, const Evidence& evidence)
{
    if (question.asksForLine)
        return true;
    if (question.choices.empty()) {
        double number = 0;
        return goParseFloat(value, number) && number >= question.min && number <= question.max;
    }
    return std::ranges::any_of(question.correctChoices, [&](const std::string& choice) {
        return question.choiceTexts.contains(choice) ? choice == value : resolveValue(choice, evidence) == value;
    });
}

GivenAnswers givenAnswers(const Question& question, const Evidence& evidence)
{
    GivenAnswers out;
    for (const auto& event : evidence.events().of(kind::answerGiven)) {
        if (field::id(event) != question.id)
            continue;
        const auto value = field::value(event);
        out.last = value;
        out.isLastRight = isRightAnswer(question, value, evidence);
        out.lastAnsweredAt = event.at;
        appendUnique(out.isLastRight ? out.right : out.wrong, value);
    }
    return out;
}

} // namespace halab::lab
