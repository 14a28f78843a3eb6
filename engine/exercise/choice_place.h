#pragma once

// Where a choice of a question stands among what the nodes are given.

#include <string>

namespace halab::lab {

struct Exercise;

struct ChoicePlace {
    std::string node;
    std::string file; ///< empty: its flags
    std::string path; ///< of the value in the file: "alerting.alertmanagers.0"
};

/// From 1, in the file as it is written now; 0 = nothing stands there.
int lineOf(const ChoicePlace& place, const Exercise& exercise);

} // namespace halab::lab
