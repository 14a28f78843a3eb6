#pragma once

// Sums up an export in a few translated sentences, for the command line and the window.

#include "export/target.h"

#include <string>
#include <vector>

namespace halab::exports {

struct ExportSummaryLine {
    enum class Tone { Plain, Good, Warning, Error };

    Tone tone = Tone::Plain;
    std::string text;
    std::vector<std::string> details = {};
    bool listsMissingValues = false; ///< True if `text` only names ExportResult::missingValues.
};

/// Returns the lines that follow the verdict, with the worst news first. Lost alerts are in the first line.
std::vector<ExportSummaryLine> summarizeExport(const ExportResult& exported);

/// Returns what to do next with the saved export. `readme` is the path of its README.md for the reader.
std::string describeNextStep(const ExportResult& exported, const std::string& readme);

/// Returns a text such as "2 of 14 alerts are lost. 3 of 14 alerts may be lost.", or an empty string if none is.
std::string describeLostAlerts(const AlertVerdicts& verdicts);

/// Returns the verdict for the top of a summary, or std::nullopt. Lost alerts and new errors take its place, because it
/// knows only the exported files.
std::optional<drill::ClusterVerdict> verdictToShow(const ExportResult& exported);

/// Returns the description of `step`, with what the trial has found out about it. Not translated.
std::string describeStep(const ExportResult& exported, const RunbookStep& step);

} // namespace halab::exports
