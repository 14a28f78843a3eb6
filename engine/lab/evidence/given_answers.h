#pragma once

// What the student has said to a question.

#include "exercise/question.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

/// To a question with several right choices, of which each is given by itself.
struct GivenAnswers {
    std::vector<std::string> right, wrong; ///< each once, in the order in which they came
    std::string last;
    bool isLastRight = false;
    Time at = zeroTime; ///< of the last; zeroTime = nothing was said yet

    bool areAll(const Question& question) const { return right.size() == question.right.size(); }
};
GivenAnswers givenAnswers(const Question& question, const Evidence& evidence);

/// Whether it is a right choice, or a number in the range.
bool isRightAnswer(const Question& question, const std::string& value, const Evidence& evidence);

} // namespace halab::lab
