#pragma once

// Locates the setting in a node's files or flags that a question's choice refers to.

#include <string>

namespace halab::lab {

struct Exercise;

/// The setting of a node that a question's choice refers to.
struct ChoiceLocation {
    std::string node;
    std::string file; ///< The path of the file that contains the setting. Empty if the setting is in the node's flags.
    std::string path; ///< YAML path of the value, e.g. "alerting.alertmanagers.0".
};

/// Returns the 1-based line of the value in the file's current text, or 0 if it is not found.
int lineOf(const ChoiceLocation& location, const Exercise& exercise);

} // namespace halab::lab
