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

/// Returns the warnings for the timing with which `exercise` was loaded, except for suppressed rules.
std::vector<LabAdvice> adviceFor(const Exercise& exercise);
/// Returns warnings about texts that are hard to read (readable.h), except for suppressed rules. It checks the English
/// texts, which are the same in every timing.
std::vector<LabAdvice> readabilityAdviceFor(const Exercise& exercise);

} // namespace halab::lab
