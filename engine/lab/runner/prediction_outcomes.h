#pragma once

// Determines and stores the actual outcome of each prediction question, from the checks that the question names.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <functional>
#include <map>
#include <string>

namespace halab::lab {

class PredictionOutcomes {
public:
    using FindJudge = std::function<const Judge*(const std::string& checkId)>;

    /// Updates the outcome of `question` if its checks have determined it.
    void update(const Question& question, const FindJudge& findJudge, Evidence& evidence);
    /// Adds the question's outcome, if known, to `view`.
    void fill(GuideQuestionView& view) const;
    /// Returns the ids of the checks that measured the outcome of `question`, or nullptr until all of them have passed.
    const std::vector<std::string>* measuredBy(const std::string& question) const;

private:
    struct Outcome {
        std::string text, explanation;
        std::vector<LatencyPart> breakdown;
        const std::vector<std::string>* checks = nullptr; ///< The question's check ids; nullptr until they have passed.
        bool isFinal = false; ///< True if later events cannot change the outcome.
    };

    std::map<std::string, Outcome> m_outcomes; ///< Keyed by question id.
};

} // namespace halab::lab
