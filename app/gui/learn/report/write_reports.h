#pragma once

// Writes PDF and HTML reports from recordings.

#include "base/result.h"
#include "cli/commands.h"

#include <QString>

#include <string>

namespace halab::app {

/// Implements `halab report` in the GUI executable. Returns the process exit code.
int writeReports(const Arguments& arguments);

/// Returns the first few code points in a recording's report that no font can print ("U+738B …"). Returns an empty
/// string if there are none, or if the recording can't be read.
QString unprintableInRecording(const std::string& recordingPath);

/// Writes the report of one recording from the running GUI, and restores the theme afterwards.
Status writeReportInProcess(const std::string& recordingPath, const std::string& outputPath);

} // namespace halab::app
