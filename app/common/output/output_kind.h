#pragma once

// The kinds of single files that HA Lab writes for the user, and how to recognise an earlier one.

#include <cstddef>
#include <string_view>

namespace halab::app {

enum class OutputKind { Recording, JUnit, Pdf, Html, Svg, Png, Link, Progress, Silences, ResultsCsv, Workbook, Patch };

/// The number of leading bytes that isEarlierOutput() needs.
inline constexpr std::size_t outputPrefixBytes = 16'384;

/// Returns true if a file that starts with `prefix` is an output of this kind, from any release. JUnit, PNG and XLSX
/// files, lists of silences and patches do not name the program that wrote them, so only their format is checked.
bool isEarlierOutput(OutputKind kind, std::string_view prefix);

} // namespace halab::app
