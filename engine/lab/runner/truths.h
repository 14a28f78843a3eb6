#pragma once

// What has come of the students' predictions: found in the checks that a question names, and kept.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <functional>
#include <map>
#include <string>

namespace halab::lab {

class Truths {
public:
    using FindJudge = std::function<const Judge*(const std::string& checkId)>;

    /// Looks whether the truth about this question is known by now.
    void look(const Question& question, const FindJudge& judge, Evidence& evidence);
    /// Adds it to what the guide shows of the question.
    void fill(QuestionView& view) const;
    /// The checks that have measured it; null until all of them have passed.
    const std::vector<std::string>* measuredBy(const std::string& question) const;

private:
    struct Known {
        std::string text, because;
        std::vector<SumPart> sum;
        const std::vector<std::string>* checks = nullptr; ///< the question's, once they have passed
        bool isFinal = false; ///< nothing that comes can change it
    };

    std::map<std::string, Known> m_known; ///< by the question's id
};

} // namespace halab::lab
