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

    /// Records the measured result for the prediction `question`, once the checks that measure the result have passed.
    void update(const Question& question, const FindJudge& findJudge, Evidence& evidence);
    /// Adds the question's outcome, if known, to `view`.
    void fill(GuideQuestionView& view) const;
    /// Returns the IDs of the checks that measured the actual answer to the prediction `question`. Returns nullptr
    /// until all these checks have passed.
    const std::vector<std::string>* measuredBy(const std::string& question) const;

private:
    struct Outcome {
        std::string text, explanation;
        std::vector<LatencyPart> breakdown;
        /// The ids of the checks that determine the prediction's actual answer. nullptr until all these checks have
        /// passed.
        const std::vector<std::string>* checks = nullptr;
        bool isFinal = false; ///< True if later events cannot change the outcome.
    };

    /// The measured outcome of each prediction question, keyed by question ID.
    std::map<std::string, Outcome> m_outcomes;
};

/// Returns true if a prediction sums the counts of checks both before and from the step with the index `step`.
bool continuesPredictedCount(const Exercise& exercise, std::size_t step);
/// Returns true if the zero-based `step` is the first whose notifications a prediction counts.
bool startsPredictedCount(const Exercise& exercise, std::size_t step);

} // namespace halab::lab
