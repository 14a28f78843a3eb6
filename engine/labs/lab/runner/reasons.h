#pragma once

// Explains the actual outcome of a student's prediction.

#include "exercise/question.h"
#include "lab/checks/judge.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns a text that explains the real outcome of an experiment whose result the student predicted. `judges` evaluate
/// the checks that measured the outcome. If these checks counted one or two notifications, the text is derived from the
/// event trace when possible. In all other cases, it is the joined messages of the passed checks.
std::string explainPredictionOutcome(
    PredictionOutcome::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence);

} // namespace halab::lab
