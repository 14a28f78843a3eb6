// halab report FILE…: writes reports of recorded runs as PDF and as HTML.

#include "base/flags.h"
#include "cli/lab_play.h"
#include "cli/report_options.h"
#include "common/command_line.h"
#include "common/language.h"
#include "common/terminal.h"

#include <cstdlib>

namespace halab::app {

namespace {

constexpr char reportDescription[] =
    "Writes a report of a recorded run, as PDF and as a web page in a single file. The report contains the questions, "
    "your predictions and answers, the events, the points with their reasons, and images of the topology at the "
    "important moments. No display is needed. Exit code: 0 success, 2 a report could not be written.";

void printReportUsageError(const std::string& message) { terminal::error("halab report", message); }

} // namespace

std::optional<ReportOptions> parseReportOptions(const Arguments& arguments, int& exitCode)
{
    ReportOptions out;
    Flags flags("halab report", reportDescription);
    flags.arguments("FILE", out.recordings, "Recordings, saved by the window or by halab run --record.");
    flags.choice("format", out.format, {"both", "pdf", "html"}, "Which files to write next to each recording.");
    flags.choice("language", out.language, languageCodes(), "Language of the report.");
    flags.string(
        "output", out.output, "Write only this file, which must end with .pdf or .html. For a single recording.");
    exitCode = exitUnknown;
    if (const auto code = parseOrPrintUsage("halab report", flags, arguments)) {
        exitCode = *code;
    } else if (out.recordings.empty()) {
        printReportUsageError("at least one FILE is needed, try --help");
    } else if (!out.output.empty() && out.recordings.size() > 1) {
        printReportUsageError(
            "--output takes a single recording; leave it out to write the reports next to the recordings");
    } else if (!out.output.empty() && !out.output.ends_with(".pdf") && !out.output.ends_with(".html")) {
        printReportUsageError("--output must end with .pdf or .html");
    } else {
        exitCode = exitPass;
        return out;
    }
    return std::nullopt;
}

int reportRuns(const Arguments& arguments)
{
    int code = exitPass;
    if (!parseReportOptions(arguments, code))
        return code;
    ::setenv("QT_QPA_PLATFORM", "offscreen", 1);
    auto windowArguments = arguments;
    windowArguments.insert(windowArguments.begin(), "report");
    return openWindow(windowArguments);
}

} // namespace halab::app
