#pragma once

// A file that the program writes because the user asked for it: a report.

#include "base/result.h"

#include <string>
#include <string_view>

namespace halab::app {

/// Puts `text` where `path` says. The file that stood there stays until the new one is whole: it is written beside it,
/// synced, and renamed. A device, a pipe or this process's own output (/dev/stdout) is written to directly.
/// The error is the system's, with the path.
Status writeReportFile(const std::string& path, std::string_view text);

/// Whether that can begin at all, without touching what is there.
Status checkReportFile(const std::string& path);

} // namespace halab::app
