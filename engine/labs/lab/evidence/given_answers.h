#pragma once

// Collects and grades the student's answers to a question.

#include "exercise/question.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The answers given so far to one question. If several choices are correct, each is submitted separately.
struct GivenAnswers {
    std::vector<std::string> right, wrong; ///< Distinct answers, in the order of submission.
    std::string last;
    bool isLastRight = false;
    Time lastAnsweredAt = zeroTime; ///< When the latest answer was submitted, or zeroTime if there is no answer yet.

    bool hasAllRightAnswers(const Question& question) const { return right.size() == question.correctChoices.size(); }
};
GivenAnswers givenAnswers(const Question& question, const Evidence& evidence);

/// Returns whether `value` is a correct choice, or a number in the accepted range.
bool isRightAnswer(const Question& question, const std::string& value, const Evidence& evidence);

} // namespace halab::lab
