#pragma once

// The text format of `halab drill`, and the parts of it that the formats for CI quote.

#include "cli/operate/drill_output.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::app {

std::string renderDrillText(const DrillOutput& output);

/// Returns the findings of each problem that fails the drill.
std::vector<std::vector<std::size_t>> groupOpenFindings(const DrillOutput& output);
/// Returns the title and the sentences of each list of notes: what is accepted, expected of any pair, and assumed.
std::vector<std::pair<std::string, std::vector<std::string>>> collectNoteSections(const DrillOutput& output);
std::string formatRunCounts(const DrillOutput& output);
/// Formats the start of the report: the headline, the caveats and the summary.
std::string formatDrillVerdict(const DrillOutput& output);
/// Formats the end of the report: the notes, what was not tried, and the run counts.
std::string formatDrillFooter(const DrillOutput& output);

} // namespace halab::app
