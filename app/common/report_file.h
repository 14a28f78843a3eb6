#pragma once

// Safely writes output files that the user has requested, such as reports.

#include "base/result.h"

#include <string>
#include <string_view>

namespace halab::app {

/// Writes `text` to `path` atomically: a temporary file next to it is written, synced and renamed. Devices, pipes and
/// this process's own output (/dev/stdout) are written directly. An error has the path and the system's message.
Status writeReportFile(const std::string& path, std::string_view text);

/// Checks that writeReportFile() could write to `path`, without changing anything.
Status checkReportFile(const std::string& path);

} // namespace halab::app
