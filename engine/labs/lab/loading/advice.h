#pragma once

// Warnings for lab authors about combinations of settings, each of which broke a lesson when exercises were measured
// against the real programs. A lab suppresses a rule with the comment
//   # halab: allow RULE

#include "exercise/exercise.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// One warning about a lab.yaml.
struct LabAdvice {
    std::string_view rule; ///< Rule id, e.g. "short-group-interval".
    std::string message;
    int line = 1, column = 1; ///< Position in lab.yaml.
};

/// Returns warnings for the author of `exercise`. Checks only the timing preset with which the exercise was loaded.
/// Omits the warnings of suppressed rules.
std::vector<LabAdvice> adviceFor(const Exercise& exercise);
/// Returns warnings about exercise texts that are hard to read (readable.h). Omits warnings that the exercise
/// suppresses. Checks the English texts, which are the same for every timing preset.
std::vector<LabAdvice> readabilityAdviceFor(const Exercise& exercise);

} // namespace halab::lab
