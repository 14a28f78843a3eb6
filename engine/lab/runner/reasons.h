#pragma once

// Explains the actual outcome of a student's prediction.

#include "exercise/question.h"
#include "lab/checks/judge.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Explains the outcome that `judges` measured for a prediction. Uses the trace if they counted notifications and the
/// trace accounts for each one; otherwise joins the messages of the checks that passed.
std::string explainPredictionOutcome(
    PredictionOutcome::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence);

} // namespace halab::lab
