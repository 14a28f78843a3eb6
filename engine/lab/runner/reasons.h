#pragma once

// Explains the actual outcome of a student's prediction.

#include "exercise/question.h"
#include "lab/checks/judge.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Explains the actual outcome of a prediction question. `judges` are the evaluators of the checks that measured the
/// outcome. If they counted one or two notifications, the explanation comes from the trace if possible. Otherwise it
/// consists of the messages of the passed checks.
std::string explainPredictionOutcome(
    PredictionOutcome::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence);

} // namespace halab::lab
