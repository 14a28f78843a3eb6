#pragma once

#include "cli/commands.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// The command-line options of `halab report`. Both executables parse them: halab validates them, and halab-window,
/// which can draw, writes the reports.
struct ReportOptions {
    std::vector<std::string> recordings;
    std::string format = "both"; ///< The report's file format: "pdf", "html" or "both".
    std::string language = "en";
    std::string output; ///< The output path. If empty, each report is written next to its recording and named after it.
};

/// Parses the command line. Returns std::nullopt after printing the help or a usage error; the caller should then exit
/// with `exitCode`.
std::optional<ReportOptions> parseReportOptions(const Arguments& arguments, int& exitCode);

} // namespace halab::app
