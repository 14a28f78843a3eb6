#pragma once

#include "cli/commands.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// What `halab report` is asked for. Both programs read it: `halab` says what is wrong with it, and halab-window, which
/// can draw, writes the reports.
struct ReportOptions {
    std::vector<std::string> recordings;
    std::string format = "both"; ///< pdf | html | both
    std::string language = "en";
    std::string output; ///< empty = beside each recording, by its name
};

/// Nothing where there is nothing to do: `code` is the exit code then.
std::optional<ReportOptions> readReportOptions(const Arguments& arguments, int& code);

} // namespace halab::app
