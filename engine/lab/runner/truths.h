#pragma once

// Determines and stores the actual outcome of each prediction question, from the checks that the question names.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <functional>
#include <map>
#include <string>

namespace halab::lab {

class Truths {
public:
    using FindJudge = std::function<const Judge*(const std::string& checkId)>;

    /// Updates the outcome of `question` if its checks have determined it.
    void look(const Question& question, const FindJudge& judge, Evidence& evidence);
    /// Adds the question's outcome, if known, to `view`.
    void fill(QuestionView& view) const;
    /// Returns the ids of the checks that measured the outcome of `question`, or nullptr until all of them have passed.
    const std::vector<std::string>* measuredBy(const std::string& question) const;

private:
    struct Known {
        std::string text, because;
        std::vector<SumPart> sum;
        const std::vector<std::string>* checks = nullptr; ///< The question's check ids; nullptr until they have passed.
        bool isFinal = false; ///< True if later events cannot change the outcome.
    };

    std::map<std::string, Known> m_known; ///< Keyed by question id.
};

} // namespace halab::lab
