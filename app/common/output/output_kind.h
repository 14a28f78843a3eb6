#pragma once

// The kinds of single files that HA Lab writes for the user, and how to recognise one that the user has not changed.

#include <string>
#include <string_view>

namespace halab::app {

enum class OutputKind { Recording, JUnit, Pdf, Html, Svg, Png, Link, Progress, Silences, ResultsCsv, Workbook, Patch };

/// The first line of a saved patch. git apply and patch skip it.
inline constexpr std::string_view savedPatchHeader = "# Written by HA Lab, for git apply.\n";

/// Returns `content` with a checksum of itself, in a place that readers skip, if people edit files of this kind.
std::string sealOutput(OutputKind kind, std::string_view content);

/// Returns true if HA Lab has written `content` as an output of this kind, and nobody has changed it since.
bool isEarlierOutput(OutputKind kind, std::string_view content);

} // namespace halab::app
