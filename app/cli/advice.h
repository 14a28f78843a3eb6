#pragma once

#include "host/disk.h"

#include <string>

namespace halab::app {

/// Prints what `halab lint` says about the lab in this folder; false where it has an error.
bool lintLab(const Disk& disk, const std::string& folder);

/// The mistakes that a loader has found, one a line, each with file, line and column. `file` is the one that was read.
std::string mistakeLines(Error error, const std::string& file);

} // namespace halab::app
