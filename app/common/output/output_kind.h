#pragma once

// The kinds of single files that HA Lab writes for the user, and how to recognise an earlier one.

#include <string_view>

namespace halab::app {

enum class OutputKind { Recording, JUnit, Pdf, Html, Svg, Png, Link, Progress, Silences, ResultsCsv, Workbook, Patch };

/// The first line of a saved patch. git apply and patch skip it.
inline constexpr std::string_view savedPatchHeader = "# Written by HA Lab, for git apply.\n";

/// Returns true if HA Lab has written `content` as an output of this kind. The format alone does not tell, so each
/// writer leaves a mark that other programs do not write.
bool isEarlierOutput(OutputKind kind, std::string_view content);

} // namespace halab::app
