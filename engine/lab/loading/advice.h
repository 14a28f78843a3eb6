#pragma once

// What experience has against an author's values: combinations that each broke a lesson while exercises were measured
// beside the real programs. A lab may want one of them, and says so in a comment: # halab: allow RULE

#include "exercise/exercise.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct Advice {
    std::string_view rule; ///< "short-group-interval"
    std::string message;
    int line = 1, column = 1; ///< in lab.yaml
};

/// Of one timing; what the lab allows is left out.
std::vector<Advice> adviceFor(const Exercise& exercise);
/// Texts that are hard to read (readable.h). They are English in every timing; what the lab allows is left out.
std::vector<Advice> readingAdviceFor(const Exercise& exercise);

} // namespace halab::lab
