#pragma once

#include "base/result.h"
#include "cli/commands.h"

#include <QString>

#include <string>

namespace halab::app {

/// halab report, in the program that can draw. Returns the process's exit code.
int writeReports(const Arguments& arguments);

/// What its report would have as boxes in a PDF, as codes. Empty: nothing, or the recording cannot be read.
QString boxesInReport(const std::string& recording);

/// The report of one recording, drawn by the window that is open. It looks afterwards as it did before.
Status writeReportHere(const std::string& recording, const std::string& output);

} // namespace halab::app
