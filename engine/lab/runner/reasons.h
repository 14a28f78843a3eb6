#pragma once

#include "exercise/question.h"
#include "lab/checks/judge.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Why the truth about a prediction is as these checks have found it. It is read from the trace where they have counted
/// notifications and the trace explains each one. Otherwise it is what the checks say when they pass.
std::string reasonFor(LaterTruth::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence);

} // namespace halab::lab
