#pragma once

// Parses the labels of an alert that the user types, in the window or in a script, with Alertmanager's matcher parser.

#include "base/result.h"

#include <map>
#include <string>

namespace halab::app {

using AlertLabels = std::map<std::string, std::string>;

/// Parses `name="value"` pairs, separated by commas or line breaks. An error names the line.
Result<AlertLabels> readLabels(const std::string& text);

/// Parses the argument of the command `fire`: a name, and then labels separated by spaces or commas, or in braces.
Result<AlertLabels> readNamedAlert(const std::string& text);

} // namespace halab::app
