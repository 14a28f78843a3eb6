#pragma once

// The parts of `halab lint` that other subcommands also use: linting a lab and formatting its load errors.

#include "host/disk.h"

#include <string>

namespace halab::app {

/// Prints the `halab lint` diagnostics for the lab in `folder`. Returns false if the lab has errors.
bool lintLab(const Disk& disk, const std::string& folder);

/// Formats a loader's errors, one per line, each with file, line and column. `file` is used if the error names no file.
std::string formatLoadErrors(Error error, const std::string& file);

} // namespace halab::app
