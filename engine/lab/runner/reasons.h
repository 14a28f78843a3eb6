#pragma once

// Explains the actual outcome of a student's prediction.

#include "exercise/question.h"
#include "lab/checks/judge.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Explains the outcome that `judges` measured for a prediction. If the judges counted one or two notifications, tries
/// to explain these from the trace. Falls back to the messages of the checks that passed.
std::string explainPredictionOutcome(
    PredictionOutcome::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence);

} // namespace halab::lab
