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

/// Returns the 1-based line number of the YAML value that `location` points to, or 0 if the value is not found. Uses
/// the current text of the node's file.
int lineOf(const ChoiceLocation& location, const Exercise& exercise);

} // namespace halab::lab
