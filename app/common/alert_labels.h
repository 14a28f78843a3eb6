#pragma once

// Parses alert labels that the user enters in the GUI or in a script. Uses Alertmanager's matcher parser.

#include "base/result.h"

#include <map>
#include <string>

namespace halab::app {

using AlertLabels = std::map<std::string, std::string>;

/// Parses `name="value"` pairs, separated by commas or line breaks. An error names the line.
Result<AlertLabels> readLabels(const std::string& text);

/// Parses the arguments of the `fire` command, such as `DiskFull team=db` or `DiskFull{team="db"}`. The first word
/// becomes the alertname label. Spaces or commas separate the other labels.
Result<AlertLabels> readNamedAlert(const std::string& text);

} // namespace halab::app
