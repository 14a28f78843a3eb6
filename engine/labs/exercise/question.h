#pragma once

// The definition of a quiz or prediction question in an exercise.

#include "exercise/choice_location.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Specifies how to measure the true answer to a question that asks the student for a prediction. The answer comes from
/// later checks of the exercise.
struct PredictionOutcome {
    enum class Kind {
        None,
        Time, ///< Seconds from the event that started the step's timer until the check's condition was met.
        Count, ///< The prediction's correct answer is a count: the number of events that the measuring checks matched.
        /// The measured outcome is the number of seconds between the first and the last event that the measuring check
        /// counted.
        Interval,
        /// The outcome is a fixed answer choice. PredictionOutcome::choice is the correct prediction if the check named
        /// in `checks` passes.
        Choice,
    };
    Kind kind = Kind::None;
    /// Ids of the checks that measure the outcome.
    std::vector<std::string> checks;
    /// For Kind::Choice: the choice that is correct if the check passes.
    std::string choice;
};

struct Question {
    std::string id, prompt;
    std::vector<std::string> choices; ///< Each choice's id, or its text if it has no id. Empty for a numeric question.
    std::vector<std::string> correctChoices;
    double min = 0, max = 0; ///< The range of a numeric answer.
    /// The feedback to show for each wrong choice, keyed by choice.
    std::map<std::string, std::string> wrongChoiceFeedback;
    PredictionOutcome outcome = {};
    bool asksForLine = false; ///< The answer is a line of an incident's IncidentRecord. Every line is accepted.
    bool requiresAllCorrect = false; ///< Every correct choice must be submitted, each separately.
    /// Maps each answer choice to the place in a node's configuration that the choice refers to.
    std::map<std::string, ChoiceLocation> choiceLocations = {};
    std::map<std::string, std::string> choiceTexts = {}; ///< Display texts of the choices that have an id, keyed by id.
    /// Maps the choice texts stored by older runs to current ids.
    std::map<std::string, std::string> legacyChoiceIds = {};

    /// Returns the untranslated display text of a choice.
    const std::string& choiceText(const std::string& choice) const;
    /// Returns the choice whose id, text or legacy text is `answer`, or `answer` itself if there is none.
    std::string resolveChoice(const std::string& answer) const;
};

} // namespace halab::lab
